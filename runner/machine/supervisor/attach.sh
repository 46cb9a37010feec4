# Attach: ID OFFSET. Bytes from OFFSET on stdout as they come, then `end …`. Meanwhile words are taken from stdin.

serve_attach() {
  local dir="$root/jobs/$1" waiter follower
  [[ -d $dir ]] || { say missing; return; }
  watch "$dir"
  { await_end "$dir"; say_end "$dir"; } </dev/null >/dev/null &
  waiter=$!
  tail -c +$(($2 + 1)) -f -s 0.05 --pid="$waiter" "$dir/out" </dev/null 2>/dev/null 5<&- &
  follower=$!
  exec 5<&-
  listen
  kill "$waiter" "$follower" 2>/dev/null
}

# Talk: ID. Only the words.
serve_talk() {
  local dir="$root/jobs/$1"
  [[ -d $dir ]] || { say missing; return; }
  say talking
  listen
}

# Awaits: ID. Whether the job waits for input. The supervisor looks, because a kernel may let only an ancestor do that.
serve_awaits() {
  local dir="$root/jobs/$1" result=1
  if [[ -d $dir ]] && alive "$dir"; then
    exec 6<>"$spool/ready"
    echo "look ${spool##*/}" 1<>"$dir/ctl"
    read -r -t 10 -u 6 result
  fi
  say awaits "${result:-1}"
}

listen() {
  local word rest
  while read -r -t "$SILENCE" word rest; do
    case $word in
      input) type_in "$rest" ;;
      size) resize "${rest% *}" "${rest#* }" ;;
    esac
  done
}

# Opens fd 5 on `alive` such that reading it blocks while the supervisor lives. Opening a FIFO both ways never blocks.
watch() { exec 8<>"$1/alive" 5<"$1/alive" 8>&-; }

supervised() {
  watch "$1"
  ! read -r -t 0 -u 5
}

# Whether the job has a supervisor. If its own was killed, it gets another, so that it never runs on unseen.
alive() {
  supervised "$1" && return
  [[ ! -e $1/status ]] && same_boot "$1" || return
  (
    flock 4 || exit
    supervised "$1" && exit
    [[ ! -e $1/status ]] || exit
    { setsid bash "$here/supervise.sh" "$1" "${1##*/}" "$units" adopt </dev/null >/dev/null 2>&1 4>&- 5<&- & } \
      7<>"$1/ctl" 9<>"$1/alive"
  ) 4<>"$1/job"
}

# Whether the machine has neither restarted since the job began, nor is about to.
same_boot() {
  local boot
  read -r boot _ <"$1/job" && [[ $boot == "$(</proc/sys/kernel/random/boot_id)" ]] &&
    [[ $(systemctl is-system-running 2>/dev/null) != stopping ]]
}

# The number of tries is limited, because no supervisor can leave a status on a read-only file system.
await_end() {
  for _ in {1..20}; do
    read -r -u 5
    alive "$1" || return
  done
}

# Whether a status was recorded whole; it is in `status` then.
recorded() {
  status=''
  [[ -e $1/status ]] && read -r status <"$1/status"
  [[ $status == *' .' ]]
}

# After the status: `asked` for who wanted input that nobody could give, `full` if the disk had no room for the output,
# `killed` if no restart explains the missing status, and what outlived its stop.
say_end() {
  local status left=''
  [[ ! -e $1/left ]] || read -r left <"$1/left"
  [[ ! -e $1/full ]] || left="full $left"
  if recorded "$1"; then
    [[ ! -e $1/asked ]] || left="asked $left"
    say end "$status" "$left"
  else
    ! same_boot "$1" || left="killed $left"
    say end interrupted "$(stat -c %s "$1/out")" "$left"
  fi
}

resize() {
  local leader
  [[ -s $dir/stage ]] && read -r leader <"$dir/stage" && stty -F "/proc/$leader/fd/0" columns "$1" rows "$2" 2>/dev/null
}

# Stop: ID SIGNAL. The supervisor does it; where the job has none any more, this process does.
serve_stop() {
  local dir="$root/jobs/$1" id=$1 status
  [[ -d $dir ]] || { say missing; return; }
  if alive "$dir"; then
    echo "$2" 1<>"$dir/ctl"
  elif ! recorded "$dir"; then
    signal_job "$2"
  fi
  say stopped
}
