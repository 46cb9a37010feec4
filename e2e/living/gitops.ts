/**
 * What the chapter "GitOps with Flux" promises, in a lab that has run it and the chapter on alerts. Each proof resolves with
 * what is wrong. By hand: `node e2e/living/gitops.ts STATE PROOF…`.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { setGitServer } from '../../cluster/in-lab/git-server.ts';
import { readMessages } from '../../cluster/in-lab/servers.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import type { Database } from './commits.ts';
import { graphAndLogsOf } from './graphs.ts';
import { visitPublic } from './public-visitor.ts';
import { lacking } from './trials.ts';

type Proof = (paths: StatePaths, signal: AbortSignal) => Promise<string[]>;

export const FEEDS: Database = { namespace: 'feeds', cluster: 'db' };

const ALERT_PATIENCE_MS = 12 * 60_000;

const PRELUDE = `. "$0"; cd "$KFS_HOME/gitops" 2> /dev/null || cd "$KFS_HOME"
here() { kubectl --namespace=feeds "$@"; }
clone() { test "$PWD" -ef "$KFS_HOME/gitops"; }
push() { clone; git add --all; git commit --quiet --allow-empty --message="$1"; git push --quiet; }
revert() { clone; git revert --no-edit HEAD > /dev/null; git push --quiet; }
soon() { for _ in $(seq 80); do eval "$1" > /dev/null 2>&1 && return; sleep 5; done; echo "never: $1"; false; }
greets() { soon "here exec deployment/greeting -- cat /www/index.html | grep $1"; }
pod() { here get pods --selector=app=greeting --output=jsonpath='{..metadata.uid}'; }
health() { kfs --state "$KFS_STATE" health || true; }`;

/** In the reader's shell and clone. Rejects with the output if a command fails. */
async function shell({ env }: StatePaths, signal: AbortSignal, script: string): Promise<string> {
  const text = `trap 'echo "failed: $BASH_COMMAND"' ERR\n${PRELUDE}\n${script}`;
  const options = { all: true, reject: false, stdin: 'ignore', cancelSignal: signal } as const;
  const { all, failed } = await execa('bash', ['-eo', 'pipefail', '-c', text, env], options);
  if (failed) throw new Error(all);
  return all;
}

/** Needs the chapters on public certificates and on metrics. The login proves that the cluster has decrypted the password. */
const opensInChromium: Proof = async (paths, signal) => {
  const decrypt = `sops decrypt --extract='["data"]["password"]' apps/feeds/admin.sops.yaml | base64 --decode`;
  const password = await shell(paths, signal, `soon 'visit feeds/healthcheck'; ${decrypt}`);
  const page = await visitPublic(paths, 'feeds', async page => {
    await page.fill('#form-username', 'admin');
    await page.fill('#form-password', password);
    await page.click('form [type=submit]');
    await page.waitForURL('**/unread');
    return page.innerText('body');
  });
  const { series, lines } = await graphAndLogsOf(paths, FEEDS.namespace);
  return [
    ...lacking(page, /Logout/),
    ...lacking(series.join('\n'), /miniflux-/, /db-\d/),
    ...(lines.length > 0 ? [] : ['the namespace has no logs']),
  ];
};

/** Nobody tells Flux: it finds the commit, the revert, and the drift at its own intervals. */
const deploysUnasked: Proof = async (paths, signal) => {
  await shell(
    paths,
    signal,
    `sed -i s/=Hello/=Pushed/ apps/greeting/kustomization.yaml; push 'Change the greeting'; greets Pushed
revert; greets Hello
test "$(here get configmaps --output=name | grep --count greeting)" = 1
here delete deployment greeting --cascade=foreground; greets Hello`,
  );
  return [];
};

