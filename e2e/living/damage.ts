/** `damage REPOSITORY TEXT` spoils the data of the file that has this one line, and prints the id of its pack. */
export const DAMAGE = String.raw`damage() {
  local blob pack offset
  blob=$(sha256sum <<< "$2" | cut -c -64)
  read -r pack offset < <(for index in $(kfs-restic list index --no-lock); do kfs-restic cat index "$index" --no-lock; done |
    jq -r --arg blob "$blob" '.packs[] | "\(.id) \(.blobs[] | select(.id == $blob).offset)"')
  chmod u+w "$1"/data/*/"$pack"
  dd if=/dev/zero of="$(echo "$1"/data/*/"$pack")" bs=1 seek="$offset" count=24 conv=notrunc status=none
  echo "$pack"
}`;
