# Whether a process of a job waits for input that nobody types. Sourced by reap.sh, which has found the processes.

# 0: one does, 1: none does, 2: none that this user can look into, but there are others.
is_awaited() {
  local pid descriptor events none=1
  for pid in "${!found[@]}"; do
    [[ -r /proc/$pid/syscall || ! -e /proc/$pid ]] || none=2
    waits "$pid" && is_reached "$pid" || continue
    case $(readlink "/proc/$pid/fd/$descriptor") in /dev/tty | /dev/pts/*) return 0 ;; esac
  done
  return $none
}

# Sets `descriptor` if the process waits for input there, for nothing else, and for as long as it takes. Who waits for
# more (ssh, sudo) only passes on what is typed, and who has set a time goes on without. So `epoll_wait` never counts:
# programs that use it wait for more. The numbers are those of the system calls on x86-64 and ARM.
waits() {
  local call first second third fifth
  { read -r call first second third _ fifth _ <"/proc/$1/syscall"; } 2>/dev/null || return
  case $HOSTTYPE-$call in
    # read: descriptor
    x86_64-0 | aarch64-63) descriptor=$((first)) ;;
    # select, pselect6: one more than the highest descriptor, those to read, …, …, time
    x86_64-23 | x86_64-270 | aarch64-72) descriptor=0 && ((first == 1 && second && !fifth)) ;;
    # poll, ppoll: list, its length, time
    x86_64-7) ((second == 1 && third & 1 << 31)) && polls "$1" "$first" ;;
    x86_64-271 | aarch64-73) ((second == 1 && !third)) && polls "$1" "$first" ;;
    *) return 1 ;;
  esac
}

# PID ADDRESS: what the list there begins with. It's this shell that opens the memory: a kernel may let only the
# ancestors of a process do that.
polls() {
  {
    read -r descriptor events < <(dd bs=1 skip=$(($2)) count=8 status=none | od -An -t d4)
  } 2>/dev/null <"/proc/$1/mem"
  ((events & 1))
}

# What is typed gets into the step's terminal, and into one that a program there has made for another (sudo), but not
# into that of a tmux. If the step has just ended, it has no terminal, and nothing is reached.
is_reached() {
  local pid=$1
  [[ -n ${tty[leader]} ]] || return
  while [[ -n $pid && ${tty[pid]} != "${tty[leader]}" ]]; do pid=${parent[pid]}; done
  [[ -n $pid ]]
}
