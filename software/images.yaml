# Container images that are made of programs built here: which files, what starts, as whom. `files` maps the path in
# the image to `<component>/<program>`. Numbers of users instead of names: the images have no /etc/passwd.
pause:
  component: pause
  files: { /pause: pause/pause }
  entrypoint: [/pause]
  user: "65535:65535"
coredns:
  component: coredns
  files: { /coredns: coredns/coredns }
  entrypoint: [/coredns]
  user: "65532:65532"
metrics-server:
  component: metrics-server
  files: { /metrics-server: metrics-server/metrics-server }
  entrypoint: [/metrics-server]
  user: "65532:65532"
kube-network-policies:
  component: kube-network-policies
  files: { /kube-network-policies: kube-network-policies/kube-network-policies }
  entrypoint: [/kube-network-policies]
  user: "0:0"
local-path-provisioner:
  component: local-path-provisioner
  files: { /local-path-provisioner: local-path-provisioner/local-path-provisioner }
  entrypoint: [/local-path-provisioner]
  user: "0:0"
csi-sidecars:
  component: csi-sidecars
  files:
    /csi-provisioner: csi-sidecars/csi-provisioner
    /csi-resizer: csi-sidecars/csi-resizer
    /csi-snapshotter: csi-sidecars/csi-snapshotter
    /snapshot-controller: csi-sidecars/snapshot-controller
  entrypoint: [/csi-provisioner]
  user: "65532:65532"
csi-rbd-release:
  component: csi-rbd
  files: { /csi-rbd-release: csi-rbd/csi-rbd-release }
  entrypoint: [/csi-rbd-release]
  user: "65532:65532"
etcd:
  component: etcd
  files: { /etcd: etcd/etcd, /etcdctl: etcd/etcdctl }
  entrypoint: [/etcd]
  user: "65532:65532"
# For pods that look around in the cluster, and for trying things.
toolbox:
  component: busybox
  files: { /bin/busybox: busybox/busybox, /bin/setfattr: setfattr/setfattr }
  names:
    /bin/busybox: &tools [
      sh, awk, cat, chmod, chown, cp, cut, date, dd, df, du, echo, env, "false", find, getfattr, grep, head, hostname, httpd, id,
      ip, kill, ln, ls, md5sum, mkdir,
      mount, mv, nc, netstat, nproc, nslookup, ping, printf, ps, pwd, rm, rmdir, sed, seq, sha256sum, sleep, sort, stat, sync,
      tail, tar, tee, test, time, timeout, touch, traceroute, "true", uname, uptime, vi, watch, wc, wget, which, xargs,
    ]
  entrypoint: [/bin/sh]
  user: "65534:65534"
# What the pods of Kubernetes' own tests run; made when kubernetes-e2e is.
agnhost:
  component: kubernetes-e2e
  files: { /agnhost: kubernetes-e2e/agnhost, /bin/busybox: busybox/busybox, /bin/nsenter: busybox/busybox }
  names: { /bin/busybox: *tools }
  entrypoint: [/agnhost]
  command: [pause]
  user: "0:0"
# The tests themselves, to be run as a pod.
e2e:
  component: kubernetes-e2e
  files: { /e2e.test: kubernetes-e2e/e2e.test, /kubectl: kubernetes/kubectl }
  entrypoint: [/e2e.test]
  user: "65532:65532"
# Made of Debian's packages: the file for `/` is an archive of them, which is unpacked there.
databases:
  component: databases
  files: { /: databases/root.tar, /busybox: busybox/busybox }
  entrypoint: [/bin/sh]
  user: "65534:65534"
# The chapter "GitOps with Flux". Each tag is the version of the component, although helm-controller has its own.
source-controller:
  component: flux
  files: { /source-controller: flux/source-controller }
  entrypoint: [/source-controller]
  user: "65534:65534"
kustomize-controller:
  component: flux
  files: { /kustomize-controller: flux/kustomize-controller }
  entrypoint: [/kustomize-controller]
  user: "65534:65534"
helm-controller:
  component: flux
  files: { /helm-controller: flux/helm-controller }
  entrypoint: [/helm-controller]
  user: "65534:65534"
# The chapter "Your applications".
metallb-controller:
  component: metallb
  files: { /controller: metallb/controller }
  entrypoint: [/controller]
  user: "65534:65534"
metallb-speaker:
  component: metallb
  files: { /speaker: metallb/speaker }
  entrypoint: [/speaker]
  user: "0:0"
traefik:
  component: traefik
  files: { /traefik: traefik/traefik }
  entrypoint: [/traefik]
  user: "65532:65532"
# The chapter "Metrics and logs".
victoria-metrics:
  component: victoria-metrics
  files: { /victoria-metrics: victoria-metrics/victoria-metrics, /vmauth: victoria-metrics/vmauth }
  entrypoint: [/victoria-metrics]
  user: "65532:65532"
victoria-logs:
  component: victoria-logs
  files: { /victoria-logs: victoria-logs/victoria-logs, /vlagent: victoria-logs/vlagent }
  entrypoint: [/victoria-logs]
  user: "65532:65532"
kube-state-metrics:
  component: kube-state-metrics
  files: { /kube-state-metrics: kube-state-metrics/kube-state-metrics }
  entrypoint: [/kube-state-metrics]
  user: "65532:65532"
