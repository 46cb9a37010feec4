about: The CNI plugins, which give a pod its network interface and address.
version: 1.9.1
licence: Apache-2.0
home: https://www.cni.dev
go:
  programs:
    bridge: github.com/containernetworking/plugins/plugins/main/bridge
    loopback: github.com/containernetworking/plugins/plugins/main/loopback
    ptp: github.com/containernetworking/plugins/plugins/main/ptp
    host-local: github.com/containernetworking/plugins/plugins/ipam/host-local
    portmap: github.com/containernetworking/plugins/plugins/meta/portmap
    firewall: github.com/containernetworking/plugins/plugins/meta/firewall
    bandwidth: github.com/containernetworking/plugins/plugins/meta/bandwidth
  stamps:
    github.com/containernetworking/plugins/pkg/utils/buildversion.BuildVersion: v1.9.1
