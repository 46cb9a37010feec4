# The book's outline: parts and chapters in reading order. A page's file is content/docs/PART/SLUG.mdx.
# A chapter whose file doesn't exist is shown in the outline as not written yet, and nowhere else.
# `ends` says what holds when the chapter is done; the outline page shows it.
# `under` lists a page below another heading in the sidebar and the outline. Its place in the reading order stays.
title: Kubernetes From Scratch
# The site has the pages Cluster, Machine, Plan, and Certificates.
cluster: true
# Where the book is published, for the clone command and the edit links. Without it, the site offers an archive.
# repository: https://HOST/OWNER/NAME
# The address of the published site. Most services show the picture of a shared link only if it's set.
# site: https://HOST/PATH
# Where `kfs build --with-software` has published the built software. Without it, a clone asks its origin's release.
# releases: https://HOST/PATH/releases
# The steps that commands run: `kfs install` for a new machine's config, and `kfs plan remove`.
# After the step `examples`, the runner skips all steps that are marked `example`.
# After `rebuild`, it skips those, too, and the page of `seal` unless `rekey` has run.
# Once the reader has passed `volumes`, a join to three control machines runs the chapter of `reserves` up to that step.
hooks:
  config: os-config
  remove: scale-gone
  examples: proof-examples-remove
  rebuild: restore-blank
  seal: trust-backup
  rekey: theft-forget
  volumes: storage-provisioner
  reserves: scale-blocklist
# The steps that a command runs, in this order. One that isn't marked `asked` runs again wherever it has run before.
# Upgrades and the restore of everything have their stages in cluster/operate/.
procedures:
  restore-etcd:
    [restore-etcd-needed, restore-api-stop, restore-etcd-stop, restore-etcd-choose, restore-etcd-members,
     restore-etcd-start, restore-people, restore-flux, restore-trash, restore-api-start, restore-nodes,
     node-planned, restore-kubelets, restore-ready, node-routes-access, backup-rights, alerts-rights]
  replace-login-key:
    [theft-login-create, theft-login-add, theft-login-switch, theft-login-only, os-reader-key, os-config, backup-keys]
  renew:
    [renew-issue, etcd-keys, base-services-ca, base-registry-keys, control-keys, node-keys, renew-kubelets,
     apps-certificate, apps-certificate-status, node-metrics, metrics-keys, renew-in-use, backup-keys]
  replace-disk: [disk-forget, ceph-osd-former, ceph-osd, ceph-osd-key, disk-copies]
  shutdown: [shutdown-all]
# The ways through the book. With `has`, a route leaves out all drills, and the lessons of pages that aren't in `lessons`.
# It has a chapter's later page only if one machine needs a step there, or if `has` or `lessons` names the page.
# Unless it ends at `to`, it also has the required steps of the other chapters that the plan switches on.
# Its time is the sum of its pages' times, or `allow`. The lab runs a route with `lab` by itself, without read-only steps.
routes:
  - name: core
    title: The core course
    about: Build a cluster by hand, from a bare machine to your first Deployment. Then trace it, break it, and repair it.
    has: [one-machine]
    without: [one-machine/software, one-machine/ceph]
    to: one-machine/node
    lessons:
      [one-machine/prerequisites, one-machine/plan, one-machine/roots-of-trust, one-machine/trust-certificates,
       one-machine/operating-system, one-machine/os-config, one-machine/etcd, one-machine/etcd-data,
       one-machine/base-containers, one-machine/base-registry, one-machine/control-plane, one-machine/control-access, one-machine/control-managers,
       one-machine/node, one-machine/node-joining, one-machine/node-pod-network, one-machine/node-kubelet,
       one-machine/node-services, one-machine/node-proof, one-machine/node-policies, one-machine/node-exercises]
    ending: &trace
      { title: Trace your cluster, page: overview/how-kubernetes-works, anchor: trace-your-own-cluster, command: kfs trace }
  - name: see-it-work
    title: See it work
    about: The lab builds a cluster on this computer, and you trace a `kubectl apply` through it. It ends before the network policies. The first time, building the software adds up to 40 minutes.
    has: [one-machine]
    without: [one-machine/software, one-machine/ceph]
    to: node-by-name
    ending: *trace
    lab: true
    allow: 20m
  - name: home-server
    title: A home server
    about: One machine with a real application, nightly backups, alerts, certificate renewal, upgrades, and disaster recovery.
    has:
      [before, one-machine, one-machine/hardware, living-with-it/backups, living-with-it/restoring, living-with-it/alerts,
       living-with-it/applications, living-with-it/applications-own, living-with-it/restoring-etcd, living-with-it/restoring-everything,
       living-with-it/renewal, living-with-it/shutdown, living-with-it/upgrades, living-with-it/the-year]
    without: [one-machine/proof-conformance, many-machines/scale-out-gone, many-machines/zero-touch-away, living-with-it/applications-conformance]
    needs: [backup, alerts]
    lessons: [one-machine/proof-debugging, living-with-it/applications-news]
  - name: everything
    title: Everything
    about: Every lesson and every drill, high availability on three machines, and installation over PXE.
