about: The control plane, the node's agent and proxy, and kubectl.
version: 1.36.8
licence: Apache-2.0
home: https://kubernetes.io
go:
  programs:
    kube-apiserver: k8s.io/kubernetes/cmd/kube-apiserver
    kube-controller-manager: k8s.io/kubernetes/cmd/kube-controller-manager
    kube-scheduler: k8s.io/kubernetes/cmd/kube-scheduler
    kubelet: k8s.io/kubernetes/cmd/kubelet
    kube-proxy: k8s.io/kubernetes/cmd/kube-proxy
    kubectl: k8s.io/kubernetes/cmd/kubectl
  # Without these the API server reports a development version, and kubectl warns.
  stamps:
    k8s.io/component-base/version.gitVersion: v1.36.8
    k8s.io/component-base/version.gitMajor: "1"
    k8s.io/component-base/version.gitMinor: "36"
    k8s.io/component-base/version.gitTreeState: clean
    k8s.io/client-go/pkg/version.gitVersion: v1.36.8
    k8s.io/client-go/pkg/version.gitMajor: "1"
    k8s.io/client-go/pkg/version.gitMinor: "36"
    k8s.io/client-go/pkg/version.gitTreeState: clean
