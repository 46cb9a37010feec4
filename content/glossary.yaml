# The words of this book, as this book uses them. The glossary page is made of this file, and so are the definitions
# that <Term> shows in the text. `also`: other spellings the text may use. `see`: related words, by their names here.

Admission:
  text: >-
    The API server's third question about a request: is the object that the client sends acceptable? Admission can
    reject an object or change it.
  see: [API server, RBAC]

API server:
  also: [kube-apiserver, Kubernetes API]
  text: >-
    The only program in Kubernetes that reads and writes etcd. All other programs, and you, send their requests to
    it, and it decides who may do what.
  see: [etcd, Control plane]

Blocklist:
  text: >-
    Ceph's list of clients whose requests all disks reject. A client that has lost a lock or a session is put there,
    so that its late writes can't damage anything.
  see: [Fencing, OSD]

BlueStore:
  text: >-
    The format in which an OSD writes objects directly to its disk, without a file system.
  see: [OSD, Object]

Bootstrap token:
  text: >-
    A short secret with which a new machine requests its first certificate. It allows nothing else, and it
    expires.
  see: [Certificate]

Builder:
  text: >-
    A small Debian system in a directory, in which all programs, kernels, and the machines' image are built. It's
    made from signed packages and is the same on every workstation.
  see: [Workstation, Mirror]

Ceph:
  text: >-
    A storage system that combines the disks of many machines. With more than one disk, it keeps several copies of
    your data.
  see: [Machine, Role]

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
  also: [CA, certificate authorities]
  text: >-
    A key that signs certificates, with a certificate of its own that other programs trust. This book has a root CA
    and four others below it, one for each group of programs.
  see: [Certificate, Root of trust]

Certificate signing request:
  also: [certificate signing requests]
  text: >-
    A public key and the name that its owner wants in the certificate, signed with the private key. In Kubernetes,
    it's also the object with which a program requests a certificate.
  see: [Certificate, Kubelet]

Chart:
  also: [charts]
  text: >-
    A package for Helm: templates of Kubernetes objects, with settings that you can change.

Check:
  also: [checks]
  text: >-
    The part of a step that tests its result. A check only reads. It fails before the step and passes after it.
  see: [Step]

Checkout:
  text: >-
    The directory on your workstation into which you cloned or unpacked this project. Steps know it as `$KFS_BOOK`.
  see: [State directory, Workstation]

CNI:
  text: >-
    The container network interface: how a container runtime calls the small programs that give a pod its network
    card and its address. The programs end when they have done that.
  see: [Pod]

ConfigMap:
  also: [ConfigMaps]
  text: >-
    An object with settings: named texts that pods can mount as files.
  see: [Secret]

Conformance tests:
  also: [conformance]
  text: >-
    The tests that a cluster must pass before it may call itself Kubernetes. They're a part of Kubernetes' own tests,
    and each tests one promise of the API.
  see: [API server]

Container image:
  also: [container images]
  text: >-
    The files that a container starts with, and the command to run, as layers named by their digests. It has
    nothing to do with the operating system's image.
  see: [Registry, OCI layout, Image]

containerd:
  text: >-
    The program that downloads images, stores their layers, and starts and watches containers, usually for the
    kubelet.
  see: [Container image, Kubelet, runc, Registry]

Control group:
  also: [control groups, cgroup, cgroups]
  text: >-
    A group of processes whose memory, processor time, and number the kernel counts and limits together. systemd
    creates one for each service, and each container has one.
  see: [Unit, Kernel namespace]

Control plane:
  text: >-
    The API server, the controller manager, and the scheduler. They decide what runs where, and the nodes run it.
  see: [API server, Node]

CRUSH:
  text: >-
    The function with which Ceph computes the disks that store an object, from a map of all disks. So Ceph needs
    no list of locations.
  see: [Placement group, OSD]

CSI:
  text: >-
    The container storage interface, through which Kubernetes requests volumes from a storage system. Each storage
    system has its own driver, which runs on every node.
  see: [Ceph, Pod]

