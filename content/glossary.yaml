# The words of this book, as this book uses them. The glossary page is made of this file, and so are the definitions
# that <Term> shows in the text. `also`: other spellings the text may use. `see`: related words, by their names here.

ACME:
  text: >-
    The protocol by which a client proves to a certificate authority that it controls a domain, and gets a certificate.
    With the DNS-01 challenge, the proof is a TXT record.
  see: [Certificate authority]

Admission:
  also: [admission control, admission controller, admission controllers]
  text: >-
    The stage of an API request after authentication and authorization. Admission controllers validate the object that
    the client sent, and can reject or modify it.
  see: [API server, RBAC, Pod Security Standards]

API server:
  also: [kube-apiserver, Kubernetes API]
  text: >-
    The front end of the control plane, and the only Kubernetes component that reads and writes etcd. All other
    components, and you, send their requests to it, and it authenticates and authorizes each one.
  see: [etcd, Control plane]

Audit log:
  also: [audit policy]
  text: >-
    The API server's record of who made which request, and with what result.
  see: [API server]

Blocklist:
  text: >-
    Ceph's list of clients whose requests every OSD rejects. A client that has lost a lock or a session is added to
    it, so that its late writes can't corrupt data.
  see: [Fencing, OSD]

BlueStore:
  text: >-
    The format in which an OSD writes objects directly to its disk, without a file system.
  see: [OSD, Object]

Bootstrap:
  text: >-
    To start a cluster from nothing, with its first member. Later members join it instead.
  see: [Member, Bootstrap token]

Bootstrap token:
  also: [TLS bootstrapping]
  text: >-
    A short-lived secret with which a new node's kubelet requests its first certificate, in a process called TLS
    bootstrapping. It allows nothing else.
  see: [Certificate]

Builder:
  text: >-
    A small Debian system in a directory, in which all binaries, kernels, and the operating system image are built.
    It's made from signed packages and is the same on every workstation.
  see: [Workstation, Mirror]

Ceph:
  text: >-
    A distributed storage system that pools the disks of many machines. With more than one disk, it replicates your
    data.
  see: [OSD, Monitor, RBD, CephFS]

CephFS:
  text: >-
    Ceph's file system, which several machines can mount at the same time. The metadata server manages the names,
    and the OSDs store the contents.
  see: [Ceph, Metadata server]

cephx:
  text: >-
    Ceph's authentication. Each user and each daemon has a secret key, and the monitors know all of them.
  see: [Keyring, Monitor]

Certificate:
  also: [certificates]
  text: >-
    A public key with a name, signed by a certificate authority (CA), which confirms that they belong together. A
    program that trusts the CA can verify the owner without knowing the key beforehand.
  see: [Certificate authority, Private key]

Certificate authority:
  also: [CA, certificate authorities, CAs]
  text: >-
    A key pair that signs certificates, with a certificate of its own that clients and servers trust. This book has a
    root CA and four intermediate CAs, one for each group of components.
  see: [Certificate, Root of trust]

Certificate signing request:
  also: [certificate signing requests, CSR]
  text: >-
    A public key and the name that its owner wants in the certificate, signed with the private key. In Kubernetes,
    it's also the API object with which a client requests a certificate.
  see: [Certificate, Kubelet]

Chart:
  also: [charts, Helm chart]
  text: >-
    A Helm package: templates of Kubernetes manifests, with values that you can override.

Check:
  also: [checks]
  text: >-
    The part of a step that tests its result. A check only reads. It fails before the step and passes after it.
  see: [Step]

Checkout:
  text: >-
    The directory on your workstation into which you cloned or unpacked this project. Steps know it as `$KFS_BOOK`.
  see: [State directory, Workstation]

ClusterIP:
  text: >-
    A Service's virtual IP address, which works only inside the cluster. It's also the name of the default type of
    Service.
  see: [Service, kube-proxy]

