#!/bin/bash
# Starts a closed lab three years later, repairs nothing, and tests its sites and its backups. Run it with KFS_STATE set.
# The lab stays in the future.
# shellcheck source=/dev/null
. "${0%/*}/../volumes/cluster.sh"
days=1100
root() { at -o ConnectTimeout=5 "$KFS_FIRST" sudo bash -euo pipefail <<< "$1"; }
say() { echo "$(date +%T) $*"; }

is_up() { sleep 3 && at -n -o ConnectTimeout=5 "$1" true; }

start() {
  for machine in $KFS_MACHINES; do at -n "$machine" sync; done
  kfs lab down --cut
  kfs lab up --closed --no-power --later "$1"
  for machine in $KFS_MACHINES; do kfs lab power "$machine" on; done
  # sshd holds off a client that tries more often than every five seconds.
  for machine in $KFS_MACHINES; do within 600 is_up "$machine"; done
  test "$(root 'date +%s')" -gt $(($(date +%s) + $1 * 86400 - 3600))
} > /dev/null

kubelets_last() {
  for machine in $KFS_NODE_MACHINES; do
    for use in client server; do
      at -n "$machine" sudo openssl x509 -noout -checkend $((days * 86400)) \
        -in "/var/lib/kubelet/pki/kubelet-$use-current.pem" || return
    done
  done
}

# The workstation stays in the present, so a machine is the visitor.
visit() {
  at "$KFS_FIRST" "curl --silent --show-error --max-time 20 --cacert /dev/fd/3 --output /dev/null \
    --write-out '$2' --connect-to ::$KFS_DOOR_ADDRESS: https://$1 3<<< \"\$(cat)\"" < "$KFS_PKI/services/anchor.crt"
}
responds() { [[ $(visit "$1" '%{http_code}') =~ ^($2)$ ]]; }
dates() { visit "front-door.$KFS_DOMAIN" '%{certs}' | openssl x509 -noout -dates | paste --serial; }

backs_up() {
  root 'systemctl is-active kfs-backup.timer; systemctl start kfs-backup.service
    sh -eu /etc/kfs/status.d/backup.sh | grep ", 0 hours old"'
}

# Pebble's clock stays in the present, too, and an image that is three years old must be reported.
failing() { root 'kfs-status || true' | awk '$1 != "ok" && $2 !~ /^(acme|updates)$/'; }
healthy() { local lines && lines=$(failing) && test -z "$lines"; }
trap 'test $? = 0 || failing >&2' EXIT

say "today, the sites' certificate has $(dates)"
if ! kubelets_last > /dev/null; then
  say 'the kubelets still have certificates of an earlier edition, which they must rotate within their year'
  start 340
  within 900 kubelets_last
fi
start "$days"
say "$KFS_FIRST is up, on $(root 'date +%F')"
within 1200 responds "front-door.$KFS_DOMAIN" 200
say "the sites' certificate has $(dates)"
for site in $KFS_SITES; do
  # A site of the plan may have no route, or may redirect to its login.
  within 900 responds "$site" '[234]..'
  say "$site responds with $(visit "$site" '%{http_code}')"
done
within 1200 backs_up
say "backup: $(root 'sh -eu /etc/kfs/status.d/backup.sh')"
within 300 kubectl logs --namespace=front-door daemonset/front-door
within 300 kubectl top nodes
say 'the API server reaches the kubelets and metrics-server'
for kind in $(kubectl api-resources --output=name | grep -E '^(ipaddresspools.metallb|clusters.postgresql.cnpg).io$'); do
  kubectl get "$kind" --all-namespaces --output=jsonpath='{range .items[*]}{.metadata.namespace} {.metadata.name}{"\n"}{end}' |
    while read -r namespace name; do
      within 600 kubectl annotate "$kind" "$name" --namespace="$namespace" --dry-run=server aged=yes < /dev/null
      say "the webhook admits $kind $namespace/$name"
    done
done
within 900 healthy
root 'kfs-status || true'
say "passed: $days days later"
