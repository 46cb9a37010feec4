# What the scripts of this directory share. Each runs on the workstation, with KFS_STATE set, and ends at its first error.
set -euo pipefail
# shellcheck source=/dev/null
. "$KFS_STATE/cluster.env"
PATH=$KFS_STATE/bin:$PATH
registry=registry.$KFS_DOMAIN:5000
kfs() { "${0%/*}/../../kfs" --state "$KFS_STATE" "$@"; }
at() { ssh -F "$KFS_SSH_CONFIG" "$@"; }
here() { kubectl --namespace=volumes "$@"; }

# within SECONDS COMMAND…: repeats the command until it succeeds.
within() {
  local end=$((SECONDS + $1))
  until "${@:2}" > /dev/null 2>&1; do
    test "$SECONDS" -lt "$end" || { echo "not within $1 s: ${*:2}" >&2; return 1; }
    sleep 3
  done
}

# Builds optional components, and puts their images into the registry.
with_software() {
  kfs software build "$@" > /dev/null
  kfs run base-image-list base-registry-fill --force
}

fresh_namespace() {
  kubectl delete namespace volumes --ignore-not-found
  kubectl create namespace volumes
  kubectl label namespace volumes pod-security.kubernetes.io/warn=baseline
  here wait serviceaccount/default --for=create
} > /dev/null

# claim NAME CLASS SIZE
claim() {
  jq --null-input --arg name "$1" --arg class "$2" --arg size "$3" '{
    apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { $name },
    spec: { storageClassName: $class, accessModes: ["ReadWriteOnce"], resources: { requests: { storage: $size } } } }'
}

# pod NAME IMAGE MEMORY [CLAIM]: sleeps, with the claim or the machine's own disk at /data.
pod() {
  jq --null-input --arg name "$1" --arg image "$registry/$2" --arg memory "$3" --arg claimName "${4:-}" '{
    apiVersion: "v1", kind: "Pod", metadata: { $name },
    spec: { terminationGracePeriodSeconds: 1,
      containers: [{ name: "main", $image, command: ["sleep", "infinity"],
        resources: { requests: { memory: "16Mi" }, limits: { $memory } },
        volumeMounts: [{ name: "data", mountPath: "/data" }] }],
      volumes: [{ name: "data" } +
        if $claimName == "" then { emptyDir: {} } else { persistentVolumeClaim: { $claimName } } end] } }'
}

start() {
  here create --filename=- > /dev/null
  here wait "pod/$1" --for=condition=Ready --timeout=5m > /dev/null
}