CNI:
  also: [CNI plugin, CNI plugins]
  text: >-
    The Container Network Interface: the standard by which a container runtime calls plugins that give a pod its
    network interface and IP address. A plugin is a small binary that exits when it's done.
  see: [Pod, Overlay network]

ConfigMap:
  also: [ConfigMaps]
  text: >-
    An object that holds configuration as key-value pairs, which pods can mount as files or read as environment
    variables.
  see: [Secret]

Conformance tests:
  also: [conformance]
  text: >-
    The subset of Kubernetes' end-to-end tests that a cluster must pass to call itself Kubernetes. Each tests one
    guarantee of the API.
  see: [API server]

Container image:
  also: [container images]
  text: >-
    The files that a container starts with, and the command to run, as layers named by their digests. It has
    nothing to do with the operating system's image.
  see: [Registry, OCI layout, Image]

containerd:
  also: [container runtime]
  text: >-
    The container runtime: a daemon that pulls images, stores their layers, and starts and supervises containers,
    usually for the kubelet.
  see: [Container image, CRI, Kubelet, runc, Registry]

Control group:
  also: [control groups, cgroup, cgroups]
  text: >-
    A group of processes whose memory, CPU time, and process count the kernel accounts for and limits together.
    systemd creates one for each service, and each container has one.
  see: [Unit, Kernel namespace]

Control loop:
  also: [control loops, reconcile, reconciles, reconciliation]
  text: >-
    The way Kubernetes works: a controller watches objects, compares their desired state with the actual state, and
    acts to reconcile the two, again and again.
  see: [Controller, Desired state]

Control plane:
  text: >-
    The API server, the controller manager, and the scheduler. They decide what runs where, and the nodes run it.
  see: [API server, Node]

Controller:
  also: [controllers, controller manager, kube-controller-manager]
  text: >-
    A program that runs a control loop for one kind of object. The controller manager contains Kubernetes' built-in
    ones.
  see: [Control loop, Control plane]

CoreDNS:
  also: [cluster DNS]
  text: >-
    The cluster's DNS server, which resolves the names of Services for pods.
  see: [Service]

CRI:
  text: >-
    The Container Runtime Interface: the API through which the kubelet controls a container runtime.
  see: [containerd, Kubelet]

CRUSH:
  text: >-
    The algorithm with which Ceph computes which OSDs store an object, from a map of all disks. Ceph therefore needs
    no lookup table.
  see: [Placement group, OSD]

CSI:
  also: [CSI driver]
  text: >-
    The Container Storage Interface, through which Kubernetes requests volumes from a storage system. Each storage
    system has its own CSI driver, which runs on every node.
  see: [Ceph, Pod]

CustomResourceDefinition:
  also: [CRD, CRDs, CustomResourceDefinitions, custom resource]
  text: >-
    An object that adds a new kind of object to the Kubernetes API.
  see: [API server, Controller]

DaemonSet:
  text: >-
    An object that runs one pod on each node, including nodes that join later.
  see: [Node, Pod]

Deployment:
  also: [Deployments]
  text: >-
    An object that runs a number of identical pods, its replicas, and replaces them in a rolling update when you
    change their template.
  see: [Pod, ReplicaSet, Rolling update, StatefulSet, DaemonSet]

Desired state:
  text: >-
    What an object's `spec` declares should exist. Controllers work toward it, and report the actual state in the
    object's `status`.
  see: [Control loop]

DHCP:
  text: >-
    The protocol with which a computer gets its address from the network.
  see: [Static lease]

Digest:
  also: [digests]
  text: >-
    A cryptographic hash of a file. No one can create another file with the same digest, so two files with the same
    digest are identical. This book uses SHA-256.

Disaster recovery:
  text: >-
    Rebuilding a cluster from its backups after it has been lost entirely.
  see: [Snapshot, Repository]

dnsmasq:
  text: >-
    A small DHCP and DNS server that can also boot machines over the network.
  see: [DHCP, PXE]