/** Causes a failure, waits for its alert, ends it, and waits for the recovery. */
async function alertsOnce(
  paths: StatePaths,
  signal: AbortSignal,
  { cause, end, says }: { cause(): Promise<unknown>; end(): Promise<unknown>; says: RegExp },
): Promise<string[]> {
  const earlier = (await readMessages(paths)).length;
  const told = async () =>
    (await readMessages(paths)).slice(earlier).filter(({ title }) => title.includes('gitops'));
  const awaitTitle = async (pattern: RegExp) => {
    for (const end = Date.now() + ALERT_PATIENCE_MS; Date.now() < end; await sleep(15_000, 0, { signal }))
      if ((await told()).some(({ title }) => pattern.test(title))) return;
  };
  const before = await shell(paths, signal, 'pod');
  await cause();
  // The wait covers one of Flux's retries, and two further rounds of the alerts.
  const during = await awaitTitle(/BAD/)
    .then(() => shell(paths, signal, 'sleep 180; greets Hello; pod; health'))
    .finally(end);
  await awaitTitle(/well again/);
  const messages = await told();
  return [
    ...(messages.length === 2 ? [] : [`not one alert and one recovery: ${JSON.stringify(messages)}`]),
    ...lacking(messages[0]?.message ?? '', says),
    ...lacking(messages[1]?.title ?? '', /well again/),
    ...lacking(during, says, new RegExp(`^${before}`)),
  ];
}

/** The commit also has a valid change, which must not arrive. */
const badCommitAlertsOnce: Proof = (paths, signal) =>
  alertsOnce(paths, signal, {
    cause: () =>
      shell(
        paths,
        signal,
        "sed -i 's/=Hello/=Half/; s/replicas: 1/replicas: -1/' apps/greeting/*; push 'Make a mistake'",
      ),
    end: () => shell(paths, signal, 'revert'),
    says: /can't deploy: Kustomization flux-system\/apps: .*dry-run failed/,
  });

const absentServerAlertsOnce: Proof = (paths, signal) =>
  alertsOnce(paths, signal, {
    cause: () => setGitServer(paths, 'off', () => {}),
    end: () => setGitServer(paths, 'on', () => {}),
    says: /can't fetch the repository: .*connection refused/,
  });

const OF_THE_BOOK = [
  '{ apiVersion: v1, kind: Namespace, metadata: { name: feeds, labels: { front-door: shut } } }',
  '{ apiVersion: v1, kind: ConfigMap, metadata: { name: coredns, namespace: kube-system } }',
  '{ apiVersion: v1, kind: ServiceAccount, metadata: { name: flux, namespace: feeds, labels: { a: b } } }',
];

const leavesTheBookAlone: Proof = async (paths, signal) => {
  const wrong: string[] = [];
  for (const manifest of OF_THE_BOOK) {
    const script = `printf -- '---\\n%s\\n' '${manifest}' > apps/mine.yaml; push "Add an object of the book's"
gitops sync || true; revert; gitops sync`;
    wrong.push(...lacking(await shell(paths, signal, script), /is forbidden/));
  }
  return wrong;
};

/** One commit removes a plain PVC, the database, and the chart with its PVC. A revert brings the applications back. */
const removalKeepsData: Proof = async (paths, signal) => {
  const said = await shell(
    paths,
    signal,
    `sed 's/name: notes/name: plain, namespace: feeds/; s/{{.*}}/16Mi/' charts/notes/templates/claim.yaml > apps/plain.yaml
push 'Add a PVC'; gitops sync
claims() { here get pvc --output=jsonpath='{range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.deletionTimestamp}{"\\n"}{end}'; }
before=$(claims); echo "$before"
git rm --quiet apps/plain.yaml apps/notes.yaml apps/feeds/miniflux.yaml; push 'Remove the applications'
gitops sync || true
soon '! here get deployment miniflux'
test "$(claims)" = "$before"
revert; gitops sync
here wait helmrelease/notes --for=condition=Ready --timeout=6m
here rollout status deployment/miniflux --timeout=6m
test "$(claims)" = "$before"
git rm --quiet apps/plain.yaml; push 'Remove the PVC'; here delete pvc plain; gitops sync`,
  );
  return lacking(
    said,
    /^db-\d /m,
    /^notes /m,
    /HelmRelease\/feeds\/notes.*deletes no data/,
    /Cluster\/feeds\/db.*deletes no data/,
    /feeds\/plain.*deletes no data/,
  );
};

