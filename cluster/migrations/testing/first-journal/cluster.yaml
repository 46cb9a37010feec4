# yaml-language-server: $schema=cluster.schema.json
#
# The plan: everything that the book needs to know about your cluster, and the only file in which you say it.
# Steps see it as variables; `kfs plan env n1` prints them. Change what you like, then `kfs plan check`.

# The cluster's name. It is written into certificates and into etcd: choose once.
name: home

# The DNS domain of the machines and of the API: n1.kfs.home.arpa and so on. `home.arpa` is set aside
# for home networks. It is not the domain of the Services inside the cluster, which is cluster.local.
domain: kfs.home.arpa

# The network that is there already: a router that gives each machine the same address each time (a static
# lease), and connects them. The cluster asks nothing else of it.
network:
  subnet: 192.0.2.0/24
  router: 192.0.2.1
  # Your workstation, seen from the machines. They fetch all software from it.
  workstation: 192.0.2.10
  # Whom the machines ask for names and for the time: the router, if it does that; most do.
  dns: [192.0.2.1]
  time: [192.0.2.1]

# Addresses that exist only inside the cluster. Nothing on your network may use them.
# Each machine takes a /24 of the first for its pods; Services get theirs from the second.
pods: 10.244.0.0/16
services: 10.96.0.0/16

# Where every client finds the Kubernetes API, today and when three machines serve it. The address is one that
# the router gives to nobody (outside its DHCP range); it moves to whichever machine is up.
api:
  name: api.kfs.home.arpa
  address: 192.0.2.254

# The workstation serves the mirror, the folder of pinned software, at this port.
mirror:
  port: 8080

# How the workstation logs in. The installation makes this user. The book makes a key for you; to use one of
# yours, name its file.
ssh:
  user: core
  # key: ~/.ssh/id_ed25519

# What the cluster is made of. These are the versions that the book was tested with.
versions:
  kubernetes: 1.37.2
  etcd: 3.7.3
  containerd: 2.4.2
  cni: 1.9.1
  coredns: 1.15.0
  registry: 3.1.2
  crane: 0.22.1
  local_path_provisioner: 0.0.30
  metrics_server: 0.9.0
  kube_network_policies: 0.8.0
  go: 1.26.8

# The machines. The first is brought up alone, so it holds every role:
#   etcd     keeps the cluster's memory. An odd number of machines: 1, 3 or 5
#   control  runs the API server, the controller manager and the scheduler
#   storage  gives its data disks to Ceph
#   node     runs your pods
machines:
  - name: n1
    mac: 52:54:00:00:00:01          # as on its label, or in `ip link`
    address: 192.0.2.21             # the static lease
    roles: [etcd, control, storage, node]
    disk: /dev/sda                  # ERASED when the machine is installed
    data: [/dev/sdb]                # for Ceph; the installer never touches them
    power: manual                   # who presses the button: manual is you