Drain:
  also: [cordon]
  text: >-
    To cordon a node, so that no new pods are scheduled there, and evict its pods, usually before maintenance.
  see: [Eviction, Node, PodDisruptionBudget]

Drifted:
  text: >-
    The state of a finished step whose check no longer passes, because something has changed its result.
  see: [Stale, Check]

Drill:
  also: [drills]
  text: >-
    A step that causes a failure on purpose, to test how the cluster recovers. On real machines, drills run only when
    you ask for them.
  see: [Step]

Encryption at rest:
  text: >-
    The API server encrypts Secrets before it writes them to etcd, so that no one can read them in etcd's files or
    backups.
  see: [etcd]

EndpointSlice:
  also: [EndpointSlices, endpoints]
  text: >-
    An object that lists the addresses of the pods behind a Service, and whether each is ready.
  see: [Service, Probe]

ESP:
  also: [EFI system partition]
  text: >-
    The EFI system partition, from which a computer's firmware reads the boot loader. Its file system is FAT. Ours
    also contains the kernel and the initial RAM disk.
  see: [Image]

etcd:
  text: >-
    The distributed key-value store in which Kubernetes keeps its whole state. Its members use the Raft protocol to
    agree on the order of all writes.
  see: [Member, Quorum, Raft, Revision]

Eviction:
  text: >-
    The removal of a pod from its node, because the machine is short of resources or needs maintenance. A
    PodDisruptionBudget can block an eviction for maintenance.
  see: [Kubelet, Pod, PodDisruptionBudget]

Extended attribute:
  also: [extended attributes]
  text: >-
    A named value that a file system stores with a file or directory. CephFS uses some of them as settings, such
    as `ceph.quota.max_bytes`.

Failover:
  text: >-
    The automatic takeover of a failed machine's work, such as a virtual IP or a leader's role, by another machine.
  see: [High availability, Fencing]

Fencing:
  text: >-
    Making sure that an unreachable machine can no longer write, before another one takes over its data.
  see: [Blocklist, Split brain]

Flux:
  text: >-
    A set of controllers for GitOps. They fetch a Git repository, and apply its manifests and Helm charts.
  see: [GitOps, Kustomize, SOPS]

fsync:
  text: >-
    The system call that writes a file to disk and waits until the disk has confirmed it. Only data that was written
    in this way is safe from a power failure.

Gateway:
  also: [Gateway API]
  text: >-
    An object of the Gateway API that describes where traffic enters the cluster: the ports, the certificate, and the
    namespaces whose routes it accepts.
  see: [Ingress, Ingress controller, Service]

GitOps:
  text: >-
    Keeping the desired state of your applications in a Git repository, from which a controller in the cluster applies
    it again and again. You change an application by pushing a commit.
  see: [Control loop, Chart]

High availability:
  also: [HA, highly available, redundancy]
  text: >-
    A design in which a service keeps running when a machine fails. It takes redundancy and automatic failover. In
    this book, it begins at three machines.
  see: [Failover, Quorum, Virtual IP]

Host key:
  also: [host keys]
  text: >-
    The key with which a machine proves its identity over ssh. The book creates each machine's key beforehand and
    never accepts an unknown one.

Idempotent:
  text: >-
    Safe to repeat: a second run leaves the same result as the first.
  see: [Step]

Identity:
  text: >-
    The number in `/etc/machine-id` that distinguishes one installation of a machine from the next. Your progress
    belongs to it, not to the machine's name.

Ignition:
  text: >-
    A provisioning tool that runs on a machine's first boot, before anything else starts. It creates partitions,
    users, files, and units from a declarative config, so you don't have to edit anything by hand.
  see: [Image]

Image:
  text: >-
    In this book, the contents of a system disk as a file, the same for every machine. Ignition adds what is
    different. Containers start from container images.
  see: [Ignition, Container image]

Ingress:
  text: >-
    An object that maps HTTP host names and paths to Services. The Gateway API is its successor.
  see: [Gateway, Ingress controller, Service]

