# The supervisor itself: DIR ID UNITS [adopt]. One loop, woken by a word on `ctl` or by the clock.
#
# When the script has ended, the step has ended: that is its status and duration. Processes that it left behind in
# its session may keep the terminal for LINGER ms more (so that a `tee` can write its last line); then the
# terminal is hung up, as when its window is closed. What ignores that (nohup, setsid) goes on living.
#
# After a stop, or at the limit, nothing goes on living: everything that the step has started gets SIGTERM, and SIGKILL
# when its PATIENCE is over, whether the script itself has ended by then or not. What even that does not end is named
# in the file `left`.

umask 077
dir=$1 id=$2 units=$3 root=${1%/new/*} here=${BASH_SOURCE[0]%/*}
readonly LINGER=2500   # ms that what is left behind may keep the terminal; stage.sh gives up a little earlier
readonly PATIENCE=5000 # ms between SIGTERM and SIGKILL
readonly DYING=2000    # ms that a killed process may take to be gone
readonly GLANCE=300    # ms before the first look for a process that waits for input
readonly REST=5000     # ms between two such looks, at most; one takes some 25 ms of a processor

# Milliseconds since boot, in `now`: a clock that no step can set.
clock() {
  read -r now _ </proc/uptime
  now=$((10#${now/./} * 10))
}

# The step's terminal: script(1) copies it to `out`, and `in` to it. Its stdout has the bytes without the header
# and footer that its log would have. A shell's background jobs ignore Ctrl-C, and systemd's services a broken pipe:
# the step shall not. Nobody reads `timing`, but script(1) notices a full disk only when it can't write a log.
in_terminal() {
  SHELL=/bin/bash KFS_SUPERVISOR=$here KFS_SPOOL=$dir env --default-signal=INT,QUIT,PIPE script --quiet --return --echo always \
    --log-out /dev/null --log-timing "$dir/timing" --command '. "$KFS_SUPERVISOR/stage.sh"' \
    <>"$dir/in" >&3 2>"$dir/err" 3>&- 7>&- &
  echo $! >"$dir/terminal"
  wait $!
  echo "gone $?" >&7
}

signal_all() {
  # shellcheck source=/dev/null
  . "$here/reap.sh"
  signal_job "$1"
}

# A stop that comes with the start: lets the script begin, so that the signal finds it.
settle() {
  local tries
  for tries in {1..100}; do
    [[ -s $dir/stage ]] && ((tries > 5)) && break
    read -r -t 0.02 _ <>"$dir/ready" # nobody writes there any more: a short sleep
  done
}

# A word came.
heard() {
  case $1 in
    main)
      status=$2 phase=left ended=${ended:-$now} deadline=$((now + LINGER))
      digest # script waits 10 ms for more output: time enough, as a rule
      ;;
    gone)
      [[ $phase != run || -e $dir/main ]] || broke
      status=${status:-$2} phase=gone
      rm -f "$dir/terminal" # its number may be another's soon
      ;;
    look)
      is_reading
      echo $? 1<>"${dir%/jobs/*}/new/$2/ready"
      ;;
    TERM | KILL)
      [[ $phase == run ]] && how=stopped phase=stopping deadline=$((now + PATIENCE))
      ((now - began > 1000)) || settle
      end_all "$1"
      ;;
  esac
}

# The terminal has ended before the script, which must not go on where nobody sees it. A full disk does that.
broke() {
  local blocks bytes
  read -r blocks bytes < <(stat --file-system --format '%a %S' "$dir")
  ((blocks * bytes > 1048576)) || : >"$dir/full"
  end_all TERM
}

# Signals all, and notes when those that still live are to be killed.
end_all() {
  local due=$((now + PATIENCE))
  [[ $1 == TERM ]] || due=$now
  [[ -n $kill_at ]] && ((kill_at < due)) || kill_at=$due
  signal_all "$1"
}

# The terminal is gone. Waits for the end of what was to end.
outlast() {
  local living seconds pause=50 word=''
  # shellcheck source=/dev/null
  . "$here/reap.sh"
  while living=$(as_root list) && [[ -n $living ]]; do
    clock
    if ((now > kill_at + DYING)); then
      echo "${living//$'\n'/ }" >"$dir/left"
      return
    fi
    ((now < kill_at)) || signal_job KILL
    printf -v seconds '0.%03d' "$pause"
    pause=$((pause < 500 ? pause * 2 : pause))
    read -r -t "$seconds" -u 7 word _ && [[ $word == KILL ]] && kill_at=$now
  done
}

# The time has come: for the limit, for force, for the hang-up.
overdue() {
  deadline=$((now + PATIENCE))
  # A word that arrives as the clock strikes can be lost, half read. Then it is the process that tells.
  if [[ $phase != run ]] && ! kill -0 "$(<"$dir/terminal")" 2>/dev/null; then
    heard gone 137
    return
  fi
  case $phase in
    run) how=timeout phase=stopping && end_all TERM ;;
    stopping) end_all KILL ;;
    left) phase=hangup && kill -TERM "$(<"$dir/terminal")" ;;
    hangup) kill -KILL "$(<"$dir/terminal")" ;;
  esac
}

# Nobody can type: a process that waits for input gets an end of file. It's put into the terminal only while one waits:
# an end of file that lies there when `sudo` begins is input that sudo must pass on, and when the command has ended
# first, sudo waits for ever. To look for who waits takes time, so the pauses between two looks grow, up to REST.
offer_end() {
  ((now >= look_at)) || return
  look_at=$((now + GLANCE + (now - began) / 2))
  ((look_at - now < REST)) || look_at=$((now + REST))
  is_reading || return
  : >"$dir/asked"
  type_in '\04'
}

# Whether a process of the step waits for input.
is_reading() {
  [[ $phase == run && -s $dir/stage ]] || return
  # shellcheck source=/dev/null
  . "$here/reap.sh"
  # What root runs, only root can look into; but each sudo leaves lines in the log of the machine.
  reap "$id" "$dir" reading || { (($? == 2)) && sudo -n bash "$here/reap.sh" "$id" "$dir" reading; }
}

# Bytes of output, in `size`: how far the descriptor that script has from us has got.
measure() {
  read -r _ size <"/proc/$$/fdinfo/3"
}

# Begins to compute the digest of the output so far; it comes on 4.
digest() {
  measure
  digested=$size
  exec 4< <(exec sha256sum <"$dir/out" 9>&- 7>&- 3>&-)
}

# In one write. What the step has written is flushed first: a file that `install` has just made is empty for up to half
# a minute if the power goes, and a step that is said to have ended must have ended for good. (Not on the workstation,
# whose file system may have gigabytes of others waiting.) Whoever waits is woken at once (9 is closed); then our own
# files are flushed. If the power goes in between, the runner has been told the truth, or finds no status and says
# "interrupted", which errs on the safe side.
record() {
  local sum
  [[ $units != system || ! -e $dir/unit ]] || sync --file-system /
  [[ -n $how$status ]] || { : >"$dir/status" && return; } # adopted, and the script's end is unknown
  [[ -e $dir/stage ]] || cat "$dir/err" >&3 # no terminal was to be had: say why
  measure
  ((digested == size)) || digest
  read -r sum _ <&4
  echo "${how:-exited} ${status:-137} $((${ended:-$now} - began)) $size $sum ." >"$dir/status"
  exec 9>&-
  sync "$dir/out" "$dir/status" "$dir"
}

# Claims the job, and starts its terminal.
begin() {
  exec 6<>"$dir/ready"
  echo $$ >"$dir/pid"
  # The rename is the claim: of two starts of one job, one wins.
  if ! mv -T "$dir" "$root/jobs/$id" 2>/dev/null; then
    echo taken >&6
    exit
  fi
  dir=$root/jobs/$id
  cd "$work" || cd /
  exec 3>"$dir/out"
  clock
  began=$now
  echo "$began" >"$dir/began"
  in_terminal 6>&- 9>&- &
  echo ready >&6
  exec 6>&-
  sync "$dir"/{job,script,session,env,pid} "$dir" "$root/jobs" 3>&- 7>&- 9>&- &
}

# Descriptors: 3 the output, 4 its digest, 6 ready, 7 ctl, 9 alive.
exec 9<>"$dir/alive" 7<>"$dir/ctl"
read -r _ limit _ _ work <"$dir/job"
how='' status='' ended='' kill_at='' digested=-1 phase=run
trap 'sync "$dir/out"; exit 0' TERM # the machine goes down: leave no status
# shellcheck source=/dev/null
if [[ $4 == adopt ]]; then . "$here/adopt.sh"; else begin; fi
deadline=$((began + limit)) look_at=$((began + GLANCE))
while [[ $phase != gone ]]; do
  clock
  if ((now >= deadline)); then
    overdue
  else
    wait_for=$((deadline - now))
    if [[ -e $dir/unattended ]]; then
      offer_end
      ((look_at - now >= wait_for)) || wait_for=$((look_at > now ? look_at - now : 1))
    fi
    printf -v left '%d.%03d' $((wait_for / 1000)) $((wait_for % 1000))
    read -r -t "$left" -u 7 word rest more && clock && heard "$word" "$rest" "$more"
  fi
done
[[ -z $kill_at ]] || outlast
record
