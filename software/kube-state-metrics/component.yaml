about: Turns the state of Kubernetes' objects into metrics.
version: 2.20.0
licence: Apache-2.0
home: https://github.com/kubernetes/kube-state-metrics
optional: true
go:
  # The same Go and the same libraries as Traefik, so that Kubernetes' client is compiled only once.
  toolchain: go1.27.3
  programs:
    kube-state-metrics: k8s.io/kube-state-metrics/v2
  stamps:
    github.com/prometheus/common/version.Version: v2.20.0
