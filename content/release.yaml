# The suites that an edition must pass. `kfs test --release` runs them, in this order, and the page Times and sizes shows them.
- suite: bare
  title: A bare Debian
  tests: An ordinary user follows the README in a minimal Debian 13, and runs a step.
- suite: api
  title: Access rules and restores, without machines
  tests: With a real API server, a second person stays in one namespace, Flux can't change the book's objects, routes are admitted only where they belong, and PVCs and namespaces are restored. lego gets a certificate from Pebble.
- suite: one-machine
  title: One machine
  tests: A machine with a single disk survives a reboot, a power cut, and components that are broken on purpose. It passes the book's selection of conformance tests.
- suite: aged
  title: Three years later
  tests: Renewed certificates reach every service. A machine that nobody touches for three years serves its ingress controller's site, and takes a backup.
- suite: last-release
  title: The last release, and a deleted namespace
  tests: One machine of the last release, with applications, CloudNativePG, backups, alerts, a public certificate, metrics, and Flux, upgrades and keeps every commit. Chromium opens Miniflux, and a push deploys. Then a deleted namespace comes back from the trash and from a backup, and a database rolls back.
- suite: failover
  title: Joining, and a power cut
  tests: Two machines join a cluster with those chapters over the network. Flux deploys an application of kfs app add, with a volume and a database. The machine with the application, the primary, and the operator loses its power, and no acknowledged write is lost.
  untried: a Git forge
- suite: restored
  title: Upgrading and restoring
  tests: One machine upgrades from Kubernetes 1.36 to 1.37, and boots a new root file system. Its backup is restored in a rehearsal, and then on three blank machines from an empty workstation. etcd is restored after two of three members have lost their data.
  untried: a new major version of Debian or Ceph
- suite: second-edition
  title: An earlier edition on three machines
  tests: Three machines of the second edition upgrade, keep their data, and pass the book's checks for the CIS benchmark.
