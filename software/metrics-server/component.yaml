about: Collects resource metrics from the kubelets, for kubectl top and for autoscaling.
version: 0.9.1
licence: Apache-2.0
home: https://github.com/kubernetes-sigs/metrics-server
go:
  programs:
    metrics-server: sigs.k8s.io/metrics-server/cmd/metrics-server
  stamps:
    k8s.io/client-go/pkg/version.gitVersion: v0.9.1
    k8s.io/client-go/pkg/version.gitTreeState: clean
