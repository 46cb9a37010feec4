about: Enforces NetworkPolicies by inspecting the first packet of each connection.
version: 0.8.0
licence: Apache-2.0
home: https://github.com/kubernetes-sigs/kube-network-policies
go:
  programs:
    kube-network-policies: sigs.k8s.io/kube-network-policies/cmd
