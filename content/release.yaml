# The suites that an edition must pass. `kfs test --release` runs them, and the page Times and sizes shows them.
# A pass holds until one of these changes: a step in `chapters`, the suite's `source` with its imports, or the program.
# Files under `uses` count only for the suites that name them, unless the rest of the program imports them.
# The same goes for `pins`, which are folders in software/optional.SHA256SUMS, and for the steps on `pages`.
- suite: bare
  title: A bare Debian
  tests: An ordinary user follows the README in a minimal Debian 13, and runs a step.
  source: e2e/bare/suites.ts
  chapters: [before]
  uses:
    - '{components,pages}/**'
    - astro.config.mjs
    - runner/{server,publish}/**
    - runner/cli/commands/{start/**,start.ts,build.ts,export.ts}
- suite: one-machine
  title: One machine
  tests: A machine with a single disk survives a reboot, a power cut, and parts that are broken on purpose. It passes the conformance tests of the chapter Test the cluster.
  source: e2e/book/lab-book.ts
  chapters: &all [before, one-machine, many-machines, living-with-it, appendices]
  uses: [&cis '{content/cis.yaml,runner/cis/**,runner/cli/commands/cis.ts}']
  pins: [kubernetes-e2e, images/e2e]
- suite: by-hand
  title: Running the steps by hand
  tests: The steps for one machine work without the runner.
  source: e2e/by-hand/suite.ts
  chapters: &one [before, one-machine]
  uses: [content/docs/before/by-hand.mdx]
- suite: models
  title: Hardware
  tests: An emulated office PC, an old server, and a Proxmox guest go from their reports to a healthy etcd. The watchdog restarts the PC.
  untried: a laptop's lid
  source: e2e/book/models.ts
  chapters: *one
- suite: exercises
  title: Exercises
  tests: Each shows its symptom before and after a power cut, and its solution leaves the cluster well.
  untried: several machines
  source: e2e/book/exercises.ts
  chapters: *one
- suite: three
  title: Three machines
  tests: Each fails in six ways, from a power cut to a wrong clock. Nothing is lost when the switch restarts, a port is blocked, the router dies, or all lose power.
  source: e2e/book/three.ts
  chapters: *all
  pages: [many-machines/scale-out-drills, many-machines/scale-out-household]
- suite: joining
  title: Joining
  tests: Two machines join by their power buttons, one of them with a single disk. The API outlives a power cut. Two more join while the workstation and the first machine are off.
  source: e2e/book/joining.ts
  chapters: [before, one-machine, many-machines]
- suite: databases
  title: Block volumes, and taking a machine out
  tests: PostgreSQL and SQLite keep every commit through a power cut, a pulled cable, a freeze, a stopped kubelet, and a restart of the switch. Then they move to a fourth machine, which dies and is removed.
  source: e2e/volumes/suites.ts
  chapters: [before, one-machine, many-machines, appendices]
- suite: applications
  title: Applications
  tests: On one machine, a browser's data in Miniflux outlives a power cut, and comes back from the backup. Traefik passes Gateway API's conformance tests for HTTP.
  untried: phones, and five of those tests, which need an address for each Gateway
  source: e2e/living/applications.ts
  chapters:
    [before, one-machine, living-with-it/applications, living-with-it/backups, living-with-it/restoring,
     living-with-it/renewal]
  uses: [&restore 'runner/{cluster,cli/commands}/restore{.ts,/**}']
- suite: restored
  title: Restoring
  tests: A backup becomes a cluster in a rehearsal, and on three blank machines from an empty workstation. etcd comes back after two of three members have lost their data.
  untried: new keys on three machines
  source: e2e/living/restored.ts
  chapters: *all
  uses: [*restore]
- suite: rolling
  title: Upgrades
  tests: Three machines go from Kubernetes 1.36 to 1.37 and back, and get a new operating system. The one with a single disk returns to its old root after three kinds of failure.
  untried: a new major version of Debian or Ceph, and a UPS
  source: e2e/living/rolling.ts
  chapters: *all
  uses: [&upgrade 'runner/{cluster,cli/commands}/upgrade{.ts,/**}']
  pins: [containerd, etcd, images/etcd, kubernetes]
- suite: third-edition
  title: The third edition
  tests: One machine comes along with its data.
  source: e2e/upgraded/suite.ts
  chapters: &upgraded [before, one-machine, many-machines, living-with-it/upgrades, living-with-it/renewal]
  uses: [*upgrade]
- suite: second-edition
  title: The second edition
  tests: Three machines come along with their data.
  source: e2e/upgraded/suite.ts
  chapters: *upgraded
  uses: [*upgrade, *cis]
- suite: first-edition
  title: The first edition
  tests: One machine comes along with its data.
  source: e2e/upgraded/suite.ts
  chapters: *upgraded
  uses: [*upgrade, *cis]