DaemonSet:
  text: >-
    An object that runs one pod on each node, including nodes that join later.
  see: [Node, Pod]

Deployment:
  also: [Deployments]
  text: >-
    An object that runs a number of identical pods and replaces them when there is a new version.
  see: [Pod, StatefulSet, DaemonSet]

DHCP:
  text: >-
    The protocol with which a computer gets its address from the network.
  see: [Static lease]

Digest:
  also: [digests]
  text: >-
    A short number computed from a file. No one can create another file with the same digest, so two files with
    the same digest are identical. This book uses SHA-256.

dnsmasq:
  text: >-
    A small server that assigns addresses by DHCP, answers questions for names, and tells machines how to start from the
    network.

Drain:
  text: >-
    To move all pods off a node, and let no new ones start there, before you restart it.
  see: [Eviction, Node]

Drifted:
  text: >-
    The state of a finished step whose check no longer passes, because something has changed its result.
  see: [Stale, Check]

Encryption at rest:
  text: >-
    The API server encrypts secrets before it sends them to etcd, so that no one can read them in etcd's files or
    backups.
  see: [etcd]

ESP:
  also: [EFI system partition]
  text: >-
    The EFI system partition, from which a computer's firmware reads the boot loader. It has a simple old file
    system, FAT. Ours also contains the kernel and the initial RAM disk.
  see: [Image]

etcd:
  text: >-
    The database in which Kubernetes stores its whole state: keys with values, in an order that all members agree
    on.
  see: [Member, Quorum, Revision]

Eviction:
  text: >-
    The removal of a pod from its node, because the machine is short of resources or needs maintenance. An eviction
    for maintenance can be refused if too few other pods would remain.
  see: [Kubelet, Pod]

Extended attribute:
  also: [extended attributes]
  text: >-
    A named value that a file system stores with a file or directory. CephFS uses some of them as settings, such
    as `ceph.quota.max_bytes`.

Fencing:
  text: >-
    Making sure that a silent machine can no longer write, before another one takes over its data.
  see: [Blocklist]

fsync:
  text: >-
    The system call that writes a file to disk and waits until the disk has confirmed it. Only data that was written
    in this way is safe from a power failure.

Gateway:
  text: >-
    An object that describes a front door: its ports, its certificate, and the namespaces whose routes it accepts.
  see: [Ingress, Service]

Host key:
  also: [host keys]
  text: >-
    The key with which a machine proves its identity over ssh. The book creates each machine's key beforehand and
    never accepts an unknown one.

Identity:
  text: >-
    The number in `/etc/machine-id` that distinguishes one installation of a machine from the next. Your progress
    belongs to it, not to the machine's name.

Ignition:
  text: >-
    A program that sets up a machine at its first boot, before anything else starts. It creates disks, users,
    files, and units from a description, so you don't have to edit anything by hand.
  see: [Image]

Image:
  text: >-
    In this book, the contents of a system disk as a file, the same for every machine. Ignition adds what is
    different. Containers start from container images.
  see: [Ignition, Container image]

Ingress:
  text: >-
    The older kind of route, which tells a front door the Service behind a name.
  see: [Gateway, Service]

Initial RAM disk:
  also: [initial RAM disk, initrd]
  text: >-
    The small system that the kernel starts first, from memory. It contains the drivers for the disk and, in this
    book, also Ignition and the installer.
  see: [Ignition, ESP]

Intermediate:
  also: [intermediate CA, intermediates]
  text: >-
    A certificate authority whose certificate was signed by another one. It signs the everyday certificates, so
    that the root's key can stay offline.
  see: [Certificate authority]

Job:
  also: [Jobs]
  text: >-
    An object that runs pods until their work has succeeded as often as it must, and gives up after a number of
    failures.
  see: [Pod, Deployment]

Journal:
  text: >-
    The runner's record of every step: where and when it ran, its text, its output, and its result. Entries are
    only added, never changed.
  see: [Transcript, Runner]

