# What `kfs explain` can't derive from the steps, the image, or the mirror.
#
# In a pattern, {a,b} is a choice, <n> a number, <hex> and <uuid> what they say, <id> lowercase letters, digits, and
# hyphens, and $KFS_… a variable of the machine. The first three lists account for things, so they allow no `*`.
# `step` is the step whose page explains the entry.

# Files that programs create on the machine. With `target`, it must be a link to there.
created:
  - path: /etc/{passwd,group,shadow,gshadow}
    by: Ignition and systemd-sysusers
    step: etcd-user
    is: The machine's users and groups. Each daemon has a user of its own.
  - path: /etc/{subuid,subgid}
    by: useradd, run by Ignition
    step: os-config
    is: The ids that each user may map into a user namespace.
  - path: /etc/{passwd,group,shadow,gshadow,subuid,subgid}-
    by: useradd and systemd-sysusers
    is: The previous version of the file without the hyphen.
  - { path: /etc/machine-id, by: systemd, is: "Identifies this installation. systemd draws it at the first boot." }
  - { path: /etc/.updated, by: systemd-update-done, is: "Marks that the caches in /etc fit this version of /usr." }
  - { path: /etc/ld.so.cache, by: ldconfig, is: "An index of the shared libraries, for the dynamic linker." }
  - { path: /etc/adjtime, by: hwclock, is: "Says that the hardware clock runs in UTC, and when it was last set." }
  - { path: /etc/.ignition-result.json, by: Ignition, step: os-config, is: "Records when Ignition provisioned the machine." }
  - path: /etc/ssl/certs/ca-certificates.crt
    by: update-ca-certificates
    step: os-config
    is: All CAs that the machine trusts, including your root CA.
  - path: /etc/ssl/certs/$KFS_CLUSTER-root.pem
    target: /usr/local/share/ca-certificates/$KFS_CLUSTER-root.crt
    by: update-ca-certificates
    step: os-config
    is: Makes the machine trust your root CA.
  - path: /etc/ssl/certs/<hex>.<n>
    target: $KFS_CLUSTER-root.pem
    by: update-ca-certificates
    step: os-config
    is: Lets OpenSSL find your root CA by the hash of its name.
  - path: /etc/lvm/{backup/ceph-<uuid>,archive/ceph-<uuid>_<n>-<n>.vg}
    by: LVM, run by ceph-volume
    step: ceph-osd
    is: A copy of the metadata of an OSD's volume group.
  - path: /etc/systemd/system/multi-user.target.wants/ceph-volume@lvm-<n>-<uuid>.service
    target: "{/usr,}/lib/systemd/system/ceph-volume@.service"
    by: ceph-volume
    step: ceph-osd
    is: Activates this OSD at each boot.
  - path: /run/systemd/system/ceph-osd.target.wants/ceph-osd@<n>.service
    target: "{/usr,}/lib/systemd/system/ceph-osd@.service"
    by: ceph-volume
    step: ceph-osd
    is: Enables the activated OSD until the next boot.
  - path: /etc/cni/net.d/10-containerd-net.conflist
    by: containerd
    step: node-cni
    is: The CNI configuration. containerd fills this node's pod range into its template.
  - path: /etc/systemd/logind.conf.d/99-kubelet.conf
    by: the kubelet
    step: node-kubelet-config
    is: Lets the kubelet delay a shutdown until its pods have stopped.
  - path: /etc/kfs-image
    by: kfs-root
    step: upgrade-os-program
    is: The digest of the image that an upgrade has written to this root.

# Units without a unit file. With `login`, their processes are whatever a person or a step has started.
units:
  - { name: init.scope, by: systemd, is: "Holds systemd itself, process 1." }
  - { name: "session-{c,}<n>.scope", by: systemd-logind, login: true, is: "A login session." }
  - { name: kfs-<n>-<n>-<hex>.service, by: the runner, login: true, is: "Supervises a running step." }
  - { name: cri-containerd-<hex>.scope, by: runc, step: node-pods-end, is: "The cgroup of one container of a pod." }

