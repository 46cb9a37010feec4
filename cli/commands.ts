/** The table of contents. `kfs --help` prints it without loading a command, and each command is in the file of its name. */
const GROUPS = {
  'Follow the book:': {
    start: 'serve the book with its runner',
    run: 'run steps, chapters, or the whole book without a browser',
    status: 'show the state of each step on each machine, and the next step',
    check: 'run the checks of finished steps again, and show what changed',
    route: 'list the routes through the book, or choose one',
    lab: 'run virtual machines, to follow the book without hardware',
    health: 'show whether the cluster is healthy, and what to do if not',
    trace: 'show how one kubectl apply travels through the cluster',
    explain: 'say why a file, port, unit, or process is on a machine',
    exercise: "break the lab's cluster, and repair it yourself",
  },
  'Control the runner:': {
    stop: 'stop steps that are still running after you left `kfs run`',
    accept: 'accept stale steps without running them',
    export: 'write a chapter as scripts that work without the runner',
    complete: 'print the completion script for your shell',
  },
  'Set up machines:': {
    plan: 'create, check, and show the plan, which describes your cluster',
    pki: 'create, renew, back up, and restore keys and certificates',
    software: "build the cluster's binaries from source, and verify them",
    mirror: 'manage the directory from which the machines fetch software',
    image: "build the machines' operating system, and its USB installer",
    install: 'install machines over the network, once each time you arm one',
  },
  'Operate the cluster:': {
    shell: "open a shell with kubectl and the book's other commands",
    app: 'add or remove one of your applications',
    kubeconfig: 'write a kubeconfig for yourself, or for somebody else',
    backup: "list, start, and check the cluster's backups",
    restore: 'restore a file, PVC, database, namespace, etcd, or the cluster',
    trash: 'list and erase deleted volumes and namespaces',
    upgrade: 'upgrade the components or the operating system, or roll back',
    renew: 'renew the certificates, and restart the services that use them',
    replace: 'replace a broken disk or a stolen login key',
    shutdown: 'shut the whole cluster down gracefully',
    cis: 'run the CIS Kubernetes Benchmark on your cluster',
  },
  'Write a book, or work on kfs:': {
    lint: 'check the text of the book for mistakes',
    build: 'write the book as a static site or a PDF',
    record: 'manage the recorded run, which the pages show with each step',
    test: "run the project's own tests (npm test)",
    bench: 'run the benchmarks (npm run bench)',
    program: 'list the files that kfs needs on a machine, for tar -h -T',
  },
};

export const COMMANDS = Object.entries(GROUPS).flatMap(([group, commands]) =>
  Object.entries(commands).map(([name, summary]) => ({ name, summary, group })),
);