Ingress controller:
  also: [ingress controllers]
  text: >-
    A reverse proxy in the cluster that routes HTTP requests from outside to Services, as Ingress or Gateway API
    objects describe. This book uses Traefik.
  see: [Gateway, Ingress, Reverse proxy]

Initial RAM disk:
  also: [initial RAM disk, initrd]
  text: >-
    The small system that the kernel starts first, from memory. It contains the drivers for the disk and, in this
    book, also Ignition and the installer.
  see: [Ignition, ESP]

Intermediate:
  also: [intermediate CA, intermediates, intermediate CAs]
  text: >-
    A certificate authority whose certificate was signed by another CA. It signs the everyday certificates, so that
    the root's key can stay offline.
  see: [Certificate authority]

Job:
  also: [Jobs]
  text: >-
    An object that runs pods until a given number of them have completed successfully, and gives up after a number of
    failures.
  see: [Pod, Deployment]

Journal:
  text: >-
    The runner's record of every step: where and when it ran, its text, its output, and its result. Entries are
    only added, never changed.
  see: [Transcript, Runner]

keepalived:
  text: >-
    A daemon that assigns a virtual IP to one of several machines, and moves it when that machine fails.
  see: [Virtual IP, VRRP]

Kernel namespace:
  also: [network namespace, network namespaces, kernel namespaces]
  text: >-
    A kernel feature that gives a process its own network, process list, mounts, or users. A container is a
    process with several of them.
  see: [Control group, runc]

Keyring:
  also: [keyrings]
  text: >-
    A small file with the name and secret key of a Ceph user. Anyone who has the file can act as that user.
  see: [cephx]

kube-proxy:
  text: >-
    The daemon on each node that turns Services into packet-filter rules, so that a connection to a ClusterIP reaches
    one of the Service's pods.
  see: [Service, ClusterIP]

kubeadm:
  text: >-
    Kubernetes' own tool to bootstrap a cluster. This book does the same work by hand.
  see: [Static pod]

kubeconfig:
  text: >-
    The file that tells a client of the API server the server's address, the CA to trust, and the client's own
    identity.
  see: [API server, Certificate]

kubectl:
  text: >-
    The command-line client for the Kubernetes API.
  see: [kubeconfig, API server]

Kubelet:
  also: [kubelets]
  text: >-
    The agent on each node that starts the node's pods, monitors them, and reports their status to the API server.
  see: [Node, Pod]

Kustomize:
  also: [kustomization]
  text: >-
    A tool, built into kubectl, that assembles and patches manifests as a file named kustomization.yaml describes.
  see: [Manifest, Flux]

Lab:
  text: >-
    Virtual machines on your workstation, with their own network and router. With them, you can follow the book
    without any hardware.
  see: [User-mode Linux, Machine]

Label:
  also: [labels, selector, label selector]
  text: >-
    A key-value pair on an object. Services, Deployments, and policies find their pods by a selector, which matches
    labels.
  see: [Service, Deployment]

Leader election:
  text: >-
    The way several instances of a component choose the one that is active. The others stand by, and one takes over
    when the leader's lease expires.
  see: [Lease, Failover]

Learner:
  also: [learners]
  text: >-
    A non-voting member of etcd. A new member starts as a learner, so that it doesn't count toward the quorum while it
    copies the database.
  see: [Member, Quorum]

Lease:
  text: >-
    In DHCP, the right to use an address for some time. In Kubernetes, a small object that a component renews every
    few seconds, as a heartbeat or for leader election. In etcd, a time limit after which keys are deleted.
  see: [Static lease, Leader election]

LoadBalancer:
  also: [load balancer]
  text: >-
    A type of Service that gets an IP address on the network outside the cluster. On bare metal, a controller such as
    MetalLB assigns it.
  see: [Service, NodePort]

LVM:
  also: [logical volume, logical volumes, volume group]
  text: >-
    Linux's system for dividing disks into volumes that aren't tied to one place on the disk. Volumes can have
    tags.
  see: [OSD]

