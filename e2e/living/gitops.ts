/**
 * What the chapter "GitOps with Flux" promises, in a lab that has run it and the chapter on alerts. Each proof resolves with
 * what is wrong. By hand: `node e2e/living/gitops.ts STATE PROOF…`.
 */
import { setGitServer } from '../../cluster/in-lab/git-server.ts';
import type { BookLab } from '../book/book-lab.ts';
import { lacking } from '../book/trial.ts';
import type { Database } from './commits.ts';
import { graphAndLogsOf } from './graphs.ts';
import { newMessages } from './messages.ts';
import { proveByHand } from './trials.ts';
import { logIn, visitPublic } from './visitor.ts';

type Proof = (lab: BookLab) => Promise<string[]>;

export const FEEDS: Database = { namespace: 'feeds', cluster: 'db' };

const PRELUDE = `set -o pipefail; trap 'echo "failed: $BASH_COMMAND"' ERR
cd "$KFS_HOME/gitops" 2> /dev/null || cd "$KFS_HOME"
here() { kubectl --namespace=feeds "$@"; }
clone() { test "$PWD" -ef "$KFS_HOME/gitops"; }
push() { clone; git add --all; git commit --quiet --allow-empty --message="$1"; git push --quiet; }
revert() { clone; git revert --no-edit HEAD > /dev/null; git push --quiet; }
soon() { for _ in $(seq 80); do eval "$1" > /dev/null 2>&1 && return; sleep 5; done; echo "never: $1"; false; }
greets() { soon "here exec deployment/greeting -- cat /www/index.html | grep $1"; }
pod() { here get pods --selector=app=greeting --output=jsonpath='{..metadata.uid}'; }
health() { kfs --state "$KFS_STATE" health || true; }`;

/** In the reader's shell and clone. Rejects with the output if a command fails. */
const shell = (lab: BookLab, script: string): Promise<string> => lab.shell(`${PRELUDE}\n${script}`);

/** The script must succeed, and print all of these. */
const proof =
  (script: string, ...patterns: RegExp[]): Proof =>
  async lab =>
    lacking(await shell(lab, script), ...patterns);

/** Needs the chapters on public certificates and on metrics. The login proves that the cluster has decrypted the password. */
const opensInChromium: Proof = async lab => {
  const decrypt = `sops decrypt --extract='["data"]["password"]' apps/feeds/admin.sops.yaml | base64 --decode`;
  const [password = ''] = await lab.lines(`${PRELUDE}\nsoon 'visit feeds/healthcheck'; ${decrypt}`);
  const page = await visitPublic(lab.paths, 'feeds', async page => {
    await logIn(page, password);
    return page.innerText('body');
  });
  const { series, lines } = await graphAndLogsOf(lab.paths, FEEDS.namespace);
  return [
    ...lacking(page, /Logout/),
    ...lacking(series.join('\n'), /miniflux-/, /db-\d/),
    ...(lines.length > 0 ? [] : ['the namespace has no logs']),
  ];
};

/** Nobody tells Flux: it finds the commit, the revert, and the drift at its own intervals. */
const deploysUnasked =
  proof(`sed -i s/=Hello/=Pushed/ apps/greeting/kustomization.yaml; push 'Change the greeting'; greets Pushed
revert; greets Hello
test "$(here get configmaps --output=name | grep --count greeting)" = 1
here delete deployment greeting --cascade=foreground; greets Hello`);

/** Causes a failure, waits for its alert, ends it, and waits for the recovery. */
async function alertsOnce(
  lab: BookLab,
  { cause, end, says }: { cause(): Promise<unknown>; end(): Promise<unknown>; says: RegExp },
): Promise<string[]> {
  const { told, awaitTitle } = await newMessages(lab, ({ title }) => title.includes('gitops'));
  const before = await shell(lab, 'pod');
  await cause();
  // The wait covers one of Flux's retries, and two further rounds of the alerts.
  const during = await awaitTitle(/BAD/)
    .then(() => shell(lab, 'sleep 180; greets Hello; pod; health'))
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
const MISTAKE =
  "sed -i 's/=Hello/=Half/; s/replicas: 1/replicas: -1/' apps/greeting/*; push 'Make a mistake'";

const badCommitAlertsOnce: Proof = lab =>
  alertsOnce(lab, {
    cause: () => shell(lab, MISTAKE),
    end: () => shell(lab, 'revert'),
    says: /can't deploy: Kustomization flux-system\/apps: .*dry-run failed/,
  });

const absentServerAlertsOnce: Proof = lab =>
  alertsOnce(lab, {
    cause: () => setGitServer(lab.paths, 'off', () => {}),
    end: () => setGitServer(lab.paths, 'on', () => {}),
    says: /can't fetch the repository: .*connection refused/,
  });

const OF_THE_BOOK = [
  '{ apiVersion: v1, kind: Namespace, metadata: { name: feeds, labels: { front-door: shut } } }',
  '{ apiVersion: v1, kind: ConfigMap, metadata: { name: coredns, namespace: kube-system } }',
  '{ apiVersion: v1, kind: ServiceAccount, metadata: { name: flux, namespace: feeds, labels: { a: b } } }',
];

const leavesTheBookAlone: Proof = async lab => {
  const wrong: string[] = [];
  for (const manifest of OF_THE_BOOK) {
    const script = `printf -- '---\\n%s\\n' '${manifest}' > apps/mine.yaml; push "Add an object of the book's"
gitops sync || true; revert; gitops sync`;
    wrong.push(...lacking(await shell(lab, script), /is forbidden/));
  }
  return wrong;
};

/** One commit removes a plain PVC, the database, and the chart with its PVC. A revert brings the applications back. */
const removalKeepsData = proof(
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
  /^db-\d /m,
  /^notes /m,
  /HelmRelease\/feeds\/notes.*deletes no data/,
  /Cluster\/feeds\/db.*deletes no data/,
  /feeds\/plain.*deletes no data/,
);

/** The keys travel in a pipe, so that the search itself leaves no trace. */
const keysStayHidden: Proof = async lab => {
  const said = await shell(
    lab,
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
const isSuspended = proof(
  `revision() { kubectl get "$1" apps --namespace=flux-system --output=jsonpath="{.status.$2}" | grep "$(git rev-parse HEAD)"; }
push 'Wait for gitops resume'
soon 'revision gitrepository artifact.revision'; sleep 30
if revision kustomization lastAttemptedRevision; then echo 'Flux has tried the commit'; false; fi
greets Hello; health`,
  /GitOps is suspended/,
);

/** The controllers run, but haven't held their leases since etcd was restored. This also works in a rehearsal. */
const hasNotRunSinceRestore =
  proof(`kubectl wait deployment/{kustomize,helm}-controller --namespace=flux-system --for=condition=Available --timeout=10m
soon 'kubectl logs deployment/kustomize-controller --namespace=flux-system --since=1m | grep "leases.*is forbidden"'
renewed=$(kubectl get lease {kustomize,helm}-controller-leader-election --namespace=flux-system \\
  --output=jsonpath='{range .items[*]}{.spec.renewTime}{"\\n"}{end}' | date --file=- +%s | sort | tail --lines=1)
restored=$(ssh -n -F "$KFS_SSH_CONFIG" "$KFS_FIRST" sudo stat --format=%W /var/lib/etcd/data)
echo "the last lease is of $renewed, and etcd's data of $restored"; test "$renewed" -lt "$restored"`);

const resumes = proof('gitops resume; gitops sync; greets Hello', /Applied revision/);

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

if (import.meta.main) await proveByHand(GITOPS);