keepalived:
  text: >-
    A program that gives an address to one of several machines and moves it when that machine fails.
  see: [VRRP]

Kernel namespace:
  also: [network namespace, network namespaces, kernel namespaces]
  text: >-
    A kernel feature that gives a process its own network, process list, mounts, or users. A container is a
    process with several of them.
  see: [Control group, runc]

Keyring:
  also: [keyrings]
  text: >-
    A small file with the name and secret key of a Ceph user. Whoever has the file can act as that user.
  see: [cephx]

kubeconfig:
  text: >-
    The file that tells a client of the API server the server's address, the CA to trust, and the client's own
    identity.
  see: [API server, Certificate]

Kubelet:
  also: [kubelets]
  text: >-
    The program on each node that starts the node's pods, watches them, and reports to the API server.
  see: [Node, Pod]

Lab:
  text: >-
    Machines made of software, with their own network and router, on your workstation. With them, you can follow
    the book without any hardware.
  see: [User-mode Linux, Machine]

Learner:
  also: [learners]
  text: >-
    A member of etcd that receives all data but has no vote. A new member begins this way, so that it can't delay the
    others while it copies the database.
  see: [Member, Quorum]

Lease:
  text: >-
    In DHCP, the right to use an address for some time. In Kubernetes, a small record that a program renews every
    few seconds to show that it works. In etcd, a time limit after which keys are deleted.
  see: [Static lease]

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
    The part of Ceph that collects statistics and does housekeeping. You can read and write data without it.
  see: [Ceph, Monitor]

Member:
  also: [members]
  text: >-
    One of the etcd processes that keep the same data.
  see: [etcd, Quorum]

Metadata server:
  also: [metadata servers, MDS]
  text: >-
    The part of Ceph that provides a file system. It manages directories, names, owners, and locks.
  see: [CephFS]

Mirror:
  text: >-
    The directory with the software for the machines and a digest for every file. The workstation serves it on the
    local network.
  see: [Digest, Workstation]

Monitor:
  also: [monitors]
  text: >-
    The part of Ceph that keeps the map of disks and all keys. Several monitors agree by quorum.
  see: [Ceph, Quorum]

msgr1:
  also: [msgr2]
  text: >-
    The first version of Ceph's network protocol, which can't encrypt. This book uses only the second, msgr2.
  see: [Ceph]

Mutual TLS:
  also: [mTLS]
  text: >-
    TLS in which both sides show a certificate, so that the server can also verify the client.
  see: [TLS, Certificate]

Namespace:
  also: [namespaces]
  text: >-
    A named part of the cluster that contains pods and most other objects. Names must be unique only within a
    namespace, and rights and limits can apply to a single one. Kernel namespaces are something else.
  see: [API server, RBAC]

Network policy:
  also: [network policies, NetworkPolicy]
  text: >-
    A rule that says which connections certain pods may have. If a pod has policies, everything that they don't
    allow is forbidden. Kubernetes stores them, and another program enforces them.
  see: [Pod]

Node:
  also: [nodes]
  text: >-
    A machine on which Kubernetes runs pods, and the object that represents it in the API.
  see: [Pod, Control plane]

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

OSD:
  also: [OSDs]
  text: >-
    The part of Ceph that stores objects on a disk. Each disk has its own process.
  see: [Object, BlueStore, Ceph]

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

Pool:
  also: [pools]
  text: >-
    A group of objects in Ceph with the same rules: the number of copies, the kind of disk, and the users.
  see: [Object, Placement group]

Preset:
  also: [presets]
  text: >-
    A list of the units that start automatically. systemd applies it at a machine's first boot.
  see: [Unit]

Private key:
  text: >-
    The secret half of a key pair, which only its owner should have. Whoever has it can sign as the owner and read what
    was encrypted for the owner.
  see: [Certificate]

Provisioner:
  also: [provisioners]
  text: >-
    A program that creates the volumes that claims request. Kubernetes doesn't include one.
  see: [StorageClass, PersistentVolumeClaim]

