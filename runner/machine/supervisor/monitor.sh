# Monitor: ENVBYTES SCRIPTBYTES, then the bytes, then `go`. Answers each further line with `alive`. That starts no
# process, so a machine that is only busy still answers. After the line `run`, it also runs the script in the background,
# and answers `result` with the output, tabs in place of line ends. It ends with the channel.

serve_monitor() {
  local word
  receive "$1" "$2" || return
  while read -r -t "$SILENCE" word; do
    say alive
    if [[ $word == run ]]; then monitor_run </dev/null & fi
  done
}

monitor_run() {
  local output
  # shellcheck source=/dev/null
  output=$(exec 2>&1 && cd "$work" && . "$spool/env" && . "$spool/script")
  output=${output:0:2000} # A longer word could be torn by an `alive`.
  say result "${output//$'\n'/$'\t'}"
}
