# Read by `kfs` with `root`, a folder that it cannot run from; leaves in `root` a copy that it can.
#
#     ~/.cache/kfs/installed/
#       1234567890-3700000/    one for each installation and its contents; its node_modules are links to the packages
#       current                the one that was used last, under a name that a newer version keeps
#
# `.kfs-unpacked` in the copy says where steps find the book (`$KFS_BOOK`): there, or in a checkout that only cannot be
# written.

home=${XDG_CACHE_HOME:-$HOME/.cache}/kfs/installed

# npm puts our packages beside us, and those of which the project has another version below us.
modules=$root/node_modules
beside=$(dirname "$root")
case $beside in */node_modules) ;; *) beside= ;; esac

# Everything here but what is made or installed.
ours() {
  find "$root" -mindepth 1 -maxdepth 1 ! -name node_modules ! -name dist ! -name test-results \
    ! -name .git ! -name .astro ! -name .kfs ! -name '.kfs-*' "$@"
}

name=$(
  {
    printf '%s\n' "$root"
    ls "$modules" ${beside:+"$beside"} 2>/dev/null || true
    ours -print0 | xargs -0 sh -c 'find "$@" -type f -exec cksum {} +' sh | sort
  } | cksum | tr ' ' -
)
copy=$home/$name

if [ ! -d "$copy" ]; then
  fresh=$home/.new-$$
  mkdir -p "$fresh/node_modules" || fail "the directory $home can't be created" "set XDG_CACHE_HOME to a directory that you can write to"
  ours -exec cp -R {} "$fresh/" \;
  chmod -R u+w "$fresh"
  for from in "$modules" ${beside:+"$beside"}; do
    for package in "$from"/* "$from"/@*/* "$from"/.bin "$from"/.kfs-installed; do
      to=$fresh/node_modules/${package#"$from"/}
      case $package in
        "$from"/@*/*) mkdir -p "${to%/*}" ;;
        "$from"/@*) continue ;;
      esac
      if [ -e "$package" ] && [ ! -e "$to" ]; then ln -s "$package" "$to"; fi
    done
  done
  # An older Node's npm has left parts out. With a package-lock.json, `kfs` itself sees to that.
  if [ ! -e "$fresh/package-lock.json" ] && [ "$platform" != other ] &&
    ! "$fresh/$pinned_node" "$fresh/cli/native-parts.ts" "$fresh/node_modules" >/dev/null 2>&1; then
    rm -rf "$fresh/node_modules"
    . "$root/cli/install-packages.sh"
    install_packages "$fresh" install --omit=dev --no-package-lock --prefer-offline
  fi
  case $root/ in
    */node_modules/*) printf '%s' "$home/current" >"$fresh/.kfs-unpacked" ;;
    *) printf '%s' "$root" >"$fresh/.kfs-unpacked" ;;
  esac
  # Another kfs may have been quicker; and copies that nobody has used for a month go.
  mv -T "$fresh" "$copy" 2>/dev/null || rm -rf "$fresh"
  find "$home" -mindepth 1 -maxdepth 1 -type d -mtime +30 -exec rm -rf {} +
fi

touch "$copy"
ln -sfn "$copy" "$home/.current-$$"
mv -T "$home/.current-$$" "$home/current"
root=$copy