Machine:
  also: [machines]
  text: >-
    A computer that is or will be part of the cluster and has an entry in the plan.
  see: [Workstation, Plan]

Manager:
  also: [managers, mgr]
  text: >-
    The Ceph daemon that collects statistics and does housekeeping. You can read and write data without it.
  see: [Ceph, Monitor]

Manifest:
  also: [manifests]
  text: >-
    A YAML or JSON file that describes Kubernetes objects. An image's manifest, which lists its layers, is something
    else.
  see: [Desired state, kubectl]

Member:
  also: [members]
  text: >-
    One of the etcd servers that replicate the same data.
  see: [etcd, Quorum]

Metadata server:
  also: [metadata servers, MDS]
  text: >-
    The Ceph daemon behind CephFS. It manages directories, names, owners, and locks.
  see: [CephFS]

Mirror:
  text: >-
    The directory with the software for the machines and a digest for every file. The workstation serves it on the
    local network.
  see: [Digest, Workstation]

Monitor:
  also: [monitors]
  text: >-
    The Ceph daemon that keeps the cluster's maps and all keys. Several monitors agree by quorum.
  see: [Ceph, Quorum]

msgr1:
  also: [msgr2]
  text: >-
    The first version of Ceph's network protocol, which can't encrypt. This book uses only the second, msgr2.
  see: [Ceph]

Mutual TLS:
  also: [mTLS]
  text: >-
    TLS in which both sides present a certificate, so that the server also authenticates the client.
  see: [TLS, Certificate]

Namespace:
  also: [namespaces]
  text: >-
    A named scope in the cluster that contains pods and most other objects. Names must be unique only within a
    namespace, and permissions and quotas can apply to a single one. Kernel namespaces are something else.
  see: [API server, RBAC]

Network policy:
  also: [network policies, NetworkPolicy, NetworkPolicies]
  text: >-
    An object that specifies which connections the selected pods may make or accept. Once a policy selects a pod, all
    other traffic in that direction is denied. Kubernetes stores policies, and a separate component enforces them.
  see: [Pod]

Node:
  also: [nodes]
  text: >-
    A machine on which Kubernetes runs pods, and the object that represents it in the API.
  see: [Pod, Control plane]

NodePort:
  also: [node port, NodePorts]
  text: >-
    A type of Service that is also reachable from outside the cluster, on a port of every node.
  see: [Service, ClusterIP]

Object:
  also: [objects]
  text: >-
    In Ceph, a name with some bytes, usually 4 MiB. Disks and files consist of such objects. In Kubernetes,
    anything that the API server stores.
  see: [Pool, OSD]

OCI layout:
  text: >-
    A container image as a directory, in which each part is a file named by its digest. It needs no registry.
  see: [Container image, Digest]

One-time step:
  also: [one-time steps, Event, events]
  text: >-
    A step that makes something happen, such as a reboot or a drill. Its check can't tell beforehand whether it's
    needed, so the check runs only afterwards.
  see: [Step]

Operator:
  also: [operators]
  text: >-
    A controller that runs one application, such as a database, from objects of its own kinds.
  see: [Controller, CustomResourceDefinition]

OSD:
  also: [OSDs]
  text: >-
    Object storage daemon: the Ceph daemon that stores objects on a disk. Each disk has its own.
  see: [Object, BlueStore, Ceph]

Overlay network:
  also: [overlay]
  text: >-
    A pod network that wraps pods' packets in other packets, as VXLAN does. This book routes them directly instead.
  see: [CNI]

PersistentVolume:
  also: [PersistentVolumes, PV]
  text: >-
    An object that describes existing storage: its location, its size, and how it can be mounted. It belongs to no
    namespace and outlives the pods that use it.
  see: [PersistentVolumeClaim, StorageClass]

PersistentVolumeClaim:
  also: [PersistentVolumeClaims, claim, claims, PVC]
  text: >-
    An object that requests storage of a certain size and kind. Kubernetes binds it to one PersistentVolume, and
    pods use it by name.
  see: [PersistentVolume, StorageClass]

