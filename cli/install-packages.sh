# Read by `kfs` when packages are missing. npm leaves out the native packages that don't fit the Node on which it runs.
# So the system's npm fetches only the Node and the npm that bootstrap/ pins, and these two install the rest.

# install_packages FOLDER NPM-WORDS…
install_packages() {
  for tool in node npm; do
    command -v "$tool" >/dev/null 2>&1 || fail "$tool isn't installed" "$(node_install_line)"
  done
  printf 'kfs: installing the pinned packages into node_modules (only once, about half a minute)\n' >&2
  log=$1/.kfs-install.log
  bootstrap=$1/.kfs-install.bootstrap
  status=0
  (pinned_npm "$@") >"$log" 2>&1 9>&- || status=$?
  rm -rf "$bootstrap"
  if [ "$status" != 0 ]; then
    cat "$log" >&2
    fail "npm $2 failed" "fix the problem shown above, then run the same command again (the log is $log)"
  fi
  rm -f "$log"
}

pinned_npm() {
  folder=$1
  shift
  export npm_config_audit=false npm_config_fund=false npm_config_loglevel=error npm_config_engine_strict=false
  # The system's settings, such as a proxy, hold for the pinned npm, too.
  settings=$(npm config get globalconfig) &&
    mkdir -p "$bootstrap" &&
    cp "$folder"/cli/bootstrap/*.json "$bootstrap" &&
    cd "$folder" &&
    npm ci --prefix="$bootstrap" --globalconfig="$settings" --include=optional --ignore-scripts || return
  PATH=$bootstrap/${pinned_node%/*}:$PATH
  node "$bootstrap/node_modules/npm/bin/npm-cli.js" "$@" --globalconfig="$settings" --include=optional
}

node_install_line() {
  for manager in 'apt-get install' 'dnf install' 'pacman -S --needed' 'zypper install'; do
    if command -v "${manager%% *}" >/dev/null 2>&1; then
      echo "sudo $manager nodejs npm"
      return
    fi
  done
  echo "install Node 18 or newer, with npm"
}
