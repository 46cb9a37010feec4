import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { type TestContext, test } from 'node:test';
import { execa, execaSync } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import type { MachineSeen } from '../events.ts';
import { type StatePaths, statePaths } from '../state.ts';
import { openJournal } from './journal.ts';
import { readJournal } from './read-journal.ts';
import { SCHEMA_VERSION } from './schema.ts';

const EVENT: MachineSeen = { type: 'machine.seen', at: 1, machine: 'n1', identity: 'id', bootId: 'boot' };

/** The bytes of a journal of many pages. */
function filled(paths: StatePaths): Buffer {
  const journal = openJournal(paths);
  for (let index = 0; index < 20; index++) journal.append({ ...EVENT, bootId: 'x'.repeat(5000) });
  journal.close();
  return readFileSync(paths.journal);
}

const stateDir = (t: TestContext): StatePaths => statePaths(tempFolder(t));

const has = (code: string, words: RegExp) => (error: unknown) => {
  assert.ok(error instanceof KfsError, String(error));
  assert.equal(error.code, code);
  assert.match(`${error.message} ${error.next}`, words);
  return true;
};

test('events come back as they were appended, in order, from where one asks', t => {
  const paths = stateDir(t);
  using journal = openJournal(paths);
  const first = journal.append(EVENT);
  const second = journal.append({ ...EVENT, at: 2 });
  assert.ok(second.seq > first.seq);
  assert.deepEqual([...journal.events()], [first, second]);
  assert.deepEqual([...journal.events(first.seq)], [second]);
  journal.close();
  using again = openJournal(paths);
  assert.deepEqual([...again.events()], [first, second]);
});

test('what a digest stands for is kept once and comes back', t => {
  using journal = openJournal(stateDir(t));
  journal.keepText('d', { text: 'first' });
  journal.keepText('d', { text: 'second' });
  assert.deepEqual(journal.text('d'), { text: 'first' });
  assert.equal(journal.text('other'), undefined);
});

test('the file itself refuses that an event is changed or removed', t => {
  const paths = stateDir(t);
  using journal = openJournal(paths);
  journal.append(EVENT);
  using db = new DatabaseSync(paths.journal);
  for (const sql of ["UPDATE events SET type = 'x'", 'DELETE FROM events', "UPDATE texts SET body = '1'"]) {
    if (sql.includes('texts')) journal.keepText('d', {});
    assert.throws(() => db.exec(sql), /append-only/);
  }
});

test('it is write-ahead logged, and readers see it while it is written', t => {
  const paths = stateDir(t);
  using journal = openJournal(paths);
  journal.append(EVENT);
  using reader = readJournal(paths);
  assert.equal([...reader.events()].length, 1);
  journal.append(EVENT);
  assert.equal([...reader.events()].length, 2);
  const db = new DatabaseSync(paths.journal, { readOnly: true });
  assert.deepEqual({ ...db.prepare('PRAGMA journal_mode').get() }, { journal_mode: 'wal' });
  db.close();
});

test('a reader waits while another process has the journal for itself, as when a runner begins or ends', async t => {
  const paths = stateDir(t);
  using journal = openJournal(paths);
  journal.append(EVENT);
  journal.close();
  const keeper = execa(process.execPath, ['-e', KEEPER, paths.journal], { stderr: 'inherit' });
  await once(keeper.stdout, 'data');
  using reader = readJournal(paths);
  assert.equal([...reader.events()].length, 1);
});

const KEEPER = `
const { DatabaseSync } = require('node:sqlite');
const db = new DatabaseSync(process.argv[1]);
db.exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; PRAGMA user_version; COMMIT');
console.log('kept');
setTimeout(() => db.close(), 1000);
`;

test('a reader finds nothing, and makes nothing, where there is no journal', t => {
  const paths = stateDir(t);
  assert.deepEqual([...readJournal(paths).events()], []);
  assert.throws(() => readFileSync(paths.journal));
});

test('a second writer is refused with the pid of the first, and let in once that is gone', async t => {
  const paths = stateDir(t);
  const argv = ['--expose-gc', '-e', OWNER, join(import.meta.dirname, '..'), paths.root];
  const owner = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => owner.kill('SIGKILL'));
  await once(owner.stdout, 'data');
  assert.throws(() => openJournal(paths), has('state-busy', new RegExp(`process ${owner.pid}`)));
  owner.kill('SIGKILL');
  await once(owner, 'exit');
  using journal = openJournal(paths);
  assert.deepEqual(
    [...journal.events()].map(({ event }) => event.at),
    [7],
    'what it had appended is there',
  );
});

/** It no longer uses its journal, and has collected its garbage when it reports. */
const OWNER = `
const [dir, state] = process.argv.slice(1);
const { openJournal } = await import(dir + '/journal/journal.ts');
const { statePaths } = await import(dir + '/state.ts');
const journal = openJournal(statePaths(state));
journal.append({ type: 'machine.seen', at: 7, machine: 'n1', identity: 'id', bootId: 'boot' });
setTimeout(() => {
  gc();
  setTimeout(() => console.log('open'), 10);
}, 10);
setInterval(() => {}, 1000);
`;

