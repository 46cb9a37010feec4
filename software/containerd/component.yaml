about: The container runtime, which pulls and unpacks images and runs containers.
version: 2.4.3
licence: Apache-2.0
home: https://containerd.io
go:
  programs:
    containerd: github.com/containerd/containerd/v2/cmd/containerd
    containerd-shim-runc-v2: github.com/containerd/containerd/v2/cmd/containerd-shim-runc-v2
    ctr: github.com/containerd/containerd/v2/cmd/ctr
  # Without these the programs call themselves "2.4.3+unknown".
  stamps:
    github.com/containerd/containerd/v2/version.Version: v2.4.3
    github.com/containerd/containerd/v2/version.Package: github.com/containerd/containerd/v2