Quorum:
  also: [majority]
  text: >-
    More than half of the members. A write counts when a quorum has stored it. Three members can lose one, and
    five can lose two. An even number can lose no more than the odd number below it.
  see: [Member]

Quota:
  also: [quotas]
  text: >-
    A limit on how much a directory, a namespace, or a database may contain.

RBAC:
  also: [role-based access control]
  text: >-
    Role-based access control: a role lists allowed actions, and a binding gives it to users. Everything else is
    forbidden.
  see: [API server, Namespace]

RBD:
  also: [block device, block devices]
  text: >-
    A disk that consists of Ceph objects. To use it, a machine maps it as a device.
  see: [Object, Pool]

Read-only step:
  also: [read-only steps, Look]
  text: >-
    A step that shows something and leaves nothing changed. One that is marked as a drill causes a fault for a while.
  see: [Step]

Registry:
  text: >-
    A server that stores container images and provides them by name or digest.
  see: [Container image, Digest]

Repository:
  text: >-
    The directory in which restic keeps all backups. It's encrypted, and stores equal data only once.

Requirement:
  also: [gate]
  text: >-
    A step that only tests something. If the test fails, the steps after it can't run.
  see: [Step]

Revision:
  text: >-
    etcd's counter, which increases with every write. So revision 4711 means the same state to all clients.
  see: [etcd]

Role:
  also: [roles]
  text: >-
    What a machine does: etcd, control, storage, or node. A machine can have several roles, and the first machine
    has all of them.
  see: [Plan]

Root of trust:
  also: [roots of trust]
  text: >-
    A certificate that a program trusts because you gave it to the program yourself. The program trusts other
    certificates only because this one confirms them.
  see: [Certificate authority]

Runner:
  text: >-
    The program that serves this book on your workstation, runs its steps on the right machines, and keeps the
    journal.
  see: [Journal, Step]

runc:
  text: >-
    The program that creates a single container: it sets up the namespaces, the control group, and the root
    directory, starts the command, and ends.
  see: [containerd, Kernel namespace, Control group]

Secret:
  also: [Secrets]
  text: >-
    An object like a ConfigMap, but for confidential data. It has its own access rights, and the API server encrypts
    it before storing it.
  see: [ConfigMap, Encryption at rest]

Service:
  text: >-
    A name and an address in the cluster that stay the same while the pods behind them change.
  see: [Pod]

Service account:
  also: [service accounts, ServiceAccount]
  text: >-
    A user for programs in the cluster. It belongs to a namespace. Each pod runs as one, and can get a token to
    prove it.
  see: [Pod, RBAC]

Snapshot:
  also: [snapshots]
  text: >-
    A copy of the state at one moment. For etcd, it's a file. For a CephFS directory, it's a directory in `.snap`.
  see: [etcd, Ceph]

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
    An object that runs a number of pods that aren't identical. Each has a number and its own storage, which waits
    for it.
  see: [Deployment, PersistentVolumeClaim]

Static lease:
  also: [static leases]
  text: >-
    An entry in the router that always gives the same address to a certain network card, identified by its MAC
    address.
  see: [DHCP]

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
    A mark on a node that keeps pods away, or makes them leave. Kubernetes gives one to a node that has fallen silent.
  see: [Toleration, Node]

Term:
  text: >-
    In etcd, the time from one election of a leader to the next. Terms are numbered, so members recognize a
    replaced leader by its old number.
  see: [etcd, Member, Quorum]

TLS:
  text: >-
    The protocol that encrypts a connection and verifies both ends with certificates.
  see: [Mutual TLS]

Toleration:
  also: [tolerations]
  text: >-
    A setting that lets a pod run on a node in spite of a taint, for good or for some seconds.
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

VRRP:
  text: >-
    The protocol by which machines agree on which of them has a shared address.
  see: [keepalived]

Workstation:
  text: >-
    Your own computer. It stores the book, the runner, the plan, the mirror, and all secrets. It isn't part of the
    cluster, which keeps running when you switch the workstation off.
  see: [Machine, Runner]