# Listeners. One that isn't here needs its number in a file of its unit, or in the step of its pod.
# `holder` is a unit, a pod's NAMESPACE/NAME, or `kernel`.
ports:
  - { port: 22/tcp, holder: ssh.service, is: "ssh, over which you and the runner reach the machine." }
  - { port: 68/udp, holder: systemd-networkd.service, is: "The DHCP client, which receives the machine's address." }
  - { port: 546/udp, holder: systemd-networkd.service, is: "The DHCPv6 client." }
  - { port: 2379/tcp, holder: etcd.service, is: "etcd's API, for clients with a certificate from the etcd CA." }
  - { port: 2380/tcp, holder: etcd.service, is: "etcd's members replicate their log over this port." }
  - { port: 2381/tcp, holder: etcd.service, is: "etcd's health and metrics." }
  - { port: 5000/tcp, holder: registry.service, is: "The image registry, read-only." }
  - { port: 3300/tcp, holder: ceph-mon@$KFS_MACHINE.service, is: "Ceph's monitor, from which clients get the cluster's maps." }
  - { port: 6789/tcp, holder: ceph-mon@$KFS_MACHINE.service, is: "Ceph's first protocol, on a monitor that joined later. The firewall keeps it closed." }
  - { port: 6800-7568/tcp, holder: ceph-osd@<n>.service, is: "One of an OSD's ports, for clients, replication, or heartbeats." }
  - { port: 6800-7568/tcp, holder: ceph-mgr@$KFS_MACHINE.service, is: "Ceph's manager, to which the other daemons report." }
  - { port: 6800-7568/tcp, holder: ceph-mds@$KFS_MACHINE.service, is: "The metadata server of CephFS." }
  - { port: 9283/tcp, holder: ceph-mgr@$KFS_MACHINE.service, is: "Ceph's metrics, from the manager's module prometheus." }
  - { port: 6443/tcp, holder: kube-apiserver.service, is: "The Kubernetes API." }
  - { port: 10257/tcp, holder: kube-controller-manager.service, is: "The controller manager's health and metrics." }
  - { port: 10259/tcp, holder: kube-scheduler.service, is: "The scheduler's health and metrics." }
  - { port: 10010/tcp, holder: containerd.service, is: "Streams for kubectl exec, attach, and port-forward." }
  - { port: 10248/tcp, holder: kubelet.service, is: "The kubelet's health check." }
  - { port: 10250/tcp, holder: kubelet.service, is: "The kubelet's API, for logs, exec, and metrics." }
  - { port: 10249/tcp, holder: kube-proxy.service, is: "kube-proxy's metrics." }
  - { port: 10256/tcp, holder: kube-proxy.service, is: "kube-proxy's health check." }
  - port: 30000-32767/tcp
    holder: kube-proxy.service
    is: The healthCheckNodePort of a LoadBalancer Service, which tells whether this node has one of its pods.
  - { port: 9080/tcp, holder: kube-system/kube-network-policies-<id>, is: "Metrics of the daemon that enforces NetworkPolicies." }
  - { port: 7946/tcp, holder: metallb-system/metallb-speaker-<id>, is: "MetalLB's speakers find out which of them are alive." }
  - { port: 7946/udp, holder: metallb-system/metallb-speaker-<id>, is: "MetalLB's speakers find out which of them are alive." }
  - { port: 9120/tcp, holder: metallb-system/metallb-speaker-<id>, is: "The metrics of MetalLB's speaker." }
  - { port: 17472/tcp, holder: metallb-system/metallb-speaker-<id>, is: "The health check of MetalLB's speaker." }
  - { port: 53/tcp, holder: "{names,dhcp}.service", is: "DNS for your devices." }
  - { port: 53/udp, holder: "{names,dhcp}.service", is: "DNS for your devices." }
  - { port: 1024-65535/udp, holder: "{names,dhcp}.service", is: "dnsmasq awaits an upstream server's response on a random port." }
  - { port: 67/udp, holder: dhcp.service, is: "DHCP for your machines and devices." }
  - { port: 9190/tcp, holder: kfs-answer.socket, is: "The other machines ask here whether this one is healthy." }
  - { port: 8080/tcp, holder: kfs-away@mirror.service, is: "The mirror, for new machines." }
  - { port: 8081/tcp, holder: kfs-away@installer.service, is: "The installer's boot files, for new machines." }
  - { port: 8443/tcp, holder: kfs-away@installer.service, is: "Hands a new machine its Ignition config." }
  - { port: 67/udp, holder: kfs-away@installer.service, is: "Proxy DHCP, which offers PXE boot." }
  - { port: 4011/udp, holder: kfs-away@installer.service, is: "Proxy DHCP, which offers PXE boot." }
  - { port: 69/udp, holder: kfs-away@installer.service, is: "TFTP, for the boot loaders." }

