/**
 * Proves that a database of CloudNativePG keeps its commits. A pod inserts rows, and notes each acknowledged one on a
 * shared volume. By hand: `node e2e/living/commits.ts STATE start|verify [NAMESPACE/CLUSTER] [RESTORED_BACKUP]`.
 */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { z } from 'zod';
import { BookLab } from '../book/book-lab.ts';
import { until } from '../book/trial.ts';
import { lostCommits, parseCommits, pausesOf, type Span } from './acknowledged.ts';

export interface Database {
  namespace: string;
  cluster: string;
}

/** That of the page "Operators and CloudNativePG". */
export const EXAMPLE: Database = { namespace: 'kfs-database', cluster: 'db' };

const PATIENCE_MS = 10 * 60_000;

/** The ids are random, because a sequence would hand out the number of a lost row again. */
const writer = (pause: number) => String.raw`while sleep 1; do
  psql "$URI?connect_timeout=5&keepalives_idle=5&keepalives_interval=2&tcp_user_timeout=15000" \
    --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 <<EOF | dd of="/acknowledged/$POD" bs=4096 oflag=append,dsync conv=notrunc status=none
create table if not exists commits (id uuid primary key default gen_random_uuid());
insert into commits default values returning id, extract(epoch from clock_timestamp()) \watch ${pause}
EOF
done`;

const manifestOf = (image: string, cluster: string, pause: number) => `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: acknowledged }
spec: { storageClassName: shared, accessModes: [ReadWriteMany], resources: { requests: { storage: 64Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: commits }
spec:
  selector: { matchLabels: { app: commits } }
  template:
    metadata: { labels: { app: commits } }
    spec:
      terminationGracePeriodSeconds: 1
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }]
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: writer
          image: ${image}
          command: [sh, -c, ${JSON.stringify(writer(pause))}]
          env:
            - { name: URI, valueFrom: { secretKeyRef: { name: ${cluster}-app, key: uri } } }
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: acknowledged, mountPath: /acknowledged }]
      volumes: [{ name: acknowledged, persistentVolumeClaim: { claimName: acknowledged } }]`;

function kubectlFor({ paths, signal }: BookLab, { namespace }: Database) {
  return async (words: string[], input = '') => {
    const options = { input, cancelSignal: signal, timeout: 120_000 };
    return (await execa(join(paths.bin, 'kubectl'), [`--namespace=${namespace}`, ...words], options)).stdout;
  };
}

/** Resolves when commits are being acknowledged. They are `pause` seconds apart, which must be less than three. */
export async function startWriter(lab: BookLab, database: Database, pause = 0.5): Promise<void> {
  const image = `registry.${lab.plan.domain}:5000/postgresql:17`;
  await kubectlFor(lab, database)(['apply', '--filename=-'], manifestOf(image, database.cluster, pause));
  await whenWhole(lab, database);
}

/**
 * Waits until the database takes commits with a synchronous standby. Then each instance must have all of them. Prints a
 * summary, and resolves with what is wrong.
 */
export async function verifyCommits(lab: BookLab, database: Database, restoredBackup?: string) {
  const excused = restoredBackup === undefined ? undefined : await spanOf(lab, restoredBackup);
  const { commits, instances } = await whenWhole(lab, database);
  const wrong = instances.flatMap(({ pod, rows }) => {
    const lost = lostCommits(commits, rows, excused);
    return lost.length > 0
      ? [`${pod} lacks ${lost.length} acknowledged commits, the first of ${lost[0]!.time}`]
      : [];
  });
  const earlier = commits.filter(({ time }) => time < (excused?.from ?? Number.POSITIVE_INFINITY));
  if (earlier.length === 0) wrong.push('no commit is older than the backup, so the restore proves nothing');
  const count = `${commits.length} acknowledged commits${excused ? `, ${earlier.length} from before the backup` : ''}`;
  const pods = instances.map(({ pod }) => pod).join(' and ');
  console.log(`${count}, on ${pods}; pauses: ${pausesOf(commits).join(', ') || 'none'}`);
  return wrong;
}

/** Rejects while the database isn't whole. The acknowledgments are read first, so each must have its row. */
async function look(lab: BookLab, database: Database) {
  const kubectl = kubectlFor(lab, database);
  const acknowledged = async () =>
    parseCommits(
      await kubectl(['exec', 'deployment/commits', '--', 'sh', '-c', 'grep -ah "" /acknowledged/*']),
    );
  const pods = async (role: string) => {
    const selector = `--selector=cnpg.io/cluster=${database.cluster},cnpg.io/instanceRole=${role}`;
    return (await kubectl(['get', 'pods', selector, '--output=name'])).split('\n').filter(Boolean);
  };
  const sql = (pod: string, text: string) =>
    kubectl(['exec', pod, '-c', 'postgres', '--', 'psql', 'app', '-Atc', text]);
  const [[primary], standbys] = [await pods('primary'), await pods('replica')];
  if (!primary || standbys.length === 0) throw new Error('the database lacks its primary or its standby');
  const commits = await acknowledged();
  const position = await sql(primary, 'select pg_current_wal_lsn()');
  await sleep(3000, undefined, { signal: lab.signal });
  if ((await acknowledged()).length === commits.length) throw new Error('no commit is acknowledged');
  const following = `select count(*) from pg_stat_replication where sync_state = 'quorum' and replay_lsn >= '${position}'`;
  if (Number(await sql(primary, following)) !== standbys.length) throw new Error("a standby doesn't follow");
  const rowsOf = async (pod: string) => ({
    pod,
    rows: (await sql(pod, 'select id from commits')).split('\n'),
  });
  return { commits, instances: await Promise.all([primary, ...standbys].map(rowsOf)) };
}

const whenWhole = (lab: BookLab, database: Database) =>
  until(() => look(lab, database), lab.signal, { timeout: PATIENCE_MS, pause: 15_000 });

/** The tag `run` is the backup's start, and restic's own time follows the last snapshot. */
async function spanOf({ paths }: BookLab, id: string): Promise<Span> {
  const words = ['kfs-restic', 'snapshots', '--no-lock', '--json', id];
  const { stdout } = await execa(join(paths.bin, 'backup-machine'), words, { stdin: 'ignore' });
  const schema = z.tuple([z.object({ time: z.coerce.date(), tags: z.array(z.string()) })]);
  const [{ time, tags }] = schema.parse(JSON.parse(stdout));
  return { from: Number(tags.find(tag => tag.startsWith('run='))?.slice(4)), to: time.getTime() / 1000 };
}

if (import.meta.main) {
  const [state, verb, name = 'kfs-database/db', backup] = process.argv.slice(2);
  const [namespace, cluster] = name.split('/');
  if (!state || !namespace || !cluster || !['start', 'verify'].includes(verb ?? ''))
    throw new Error('usage: commits.ts STATE start|verify [NAMESPACE/CLUSTER] [RESTORED_BACKUP]');
  const lab = new BookLab(state, { output: state, signal: new AbortController().signal });
  if (verb === 'start') await startWriter(lab, { namespace, cluster });
  const wrong = await verifyCommits(lab, { namespace, cluster }, backup);
  console.log([...wrong, wrong.length > 0 ? 'FAILED' : 'none is lost'].join('\n'));
  process.exitCode = Number(wrong.length > 0);
}
