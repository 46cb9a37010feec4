# The suites that an edition must pass. `kfs test --release` runs them, and the page Times and sizes shows them.
- suite: bare
  title: A bare Debian
  tests: An ordinary user follows the README in a minimal Debian 13, and runs a step.
- suite: api
  title: Access rules and restores, without machines
  tests: With a real API server, a second person stays in one namespace, Flux can't change the book's objects, routes are admitted only where they belong, and PVCs and namespaces are restored. lego gets a certificate from Pebble.
- suite: one-machine
  title: One machine
  tests: A machine with a single disk survives a reboot, a power cut, and components that are broken on purpose. It passes the book's selection of conformance tests.
- suite: by-hand
  title: Running the steps by hand
  tests: The steps for one machine work without the runner.
- suite: models
  title: Hardware
  tests: An emulated office PC, an old server, and a Proxmox guest go from their reports to a healthy etcd. The watchdog restarts the PC.
  untried: a laptop's lid
- suite: exercises
  title: Exercises
  tests: Each exercise shows its symptom before and after a power cut, and its solution leaves the cluster healthy.
  untried: several machines
- suite: three
  title: Three machines
  tests: Each machine fails in six ways, from a power cut to a wrong clock. Nothing is lost when the switch restarts, a port is blocked, the router dies, or all machines lose power.
- suite: joining
  title: Joining
  tests: Two machines join when they are switched on, one of them with a single disk. The API stays available through a power cut. Two more join while the workstation and the first machine are off.
- suite: databases
  title: Block volumes, and removing a machine
  tests: PostgreSQL and SQLite keep every commit through a power cut, a pulled cable, a freeze, a stopped kubelet, and a restart of the switch. Then they move to a fourth machine, which dies and is removed.
- suite: applications
  title: Applications
  tests: On one machine, data stored in Miniflux survives a power cut, and is restored from the backup. Traefik passes the Gateway API's conformance tests for HTTP.
  untried: phones, and five of those tests, which need an address for each Gateway
- suite: home-cluster
  title: GitOps, with a database and a public certificate
  tests: On one machine, a push deploys Miniflux with a database of CloudNativePG. Chromium opens it with a certificate from Pebble, and shows its graph and logs. An upgrade and a renewal lose no commit. A restore leaves Flux suspended.
  untried: a Git forge, and a published chart
- suite: restored
  title: Restoring
  tests: A cluster is restored from its backup in a rehearsal, and then on three blank machines from an empty workstation. etcd is restored after two of three members have lost their data.
  untried: new keys on three machines
- suite: rolling
  title: Upgrades
  tests: Three machines upgrade from Kubernetes 1.36 to 1.37, roll back, and get a new operating system. The one with a single disk falls back to its old root file system after three kinds of failure. A dead disk is replaced, and the cluster shuts down and comes back.
  untried: a new major version of Debian or Ceph, and a UPS
- suite: bad-days
  title: Damaged backups, and a theft
  tests: A volume is restored from a full and from a damaged repository. After the login key is replaced, and after a restore with new keys, no old key opens anything.
- suite: aged
  title: Three years later
  tests: Renewed certificates reach every service. A cluster that nobody touches for three years serves its sites, and takes a backup.
- suite: editions
  title: Earlier editions
  tests: A cluster of the previous release on one machine, and one of the second edition on three, are upgraded, and keep their data.