PKI:
  text: >-
    Public key infrastructure: the certificate authorities, certificates, and keys of a cluster.
  see: [Certificate authority]

Placement group:
  also: [placement groups, PG]
  text: >-
    A part of a pool. The name of an object determines its placement group, and CRUSH computes the disks for the
    whole group.
  see: [Pool, CRUSH]

Plan:
  text: >-
    The file `cluster.yaml`, which describes your cluster: the network, machines, roles, disks, and versions. All
    steps get their variables from it.
  see: [Role]

Pod:
  also: [pods]
  text: >-
    The smallest unit that Kubernetes runs: one or more containers that share an address and run on the same node.
  see: [Node]

Pod Security Standards:
  also: [Pod Security admission, Pod Security]
  text: >-
    Kubernetes' three levels of what a pod may do: privileged, baseline, and restricted. Pod Security admission
    enforces one of them in each namespace.
  see: [Admission, Namespace]

PodDisruptionBudget:
  also: [PodDisruptionBudgets, PDB]
  text: >-
    An object that limits how many of a workload's pods may be evicted at the same time, for example during a drain.
  see: [Drain, Eviction]

Pool:
  also: [pools]
  text: >-
    A group of objects in Ceph with the same rules: the number of replicas, the kind of disk, and the users.
  see: [Object, Placement group]

Preset:
  also: [presets]
  text: >-
    A list of the units that start automatically. systemd applies it at a machine's first boot.
  see: [Unit]

Private key:
  text: >-
    The secret half of a key pair, which only its owner should have. Anyone who has it can sign as the owner and read
    what was encrypted for the owner.
  see: [Certificate]

Probe:
  also: [probes, liveness probe, readiness probe]
  text: >-
    A test that the kubelet runs against a container. A failed liveness probe restarts the container, and a failed
    readiness probe takes its pod out of its Services.
  see: [Kubelet, EndpointSlice]

PromQL:
  text: >-
    Prometheus's query language. A query selects time series by their name and labels, and calculates rates, sums, or
    percentiles from them.
  see: [VictoriaMetrics]

Provisioner:
  also: [provisioners, dynamic provisioning]
  text: >-
    A controller that creates a PersistentVolume for each new PersistentVolumeClaim, which is called dynamic
    provisioning. Kubernetes doesn't include one.
  see: [StorageClass, PersistentVolumeClaim]

PXE:
  also: [network boot]
  text: >-
    The standard by which a computer's firmware boots from the network.
  see: [DHCP, dnsmasq]

Quorum:
  also: [majority]
  text: >-
    A majority of the members. A write is committed when a quorum has stored it. Three members can lose one, and five
    can lose two. An even number can lose no more than the odd number below it.
  see: [Member, Split brain]

Quota:
  also: [quotas, ResourceQuota, ResourceQuotas]
  text: >-
    A limit on how much a directory, a namespace, or a database may contain.

Raft:
  text: >-
    The consensus protocol of etcd. The members elect a leader, which replicates every write to a quorum.
  see: [etcd, Quorum, Term]

RBAC:
  also: [role-based access control]
  text: >-
    Role-based access control: a Role or ClusterRole lists allowed actions, and a binding grants it to users, groups,
    or service accounts. Everything else is forbidden.
  see: [API server, Namespace]

RBD:
  also: [block device, block devices]
  text: >-
    RADOS block device: a virtual disk that consists of Ceph objects. To use it, a machine maps it as a device.
  see: [Object, Pool]

Read-only step:
  also: [read-only steps, Look]
  text: >-
    A step that shows something and changes nothing.
  see: [Step]

Registry:
  text: >-
    A server that stores container images and provides them by name or digest.
  see: [Container image, Digest]

Replica:
  also: [replicas, replication]
  text: >-
    One of several identical pods of a workload. In Ceph, one of the copies of an object.
  see: [Deployment, Pool]