test('a file of a newer version is refused with what to do, and left as it is', t => {
  const paths = stateDir(t);
  openJournal(paths).close();
  const db = new DatabaseSync(paths.journal);
  db.exec(`PRAGMA user_version = ${SCHEMA_VERSION + 1}`);
  db.close();
  const before = readFileSync(paths.journal);
  assert.throws(() => openJournal(paths), has('state-broken', /newer version.*update/));
  assert.throws(() => readJournal(paths), has('state-broken', /newer version.*update/));
  assert.deepEqual(readFileSync(paths.journal), before);
});

for (const [what, spoil] of [
  ['that is no database', () => Buffer.from('not a database, but long enough to be looked at'.repeat(100))],
  ['with a page overwritten', (bytes: Buffer) => bytes.fill(0x5a, 4096, 8192)],
] as [string, (bytes: Buffer) => Buffer][]) {
  test(`a journal ${what} is refused with what to do, and left as it is`, t => {
    const paths = stateDir(t);
    const whole = filled(paths);
    const spoiled = spoil(whole);
    writeFileSync(paths.journal, spoiled);
    assert.throws(() => openJournal(paths), has('state-broken', /damaged.*move/s));
    assert.deepEqual(readFileSync(paths.journal), spoiled);
  });
}

test('a journal that was cut short or emptied is damaged for readers, too', t => {
  const paths = stateDir(t);
  const whole = filled(paths);
  writeFileSync(join(paths.transcripts, 'run-0.raw'), '');
  for (const length of [whole.length - 3500, 0]) {
    writeFileSync(paths.journal, whole.subarray(0, length));
    for (const opening of [readJournal, openJournal]) {
      const read = () => {
        using view = opening(paths);
        view.events();
      };
      assert.throws(read, has('state-broken', /damaged.*move/s));
    }
  }
});

test('a state directory that is a file is refused with what to do', t => {
  const paths = stateDir(t);
  writeFileSync(dirname(paths.journal), 'in the way');
  assert.throws(() => openJournal(paths), has('state-broken', /--state/));
});

const OWN_MOUNTS = ['--map-root-user', '--mount'];
const cannotMount =
  spawnSync('unshare', [...OWN_MOUNTS, 'mount', '-t', 'tmpfs', 'none', '/mnt']).status !== 0 &&
  'no file system can be mounted here (needs user namespaces)';

/** Runs `script` with `$1` = a directory that is a file system of its own. */
function onOwnFileSystem(t: TestContext, size: string, script: string): string {
  const dir = stateDir(t).root;
  mkdirSync(join(dir, 'fs'));
  const file = join(dir, 'script.mts');
  writeFileSync(file, `${IMPORTS}${script}`);
  const command = `mount -t tmpfs -o size=${size} none "$1/fs" && exec "$2" "$1/script.mts" "$1/fs"`;
  return execaSync('unshare', [...OWN_MOUNTS, 'sh', '-c', command, 'sh', dir, process.execPath]).stdout;
}

const IMPORTS = `
import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { openJournal } from '${import.meta.dirname}/journal.ts';
import { readJournal } from '${import.meta.dirname}/read-journal.ts';
import { statePaths } from '${import.meta.dirname}/../state.ts';
const paths = statePaths(process.argv[2] + '/state');
const event = n => ({ type: 'run.finished', at: n, run: 'run', outcome: 'done', reason: 'x'.repeat(3000) });
`;

test('a full disk is said in plain words, loses nothing, and goes on once there is room', {
  skip: cannotMount,
}, t => {
  const script = `
    const journal = openJournal(paths);
    writeFileSync(process.argv[2] + '/ballast', Buffer.alloc(100 * 1024));
    let kept = 0, full;
    for (let n = 1; n < 1000 && !full; n++) try { journal.append(event(n)); kept = n; } catch (error) { full = error; }
    const again = (() => { try { journal.append(event(0)); } catch (error) { return error.code; } })();
    rmSync(process.argv[2] + '/ballast');
    journal.append(event(kept + 1));
    journal.close();
    const ats = [...openJournal(paths).events()].map(({ event }) => event.at);
    console.log(full.code, again, ats.length === kept + 1 && ats.every((at, index) => at === index + 1));
    `;
  assert.equal(onOwnFileSystem(t, '600k', script), 'disk-full disk-full true');
});

test('a read-only state directory is refused for writing and can still be read', { skip: cannotMount }, t => {
  const script = `
    const journal = openJournal(paths);
    journal.append(event(1));
    journal.close();
    execFileSync('mount', ['-o', 'remount,bind,ro', process.argv[2]]);
    try { openJournal(paths); } catch (error) { console.log(error.code, /writable/.test(error.next)); }
    console.log([...readJournal(paths).events()].length);
    `;
  assert.equal(onOwnFileSystem(t, '4m', script), 'state-broken true\n1');
});

test('a disk that is full from the start is said too', { skip: cannotMount }, t => {
  const script = `
    writeFileSync(process.argv[2] + '/ballast', Buffer.alloc(56 * 1024));
    try { openJournal(paths); } catch (error) { console.log(error.code); }
    `;
  assert.equal(onOwnFileSystem(t, '64k', script), 'disk-full');
});

test('a journal on a full disk can still be read', { skip: cannotMount }, t => {
  const script = `
    const journal = openJournal(paths);
    journal.append(event(1));
    journal.close();
    try { writeFileSync(process.argv[2] + '/ballast', Buffer.alloc(600 * 1024)); } catch {}
    for (const _ of [1, 2]) console.log([...readJournal(paths).events()].length);
    `;
  assert.equal(onOwnFileSystem(t, '600k', script), '1\n1');
});
