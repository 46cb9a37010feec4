#!/bin/bash
# external.sh REPORTS [PATTERN]: Kubernetes' own tests for a storage driver, or those that match.
# They run on the workstation, in the lab's network.
. "${0%/*}/cluster.sh"
with_software kubernetes-e2e databases
programs=$KFS_STATE/mirror/kubernetes-e2e/$KFS_VERSION_KUBERNETES/amd64
export KUBE_TEST_REPO_LIST=$1/registries.yaml
printf '%s: %s/e2e-test-images\n' promoterE2eRegistry "$registry" gcRegistry "$registry" > "$KUBE_TEST_REPO_LIST"

# The tests need only a shell, or a pod that waits, from these images. Our agnhost has both.
# Those with glibc in their name need GNU's dd, which the image of the databases has.
images=$("$programs/e2e.test" --list-images | grep -E '/(agnhost|busybox|pause|nginx|glibc-dns-testing):' | cut -d/ -f2-)
at "$KFS_FIRST" sudo bash -es <<EOF
export SSL_CERT_FILE=/etc/kfs/services-ca.crt
systemctl start registry-fill.service
trap 'systemctl stop registry-fill.service' EXIT
timeout 60 sh -c 'until crane catalog localhost:5001; do sleep 1; done' > /dev/null 2>&1
for image in ${images//$'\n'/ }; do
  ours=agnhost:$KFS_VERSION_KUBERNETES
  [[ \$image != *glibc* ]] || ours=databases:1.0.0
  crane mutate "localhost:5001/\$ours" --user=0:0 --tag="localhost:5001/\$image" > /dev/null 2>&1
done
EOF

# Tests wait most of the time, so four shares run side by side. Each has the tests that no earlier share has taken.
shares=('subPath' 'snapshot|Snapshot' 'multiVolume|ephemeral' '')
test $# = 1 || shares=("$2")
share=0 taken='\[Disruptive\]|\[Serial\]'
for tests in "${shares[@]}"; do
  share=$((share + 1))
  kfs lab exec -- env KUBE_TEST_REPO_LIST="$KUBE_TEST_REPO_LIST" "$programs/e2e.test" \
    --provider=skeleton --disable-log-dump --kubeconfig="$KFS_STATE/admin.kubeconfig" \
    --host="https://$KFS_API_ADDRESS:6443" \
    --kubectl-path="$KFS_STATE/mirror/kubernetes/$KFS_VERSION_KUBERNETES/amd64/kubectl" \
    --storage.testdriver="$(realpath "${0%/*}/driver.yaml")" \
    --ginkgo.focus="External.Storage.*($tests)" --ginkgo.skip="$taken" --ginkgo.timeout=3h \
    --ginkgo.no-color --ginkgo.silence-skips --ginkgo.json-report="$1/$share.json" > "$1/$share.log" 2>&1 &
  taken+="|$tests"
done
wait