ReplicaSet:
  also: [ReplicaSets]
  text: >-
    An object that keeps a given number of identical pods running. A Deployment creates one for each version of its
    pod template.
  see: [Deployment, Replica]

Repository:
  text: >-
    The directory in which restic keeps all backups. It's encrypted, and stores equal data only once.

Requests and limits:
  also: [resource requests, resource limits]
  text: >-
    A container's resource settings. The scheduler reserves the requested CPU and memory on a node, and the kernel
    enforces the limits.
  see: [Scheduler, Control group]

Requirement:
  also: [gate]
  text: >-
    A step that only tests something. If the test fails, the steps after it can't run.
  see: [Step]

Reverse proxy:
  text: >-
    A server that accepts clients' requests and forwards each to one of the servers behind it.
  see: [Ingress controller]

Revision:
  text: >-
    etcd's counter, which increases with every write. So revision 4711 means the same state to all clients.
  see: [etcd]

Role:
  also: [roles]
  text: >-
    In the plan, what a machine does: etcd, control, storage, or node. A machine can have several roles, and the first
    machine has all of them. RBAC's Roles are something else.
  see: [Plan, RBAC]

Rollback:
  also: [roll back]
  text: >-
    The return to the previous version after an upgrade or a rollout.
  see: [Rolling update, Version skew]

Rolling restart:
  also: [rolling restarts]
  text: >-
    Restarting a service on one machine at a time, and only while the others are healthy, so that the cluster stays
    available.
  see: [High availability, Quorum]

Rolling update:
  also: [rolling updates, rollout]
  text: >-
    The replacement of a workload's pods a few at a time, so that the application stays available.
  see: [Deployment, Rollback]

Root of trust:
  also: [roots of trust, trust anchor]
  text: >-
    A certificate that a program trusts because you configured it yourself. The program trusts other certificates only
    if their signatures lead back to this one.
  see: [Certificate authority]

runc:
  text: >-
    The low-level runtime that creates a single container: it sets up the namespaces, the control group, and the root
    directory, starts the command, and exits.
  see: [containerd, Kernel namespace, Control group]

Runner:
  text: >-
    The program that serves this book on your workstation, runs its steps on the right machines, and keeps the
    journal.
  see: [Journal, Step]

Scheduler:
  also: [kube-scheduler]
  text: >-
    The control plane component that assigns each new pod to a node.
  see: [Control plane, Requests and limits]

Secret:
  also: [Secrets]
  text: >-
    An object like a ConfigMap, but for confidential data. It has its own permissions, and in this book's cluster, the
    API server encrypts it before storing it.
  see: [ConfigMap, Encryption at rest]

Service:
  text: >-
    A stable DNS name and IP address for a changing set of pods. Its type is usually ClusterIP, NodePort, or
    LoadBalancer.
  see: [Pod, ClusterIP, NodePort, LoadBalancer, EndpointSlice]

Service account:
  also: [service accounts, ServiceAccount]
  text: >-
    The identity of a workload in the cluster. It belongs to a namespace. Each pod runs as one, and can get a token to
    authenticate with.
  see: [Pod, RBAC]

Snapshot:
  also: [snapshots]
  text: >-
    A copy of the state at one moment. For etcd, it's a file. For a CephFS directory, it's a directory in `.snap`.
  see: [etcd, Ceph]

SOPS:
  text: >-
    A tool that encrypts the values in a YAML file and leaves its structure readable, so that a Secret can be kept in
    Git.
  see: [Secret, Flux]

Split brain:
  also: [split-brain]
  text: >-
    A failure in which two parts of a cluster both act as the active one, and their data diverges. A quorum or fencing
    prevents it.
  see: [Quorum, Fencing]

Stale:
  text: >-
    The state of a finished step whose text, values, or earlier steps have changed since. Run it again, or accept
    it as it is.
  see: [Drifted]

