# Sourced by a supervisor that takes over from one that was killed. The step may still run, or may have ended since.

# Whether the process that this file names still belongs to the job. Its number may be another's by now.
is_ours() {
  local pid
  [[ -s $dir/$1 ]] && read -r pid <"$dir/$1" && grep -qzs "^KFS_SPOOL=.*/jobs/$id\$" "/proc/$pid/environ"
}

# The terminal writes through a descriptor of the former supervisor.
measure() { size=$(stat -c %s "$dir/out"); }

await_terminal() {
  local code=''
  while is_ours stage || is_ours terminal; do sleep 0.2; done
  [[ ! -s $dir/main ]] || read -r code _ <"$dir/main"
  echo "gone $code" >&7
}

cd / || exit
exec 3>>"$dir/out"
clock
began=$now
[[ ! -s $dir/began ]] || read -r began <"$dir/began"
[[ ! -s $dir/main ]] || { read -r status ended <"$dir/main" && ended=$((10#${ended/./} * 10)); }
is_ours stage || : >"$dir/stage"
is_ours terminal || rm -f "$dir/terminal"
await_terminal 9>&- &
# The script has ended within its limit, however late this supervisor comes.
[[ -z $status ]] || phase=left limit=$((now - began + LINGER))
