/** The real `observer.py` on this computer. Scripts stand in for the programs that need systemd or root. */
import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import type { Line } from './evidence.ts';
import { Observer, type ObserverSettings, PYTHON } from './observer.ts';

const NAMESPACE = 'kfs-trace-0a1b2c';
const UNIT = 'kube-scheduler.service';

/** Each prints the file of its name, and notes its own process and the observer's. */
const FOLLOWER = 'echo $$ $PPID >> pids; cat "$(basename "$0").txt"; exec sleep 600';
const PROGRAMS = {
  journalctl: FOLLOWER,
  ip: FOLLOWER,
  nft: FOLLOWER,
  'systemd-run': 'echo "timer: $*" >> calls',
  systemctl: `case $1 in
    is-active) cat state; grep -qx active state ;;
    *) echo "$*" >> calls; case $* in "stop ${UNIT}") echo inactive > state ;; start*) echo active > state ;; esac ;;
  esac`,
};
const OUTPUT = {
  'journalctl.txt': `1.5 n1 containerd[1]: msg="RunPodSandbox namespace:\\"${NAMESPACE}\\" returns sandbox id \\"abc123\\""
1.6 n1 containerd[1]: msg="RunPodSandbox namespace:\\"bank\\" returns sandbox id \\"fff999\\""
-- no time --
1.7 n1 containerd[1]: msg="CreateContainer within sandbox \\"fff999\\""
1.8 n1 containerd[1]: msg="CreateContainer within sandbox \\"abc123\\""\n`,
  'ip.txt': '',
  'nft.txt': `add chain ip kube-proxy service-A-bank/db\nadd chain ip kube-proxy service-B-${NAMESPACE}/hello\n`,
  'audit.log': `{"namespace":"${NAMESPACE}","old":true}\n`,
  calls: '',
};

type Settings = Partial<ObserverSettings> & { state?: string };

function start(t: TestContext, { state = 'active', ...more }: Settings) {
  const dir = mkdtempSync(join(tmpdir(), 'kfs-observer-'));
  for (const [name, text] of Object.entries(PROGRAMS))
    writeFileSync(join(dir, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  for (const [name, text] of Object.entries({ ...OUTPUT, state: `${state}\n`, pids: '' }))
    writeFileSync(join(dir, name), text);
  const auditLog = join(dir, 'audit.log');
  const usual: ObserverSettings = {
    namespace: NAMESPACE,
    roles: ['control', 'node'],
    units: [UNIT],
    auditLog,
    seconds: 600,
  };
  const argv = ['env', `--chdir=${dir}`, `PATH=${dir}:${process.env.PATH}`, ...PYTHON];
  const lines: Line[] = [];
  const observer = new Observer('n1', argv, { ...usual, ...more }, line => lines.push(line));
  t.after(() => observer.close().then(() => rmSync(dir, { recursive: true })));
  return { observer, lines, dir, auditLog };
}

async function observe(t: TestContext, more: Settings = {}) {
  const { observer, lines, dir, auditLog } = start(t, more);
  await observer.ready;
  const read = (name: string) => readFileSync(join(dir, name), 'utf8').split('\n').filter(Boolean);
  await until(t, () => read('pids').length === 3);
  const pids = [...new Set(read('pids').flatMap(line => line.split(' ').map(Number)))];
  return { observer, lines, auditLog, read, pids };
}

async function until(t: TestContext, holds: () => boolean): Promise<void> {
  while (!holds()) await delay(20, 0, { signal: t.signal });
}

function hasEnded(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return true;
  }
}

const LIMIT = { timeout: 60_000 };

test("only new lines about the trace's namespace leave the machine", LIMIT, async t => {
  const { lines, auditLog } = await observe(t);
  appendFileSync(auditLog, `{"namespace":"bank"}\n{"namespace":"${NAMESPACE}"}\n`);
  const of = (source: string) => lines.filter(line => line.source === source);
  await until(
    t,
    () => of('audit').length > 0 && of('nft').length > 0 && of('containerd').at(-1)?.at === 1800,
  );
  assert.deepEqual(of('audit'), [{ source: 'audit', machine: 'n1', text: `{"namespace":"${NAMESPACE}"}` }]);
  assert.deepEqual(
    of('containerd').map(({ at }) => at),
    [1500, 1800],
  );
  assert.doesNotMatch(JSON.stringify(lines), /bank|fff999/);
});

test(
  'at the end of its input, it ends with all its programs, and starts the service again',
  LIMIT,
  async t => {
    const { observer, lines, read, pids } = await observe(t, { stop: UNIT, stopSeconds: 35 });
    assert.equal(lines[0]!.text, `${UNIT}: inactive`);
    await observer.close();
    await until(t, () => pids.every(hasEnded));
    assert.deepEqual(read('calls').slice(1), [`stop ${UNIT}`, `start ${UNIT}`, `stop ${NAMESPACE}.timer`]);
  },
);

test('if it is killed, its programs end, and a timer is there to start the service', LIMIT, async t => {
  const { lines, read, pids } = await observe(t, { stop: UNIT, stopSeconds: 35 });
  process.kill(pids[1]!, 'SIGKILL');
  await until(t, () => pids.every(hasEnded) && lines.at(-1)?.source === 'blind');
  assert.match(read('calls').join('\n'), /^timer: .*--on-active=35 .* systemctl start (\S+)\nstop \1$/);
});

test('it ends at its time limit, even if its input stays open', LIMIT, async t => {
  const { observer } = start(t, { roles: [], units: [], auditLog: '', seconds: 1 });
  await until(t, () => !observer.isAlive);
});

test('a service that was already stopped stays stopped', LIMIT, async t => {
  const { observer, read } = await observe(t, { stop: UNIT, stopSeconds: 35, state: 'inactive' });
  await observer.ask('resume');
  await observer.close();
  assert.deepEqual(read('calls'), []);
});