# `kfs upgrade` runs a new `step` if a later one of its chapter is done. It runs these, too, once their needs are proven:
# new events, and new steps at the end of a chapter.
added: []
parts:
  - slug: overview
    title: Overview
    numbered: false
    chapters:
      - slug: how-kubernetes-works
        title: How Kubernetes works
        ends: You have seen what each component does, and why none of them needs an order.
  - slug: before
    title: Before you start
    chapters:
      - slug: rules
        title: Rules of engagement
        ends: You know who this book is for, and which rules it follows.
      - slug: how-to-read
        title: How to read and run this book
        ends: You have run your first step and seen how the book proves it.
        pages:
          - slug: states
            title: Step states
            ends: You know what each state means, and what to do when a step fails.
          - slug: by-hand
            title: Running the steps by hand
            ends: Your terminals are ready to follow the book without the runner.
  - slug: one-machine
    title: "Course: one machine"
    chapters:
      - slug: prerequisites
        title: Prerequisites
        ends: Your workstation is ready, your plan is valid, and the mirror holds the cluster's binaries.
        pages:
          - slug: hardware
            title: The hardware report
            ends: You know your machine's network interfaces, disks, and hardware problems.
          - slug: plan
            title: The plan
            ends: The plan is valid.
          - slug: hardware-depth
            title: Hardware and the plan in depth
            ends: You know which machines and disks work, and how to describe them.
          - slug: software
            title: Building the software
            ends: The cluster's binaries have the expected digests.
      - slug: roots-of-trust
        title: Certificate authorities
        ends: You have created and backed up all keys and certificates of your cluster.
        pages:
          - slug: trust-certificates
            title: TLS certificates
            ends: Every component has a certificate, and one from the wrong CA is rejected.
          - slug: trust-keys
            title: Other keys and tokens
            ends: Each machine's keys are ready in one directory.
          - slug: trust-backup
            title: Back up the keys
            ends: Your keys are backed up, and the root key is offline.
          - slug: trust-depth
            title: The PKI in depth
            ends: You know the limits of your certificates, and how to renew or replace them.
      - slug: operating-system
        title: The operating system
        ends: Your first machine is reachable over ssh, with the host key that you created.
        pages:
          - slug: os-config
            title: Install the machine
            ends: The machine is installed, and presents the host key that you pinned.
          - slug: os-depth
            title: The operating system in depth
            ends: You know what the image contains, and how the installer protects your disks.
          - slug: os-network
            title: Install over the network
            ends: You know how to install machines without a USB stick.
      - slug: etcd
        title: Bootstrap etcd
        ends: etcd is healthy and rejects clients without the right certificate.
        pages:
          - slug: etcd-data
            title: Using etcdctl
            ends: You have written a key, and saved a snapshot.
          - slug: etcd-depth
            title: Quorum, tuning, and durability
            ends: Your data survives a restore and a power failure.
          - slug: etcd-exercises
            title: "Exercises: etcd"
            ends: You have diagnosed and fixed two failures.
      - slug: base-services
        title: Base services
        ends: Time, name resolution, the container runtime, the registry, logs, and snapshots all work.
        pages:
          - slug: base-containers
            title: runc and containerd
            ends: containerd runs a container.
          - slug: base-registry
            title: The image registry
            ends: containerd pulls images from your registry.
          - slug: base-snapshots
            title: Scheduled etcd snapshots
            ends: kfs-status reports that all services are healthy.
          - slug: base-depth
            title: Base services in depth
            ends: You have tested the firewall, the log, the registry, and the snapshots.
          - slug: base-exercises
            title: "Exercises: base services"
            ends: You have diagnosed and fixed two failures.
      - slug: ceph
        title: Ceph
        ends: A block device and a shared file system keep your data.
        pages:
          - slug: ceph-monitor
            title: Ceph monitor and manager
            ends: The manager is active and its modules work.
          - slug: ceph-disks
            title: OSDs and pools
            ends: The first pool is active and clean.
          - slug: ceph-block-device
            title: RBD and CephFS
            ends: Both kinds of storage are mounted, and Ceph is healthy.
          - slug: ceph-depth
            title: Ceph in depth
            ends: Your data survives a power failure.
          - slug: ceph-exercises
            title: "Exercises: Ceph"
            ends: You have diagnosed and fixed two failures.
      - slug: control-plane
        title: Control plane
        ends: The API server runs, with an audit log and encryption at rest.
        pages:
          - slug: control-access
            title: kubectl and RBAC
            ends: kubectl works, and you are the cluster's administrator.
          - slug: control-managers
            title: Controllers and the scheduler
            ends: The controllers have turned a Deployment into pods, which wait for a node.
          - slug: control-depth
            title: The control plane in depth
            ends: You have tested each stage of a request, and know each option.
          - slug: control-exercises
            title: "Exercises: the control plane"
            ends: You have diagnosed and fixed two failures.
      - slug: node
        title: Node
        ends: A pod reaches another through a Service's DNS name.
        pages:
          - slug: node-joining
            title: Node TLS bootstrapping
            ends: New nodes get their certificates automatically.
          - slug: node-pod-network
            title: The pod network and CNI
            ends: The CNI plugins, firewall rules, and routes for pods are in place.
          - slug: node-kubelet
            title: The kubelet
            ends: The node is ready.
          - slug: node-services
            title: Services and cluster DNS
            ends: Services have ClusterIPs, and cluster DNS resolves their names.
          - slug: node-proof
            title: Your first Deployment
            ends: A Deployment with two replicas responds by name, and replaces a deleted pod.
          - slug: node-policies
            title: Network policies and metrics
            ends: NetworkPolicies are enforced, and metrics arrive from the node.
          - slug: node-network-depth
            title: The network in depth
            ends: You know the limits of NodePorts and network policies.
          - slug: node-depth
            title: The node in depth
            ends: Your Deployment responds again after an eviction and a reboot.
          - slug: node-exercises
            title: "Exercises: the node"
            ends: You have found and fixed three problems on a node.
      - slug: storage
        title: Persistent storage
        ends: A pod's data outlives the pod.
        pages:
          - slug: storage-database
            title: A database on a volume
            ends: The registry keeps its images on Ceph.
          - slug: storage-rights
            title: Protect the registry's files
            ends: A node's Ceph key can’t modify an image.
          - slug: storage-one-writer
            title: Enforce ReadWriteOnce
            ends: Only one node at a time can use a ReadWriteOnce volume.
          - slug: storage-driver
            title: A CSI driver for RBD
            ends: Every node can lock and mount a block device.
          - slug: storage-block-class
            title: The block StorageClass
            ends: New PersistentVolumeClaims get block devices.
          - slug: storage-trash
            title: A trash for volumes
            ends: A deleted volume or namespace stays for seven days.
          - slug: storage-volumes
            title: Resize, snapshot, and clone
            ends: You have expanded a volume, and restored a file from a snapshot.
          - slug: storage-move
            title: Migrate a PVC
            ends: The database has moved to a block device with its data.
          - slug: storage-depth
            title: Volumes in depth
            ends: You have tested a shared volume's quota, snapshot, and reclaim policy.
          - slug: storage-driver-depth
            title: The CSI driver in depth
            ends: You know how locks and fencing prevent two writers.
          - slug: storage-exercises
            title: "Exercises: storage"
            ends: You have found and fixed a storage problem.
      - slug: proof
        title: Test the cluster
        ends: The whole cluster passes its tests, even after a power failure.
        pages:
          - slug: proof-debugging
            title: Why doesn't my pod run?
            ends: You can find out why a pod fails, and roll back a Deployment.
          - slug: proof-conformance
            title: Conformance tests
            under: Drills
            ends: The cluster passes conformance tests.
          - slug: proof-recovery
            title: Recovery from failures
            under: Drills
            ends: Everything recovers after a power failure.
          - slug: proof-first-week
            title: Running everyday workloads
            ends: You can mount a NAS, and know how to allow what the cluster rejects.
          - slug: proof-depth
            title: Measure and test your limits
            ends: You know how fast a pod starts, and how much memory the cluster needs.
          - slug: proof-examples
            title: Remove the examples
            ends: You know how to remove everything that only served the lessons.
  - slug: many-machines
    title: "Guides: many machines"
    chapters:
      - slug: scale-out
        title: Scale out
        ends: Three nodes are ready and share the work.
        pages:
          - slug: scale-out-address
            title: A virtual IP for the API
            ends: The API server's virtual IP fails over to another machine.
          - slug: scale-out-copies
            title: Ceph replication
            ends: Ceph has three replicas of your data.
          - slug: scale-out-files
            title: Failover timeouts
            ends: You know how long each component waits for a failed machine, and why.
          - slug: scale-out-pods
            title: Pod spreading and eviction
            ends: Pods that are safe to move leave a failed node quickly.
          - slug: scale-out-volumes
            title: Volume failover and fencing
            ends: A pod has moved to another node with its block device.
          - slug: scale-out-ledger
            title: Measure downtime
            under: Drills
            ends: A load generator on each machine records pauses and lost writes.
          - slug: scale-out-drills
            title: High availability drills
            under: Drills
            ends: Each machine has failed once, and no data was lost.
          - slug: scale-out-household
            title: Network and power outages
            under: Drills
            ends: No data was lost in a switch restart or a full power outage.
          - slug: scale-out-fourth
            title: Add or replace a machine
            ends: A fourth machine runs pods and stores data.
      - slug: scale-out-gone
        title: Remove a machine
        ends: The cluster no longer waits for a machine that is gone.
      - slug: zero-touch
        title: Zero-touch PXE installation
        ends: A new machine installs itself and joins the cluster when you switch it on.
        pages:
          - slug: zero-touch-away
            title: PXE from the cluster
            ends: A machine joins your cluster while your workstation is off.
  - slug: living-with-it
    title: &guides "Guides: living with it"
    chapters:
      - slug: applications
        title: Your applications
        ends: Every device in your home can open a real application by name.
        pages:
          - slug: applications-addresses
            title: Load balancing with MetalLB
            ends: A LoadBalancer Service has an address in your network.
          - slug: applications-door
            title: Ingress and the Gateway API
            ends: The ingress controller responds with a certificate that you can verify.
          - slug: applications-names
            title: DNS and TLS for your devices
            ends: Your devices resolve your sites' names, and trust your CA for one domain.
          - slug: applications-own
            title: Deploy your own application
            ends: One command has given your own image a site, a volume, and a database.
          - slug: applications-news
            title: Miniflux and PostgreSQL
            ends: You have logged in to Miniflux.
          - slug: applications-drills
            title: Rolling updates under load
            under: Drills
            ends: Updates drop no requests, and the application has survived a power failure.
          - slug: applications-charts
            title: Popular charts and other users
            ends: You know what well-known charts need here, and how to share a namespace.
          - slug: applications-conformance
            title: Gateway API conformance
            under: Drills
            ends: Your build of Traefik has passed the Gateway API's tests for HTTP.
      - slug: operators
        title: Operators and CloudNativePG
        ends: An operator runs PostgreSQL, and has promoted a standby without losing a commit.
      - slug: backups
        title: Backups
        ends: Your cluster sends an encrypted off-site backup every night.
        pages:
          - slug: backups-nightly
            title: Nightly backups
            ends: The first backup is on the target, and kfs-status monitors the next ones.
          - slug: backups-faults
            title: When a backup fails
            under: Drills
            ends: Four backups have failed, and the earlier ones are intact.
      - slug: restoring
        title: Restoring files and volumes
        ends: You have restored a file and three PVCs from a backup.
        pages:
          - slug: restoring-application
            title: Restore a deleted namespace
            ends: You have brought a deleted application back, with its last write.
      - slug: restoring-etcd
        title: Restoring etcd
        ends: etcd has lost quorum, and you have restored it with all its data.
      - slug: restoring-everything
        title: Disaster recovery
        ends: You have rebuilt the cluster from last night's backup.
      - slug: alerts
        title: Alerts
        ends: You get an alert when a health check fails, and another when it recovers.
        pages:
          - slug: alerts-drills
            title: Test the alerts
            under: Drills
            ends: Each failure has raised exactly one alert.
      - slug: public-certificates
        title: Let's Encrypt certificates
        ends: Your sites have a second name, with a publicly trusted certificate that renews itself.
      - slug: metrics
        title: Metrics and graphs
        ends: You can see a month of your cluster's history as graphs.
        pages:
          - slug: metrics-logs
            title: Logs and queries
            ends: You have explained a failure from its metrics and logs, after its pod was gone.
      - slug: gitops
        title: GitOps with Flux
        ends: A push to your Git repository deploys your applications.
        pages:
          - slug: gitops-changes
            title: Deploy with git push
            ends: You have deployed a secret, a database, and a chart, and rolled back a commit.
      - slug: renewal
        title: Renewing certificates
        ends: You know what expires when, and how to renew it.
      - slug: parts
        title: Replacing hardware
        ends: You have replaced a failed disk without losing data.
      - slug: theft
        title: Key rotation after a theft
        ends: You know what a thief gains, and how to rotate every key.
      - slug: shutdown
        title: Shutting down
        ends: The whole cluster has shut down gracefully and started again.
      - slug: upgrades
        title: Upgrades and rollback
        ends: Kubernetes and the operating system are upgraded, and you know how to roll back.
        pages:
          - slug: upgrades-os
            title: Upgrade the operating system
            ends: Each machine has booted a new image and kept it.
          - slug: upgrades-drills
            title: Automatic OS rollback
            under: Drills
            ends: A machine has survived three failed upgrades without your help.
      - slug: the-year
        title: Maintenance and next steps
        ends: You know what maintenance your cluster needs, and when.
  - slug: appendices
    title: Reference
    numbered: false
    chapters:
      - { slug: emergency, title: When the cluster is down, under: *guides }
      - { slug: dhcp, title: DHCP and DNS from the cluster, under: *guides }
      - { slug: files-and-ports, title: Files and ports }
      - { slug: times-and-sizes, title: Times and sizes }
      - { slug: messages, title: Common error messages }
      - { slug: glossary, title: Glossary }
      - { slug: kubeadm, title: kubeadm equivalents }
      - { slug: cis, title: The CIS benchmark }
      - { slug: shell, title: Shell idioms }
      - { slug: turns, title: Rolling restarts }
      - { slug: reference, title: Commands and plan fields }
      - { slug: lab, title: The lab }
      - { slug: workstations, title: Other workstations }
      - { slug: earlier-editions, title: Clusters of earlier editions }
      - { slug: publishing, title: Publishing }
      - { slug: runbooks, title: Your own runbook }
      - { slug: authors, title: Reference for authors }