# The remaining tables only describe, and account for nothing. The first pattern that fits is used.
directories:
  /etc: The configuration of this machine.
  /etc/alternatives: Debian's choices among programs with the same job.
  /etc/ceph: Where Ceph's monitors are, and this machine's keys for them.
  /etc/chrony{,/sources.d}: Time synchronization.
  /etc/cni{,/net.d}: How containerd connects a pod to the network.
  /etc/containerd{,/conf.d}: The container runtime's configuration.
  /etc/containerd/certs.d{,/*}: Where containerd pulls images from.
  /etc/dnsmasq: DNS and DHCP for your network.
  /etc/etcd: etcd's membership, and the settings of its client.
  /etc/etcd/pki: etcd's certificates and keys.
  /etc/keepalived: Failover of the API's virtual IP.
  /etc/kfs: Digests of the binaries, and the settings of the book's scripts.
  /etc/kfs/alerts: The login for sending alerts.
  /etc/kfs/cluster.d: The tests of kfs-status that concern the whole cluster.
  /etc/kfs/collector: The credentials with which metrics and logs are collected and sent.
  /etc/kfs/restic: The backup's password, and the login for its target.
  /etc/kfs/status.d: The tests of kfs-status, one in each file.
  /etc/kubernetes: The configuration of the control plane and the node.
  /etc/kubernetes/node: The configuration and the credentials of the kubelet, kube-proxy, and the route script.
  /etc/kubernetes/pki: The control plane's certificates and keys.
  /etc/lvm: The volume manager, on which Ceph keeps its OSDs.
  /etc/modules-load.d: Kernel modules to load at boot.
  /etc/nftables.d: The firewall's rules. Each service adds its own.
  /etc/registry: The image registry's configuration.
  /etc/registry/pki: The registry's certificate and key.
  /etc/ssh: The ssh server's configuration and host key.
  /etc/ssl{,/certs}: The CAs that the machine trusts.
  /etc/sudoers.d: Who may become root.
  /etc/sysctl.d: Kernel settings.
  /etc/systemd: The configuration of systemd and its daemons.
  /etc/systemd/network{,/*}: The machine's addresses and routes.
  /etc/systemd/system: Units, which tell systemd what to run.
  /{etc,run}/systemd/system/*.{wants,requires}: Links to the units that start with this one.
  /etc/systemd/system/*.d: Drop-ins, which add to the unit of this name.
  /{etc,run}/systemd/system.control: Settings from systemctl set-property.
  /etc/sysusers.d: The daemons' users.
  /etc/tmpfiles.d: Files that systemd creates or removes at boot.
  /opt{,/cni,/cni/bin}: The CNI plugins, which containerd runs for each pod.
  /run{,/systemd,/systemd/system}: Settings of systemd that last until the next boot.
  /usr: Binaries, scripts, and the image's units.
  /usr/{bin,sbin,lib}: From the image. Only files that run here, or that the book added, are listed.
  /usr/lib/systemd/system: The image's units that this machine uses.
  /usr/local: Software that the book has installed.
  /usr/local/bin: The binaries that you built from source.
  /usr/local/sbin: The book's scripts.
  /efi: The EFI system partition, with the boot loader and the kernel.
  /var/lib/etcd: etcd's data, on a partition of its own.
  /var/lib/etcd-snapshots: The scheduled snapshots of etcd.
  /var/lib/containerd: Container images and the containers' own files, on a partition of their own.
  /var/lib/kubelet: The kubelet's state and certificates, and the pods' volumes.
  /var/lib/ceph: The state and the keys of Ceph's daemons.
  /var/lib/shared: CephFS, which all machines mount.
  /var/lib/registry: The registry's images.
  /var/log/pods: The pods' logs.

purposes:
  /etc/hostname: The machine's name.
  /etc/hosts: Resolves the names of the machines, the API, and the registry without DNS.
  /etc/fstab: Mounts the root file system and the EFI system partition.
  /etc/nftables.conf: The firewall, which drops whatever /etc/nftables.d doesn't allow.
  /etc/ssh/ssh_host_ed25519_key{,.pub}: The host key, which you created and pinned before the installation.
  /etc/sudoers.d/reader: Lets your user become root without a password.
  /usr/local/share/ca-certificates/$KFS_CLUSTER-root.crt: Your root CA, which has signed the cluster's other CAs.
  /etc/kfs/*.SHA256SUMS: The digests with which the machine verifies its downloads from the mirror.
  /etc/kfs/services-ca.crt: The CA by which the machine verifies the registry.
  /etc/etcd/pki/ca.crt: The etcd CA. etcd accepts only clients and members that it has signed.
  /etc/etcd/pki/server.{crt,key}: etcd presents this certificate to its clients.
  /etc/etcd/pki/peer.{crt,key}: etcd's members present this certificate to each other.
  /etc/etcd/pki/client.{crt,key}: The identity with which you and the snapshot timer call etcd.
  /etc/etcd/cluster.env: Tells etcd at its first start whether to bootstrap a cluster or join one.
  /etc/registry/pki/registry.{crt,key}: The registry presents this certificate to containerd.
  /etc/ceph/ceph.conf: Tells Ceph's clients and daemons where the monitors are.
  /etc/ceph/ceph.client.admin.keyring: The key of Ceph's administrator.
  /etc/ceph/ceph.client.*.keyring: The key of a Ceph user with access to one pool or file system.
  /etc/kubernetes/pki/apiserver.{crt,key}: The API server presents this certificate to every client.
  /etc/kubernetes/pki/apiserver-etcd-client.{crt,key}: The identity with which the API server calls etcd.
  /etc/kubernetes/pki/apiserver-kubelet-client.{crt,key}: The identity with which the API server calls the kubelets, for logs and exec.
  /etc/kubernetes/pki/front-proxy-client.{crt,key}: The identity with which the API server passes requests to servers that extend the API.
  /etc/kubernetes/pki/front-proxy-ca.crt: The CA by which those servers recognize the API server.
  /etc/kubernetes/pki/etcd-ca.crt: The CA by which the API server verifies etcd.
  /etc/kubernetes/{pki,node}/ca.crt: The Kubernetes CA, by which the components verify each other.
  /etc/kubernetes/pki/ca.key: The Kubernetes CA's key, with which the controller manager signs the kubelets' certificates.
  /etc/kubernetes/pki/anchor.crt: The Kubernetes CA in self-signed form, which every pod gets.
  /etc/kubernetes/pki/service-account.{key,pub}: The key pair that signs and verifies ServiceAccount tokens.
  /etc/kubernetes/pki/encryption-config.yaml: The key that encrypts Secrets in etcd.
  /etc/kubernetes/{pki,node}/*.{crt,key}: The identity with which the component of this name calls the API server.
  /etc/kubernetes/node/bootstrap-token: The token with which a new kubelet requests its first certificate.
  /etc/kubernetes/{,node/}*.kubeconfig: Tells its component where the API server is, and which credentials to use.
  /etc/kubernetes/node/kubelet.yaml: The kubelet's configuration.
  /etc/kubernetes/audit-policy.yaml: Decides which requests the API server writes to its audit log.
  /etc/kubernetes/nodes: The names and addresses for which the node approver approves certificates.
  /etc/kubernetes/admission.yaml: Configures the API server's admission plugins.
  /etc/kubernetes/authentication.yaml: Configures how the API server authenticates requests.
  /etc/kubernetes/{kube-proxy,scheduler}.yaml: The configuration of the component of this name.
  /etc/kubernetes/node/kubelet.conf.d/memory.conf: Reserves memory for the daemons outside of pods.
  /etc/containerd/config.toml: containerd's configuration.
  /etc/containerd/certs.d/*/hosts.toml: Tells containerd which server to ask for a registry's images.
  /etc/containerd/pod-network.template: The template from which containerd writes the CNI configuration.
  /etc/registry/read.yaml: Configures the read-only registry that the nodes pull from.
  /etc/registry/write.yaml: Configures the registry that accepts images, on loopback only.
  /etc/etcd/client.env: Tells etcdctl where etcd is, and which certificate to use.
  /etc/chrony/sources.d/plan.sources: The time servers of your plan.
  /etc/ceph/rbdmap: The RBD images to map at boot.
  /etc/kfs/{status,cluster}.d/*.sh: A test of kfs-status, which passes if this script succeeds.
  /etc/nftables.d/*.nft: Rules that the firewall includes.
  /etc/sysusers.d/*: Declares the users that daemons run as.
  /etc/systemd/network/90-dhcp.network.d/*: A drop-in that adds to the settings of the network interface.
  /etc/systemd/system/*.d/*: A drop-in that adds to the units that its directory names.
  /usr/local/bin/etcdctl: etcd's command-line client.
  /usr/local/bin/etcdutl: Inspects and restores etcd's snapshots.
  /usr/local/bin/ctr: containerd's own command-line client.
  /usr/local/bin/containerd-shim-runc-v2: The parent of a pod's containers, which lets them outlive a restart of containerd.
  /usr/local/bin/kube-apiserver: Serves the Kubernetes API, and is the only component that uses etcd.
  /usr/local/bin/kube-controller-manager: Runs the control loops that reconcile objects with their desired state.
  /usr/local/bin/kube-scheduler: Assigns each new pod to a node.
  /usr/local/bin/kubelet: Runs the pods that are assigned to this node.
  /usr/local/bin/kube-proxy: Turns Services into nftables rules.
  /usr/local/bin/kubectl: The Kubernetes command-line client.
  /opt/cni/bin/ptp: Connects a pod to the node with a veth pair.
  /opt/cni/bin/host-local: Gives a pod an address from this node's range.
  /opt/cni/bin/loopback: Brings up a pod's loopback interface.
  /opt/cni/bin/portmap: Forwards a pod's hostPort.

# Who reads a file without naming it anywhere.
readers:
  /etc/hosts: every program that resolves a name
  /etc/ceph/{ceph.conf,*.keyring}: Ceph's clients and daemons
  /etc/ceph/rbdmap: rbdmap, at boot
  /etc/chrony/{chrony.conf,sources.d/*}: chronyd
  /etc/containerd/{certs.d/*/*,conf.d/*}: containerd
  /etc/cni/net.d/*: containerd
  /opt/cni/bin/*: containerd
  /etc/kfs/{status,cluster}.d/*.sh: kfs-status
  /etc/kubernetes/node/kubelet.conf.d/*: the kubelet
  /etc/lvm/*.conf: LVM
  /etc/modules-load.d/*: systemd-modules-load, at boot
  /etc/ssh/{ssh_host_*,sshd_config,sshd_config.d/*}: sshd
  /etc/sudoers.d/*: sudo
  /etc/sysctl.d/*: systemd-sysctl, at boot
  /etc/systemd/{network/*,network/*/*,networkd.conf.d/*}: systemd-networkd
  /etc/systemd/journald.conf.d/*: systemd-journald
  /etc/systemd/logind.conf.d/*: systemd-logind
  /etc/systemd/resolved.conf.d/*: systemd-resolved
  /{etc,run,usr/lib}/systemd/system*/{*,*/*}: systemd
  /etc/sysusers.d/*: systemd-sysusers
  /etc/tmpfiles.d/*: systemd-tmpfiles, at boot
  /usr/local/share/ca-certificates/*: update-ca-certificates