State directory:
  also: [State folder]
  text: >-
    The directory with everything about you and your cluster: the plan, keys, mirror, and journal. It's `.kfs` in
    the checkout by default, and steps know it as `$KFS_STATE`.
  see: [Checkout, Plan, Journal]

StatefulSet:
  also: [StatefulSets]
  text: >-
    An object that runs pods with stable identities. Each has a number and its own PersistentVolumeClaim, which it
    keeps when it's rescheduled.
  see: [Deployment, PersistentVolumeClaim]

Static lease:
  also: [static leases, DHCP reservation]
  text: >-
    An entry in the router that always gives the same address to a certain network interface, identified by its MAC
    address.
  see: [DHCP]

Static pod:
  also: [static pods]
  text: >-
    A pod that the kubelet runs from a file on its node, without the API server. kubeadm runs the control plane this
    way, and this book uses systemd units instead.
  see: [kubeadm, Kubelet]

Step:
  also: [steps]
  text: >-
    A shell script on a page, with a name, a place where it runs, and a check that proves its result.
  see: [Check, One-time step, Read-only step, Requirement]

StorageClass:
  also: [StorageClasses]
  text: >-
    An object that describes a kind of storage: which provisioner creates it, with which settings, and what
    happens to a volume when its claim is deleted.
  see: [Provisioner, PersistentVolumeClaim]

Supervisor:
  text: >-
    A small program that runs a step on its machine. It survives a lost connection, keeps the output and the
    result until the runner collects them, and enforces the time limit.
  see: [Runner]

Taint:
  also: [taints]
  text: >-
    A mark on a node that repels or evicts pods that don't tolerate it. Kubernetes taints a node that has become
    unreachable.
  see: [Toleration, Node]

Term:
  text: >-
    In etcd, the time from one election of a leader to the next. Terms are numbered, so members recognize a
    replaced leader by its old number.
  see: [etcd, Member, Quorum]

Time series:
  text: >-
    The values of one metric with one set of labels over time. A collector adds a value each time it scrapes the
    metric, which means reading it over HTTP.
  see: [PromQL, VictoriaMetrics]

TLS:
  text: >-
    The protocol that encrypts a connection and verifies both ends with certificates.
  see: [Mutual TLS]

Toleration:
  also: [tolerations]
  text: >-
    A setting that lets a pod run on a node in spite of a taint, indefinitely or for a number of seconds.
  see: [Taint, Pod]

Transcript:
  text: >-
    The complete output of a step, byte for byte, with the time of each part.
  see: [Journal]

Unit:
  also: [units]
  text: >-
    A file that tells systemd what to start, as which user, in which order, and what to do when it ends.

User-mode Linux:
  also: [UML]
  text: >-
    A Linux kernel that runs as an ordinary program. The lab's machines use it, with files as their disks.
  see: [Machine]

Version skew:
  text: >-
    The difference in version between a cluster's components. Kubernetes limits it: a kubelet may be up to three minor
    versions older than the API server, but never newer.
  see: [API server, Kubelet]

VictoriaLogs:
  text: >-
    A database for logs. It stores each line with fields that say where it came from, and searches them with the
    language LogsQL.
  see: [VictoriaMetrics]

VictoriaMetrics:
  text: >-
    A time series database that stores metrics in Prometheus's format, and answers queries in PromQL.
  see: [PromQL, VictoriaLogs]

Virtual IP:
  also: [VIP, virtual IPs, virtual IP address]
  text: >-
    An IP address that belongs to a service rather than to a machine, and moves to another machine when its holder
    fails.
  see: [keepalived, VRRP, Failover]

VRRP:
  text: >-
    The Virtual Router Redundancy Protocol, by which machines elect the one that holds a virtual IP.
  see: [keepalived, Virtual IP]

Workstation:
  text: >-
    Your own computer. It stores the book, the runner, the plan, the mirror, and all secrets. It isn't part of the
    cluster, which keeps running when you switch the workstation off.
  see: [Machine, Runner]