/** The keys travel in a pipe, so that the search itself leaves no trace. */
const keysStayHidden: Proof = async (paths, signal) => {
  const said = await shell(
    paths,
    signal,
    `needles() {
  grep AGE-SECRET "$KFS_PKI/gitops/age.agekey"; sed -n 5p "$KFS_PKI/gitops/id_ed25519"
  sops decrypt --extract='["data"]["password"]' apps/feeds/admin.sops.yaml | base64 --decode; echo
}
search='grep --fixed-strings --files-with-matches --recursive --file=-'
test "$(needles | $search "$KFS_PKI/gitops" | wc --lines)" = 2
needles | $search "$KFS_STATE"/{journal,jobs,cluster.env} "$KFS_PLAN" <(git log --patch) \\
  <(kubectl get pods,configmaps,events,kustomizations,gitrepositories --namespace=flux-system --output=yaml) || test $? = 1
for machine in $KFS_MACHINES; do
  needles | ssh -F "$KFS_SSH_CONFIG" "$machine" "sudo bash -c '$search /etc /var/log/pods <(journalctl --since=-1day)'" || test $? = 1
done`,
  );
  return said === '' ? [] : [`a key is in: ${said}`];
};

/** While Flux is suspended, source-controller fetches a commit, and nothing deploys it. Flux stays suspended. */
const isSuspended: Proof = async (paths, signal) => {
  const said = await shell(
    paths,
    signal,
    `revision() { kubectl get "$1" apps --namespace=flux-system --output=jsonpath="{.status.$2}" | grep "$(git rev-parse HEAD)"; }
push 'Wait for gitops resume'
soon 'revision gitrepository artifact.revision'; sleep 30
if revision kustomization lastAttemptedRevision; then echo 'Flux has tried the commit'; false; fi
greets Hello; health`,
  );
  return lacking(said, /GitOps is suspended/);
};

/** The controllers run, but haven't held their leases since etcd was restored. This also works in a rehearsal. */
const hasNotRunSinceRestore: Proof = async (paths, signal) => {
  await shell(
    paths,
    signal,
    `kubectl wait deployment/{kustomize,helm}-controller --namespace=flux-system --for=condition=Available --timeout=10m
soon 'kubectl logs deployment/kustomize-controller --namespace=flux-system --since=1m | grep "leases.*is forbidden"'
renewed=$(kubectl get lease {kustomize,helm}-controller-leader-election --namespace=flux-system \\
  --output=jsonpath='{range .items[*]}{.spec.renewTime}{"\\n"}{end}' | date --file=- +%s | sort | tail --lines=1)
restored=$(ssh -n -F "$KFS_SSH_CONFIG" "$KFS_FIRST" sudo stat --format=%W /var/lib/etcd/data)
echo "the last lease is of $renewed, and etcd's data of $restored"; test "$renewed" -lt "$restored"`,
  );
  return [];
};

const resumes: Proof = async (paths, signal) =>
  lacking(await shell(paths, signal, 'gitops resume; gitops sync; greets Hello'), /Applied revision/);

export const GITOPS = {
  opensInChromium,
  deploysUnasked,
  badCommitAlertsOnce,
  absentServerAlertsOnce,
  leavesTheBookAlone,
  removalKeepsData,
  keysStayHidden,
  isSuspended,
  hasNotRunSinceRestore,
  resumes,
};

if (import.meta.main) {
  const [state, ...names] = process.argv.slice(2);
  if (!state || names.length === 0 || !names.every(name => name in GITOPS))
    throw new Error(`usage: gitops.ts STATE PROOF…, out of: ${Object.keys(GITOPS).join(' ')}`);
  for (const name of names as (keyof typeof GITOPS)[]) {
    const wrong = await GITOPS[name](statePaths(state), new AbortController().signal);
    console.log([`${name} ${wrong.length > 0 ? 'FAILED' : 'holds'}`, ...wrong].join('\n'));
    if (wrong.length > 0) process.exitCode = 1;
  }
}
