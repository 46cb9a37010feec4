import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { on } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { rawFile } from '../../journal/transcript.ts';
import type { StatePaths } from '../../state.ts';
import { isOpen, type RunRecord } from '../cells/history.ts';
import { historyOf } from '../cells/left.ts';
import { linesOf, openFixture, type RunnerFixture, stateDir } from '../testing/runner-fixture.ts';
import { VICTIM_BOOK } from '../testing/victim.ts';

/** With the slow proofs more than every day. */
const KILLS = Number(process.env.KFS_KILLS ?? (process.env.KFS_FULL ? 200 : 20));
const VICTIM = join(import.meta.dirname, '..', 'testing', 'victim.ts');

test(`${KILLS} kills at random moments leave no lost and no false record`, {
  timeout: KILLS * 20_000,
}, async t => {
  const dirs = [stateDir(t), stateDir(t)];
  await Promise.all(dirs.map((paths, index) => killOften(paths, Math.floor((KILLS + index) / 2))));
  for (const paths of dirs) {
    await settleAll(await openFixture(t, { manifest: VICTIM_BOOK, paths }));
    t.diagnostic(verify(paths));
  }
});

/** Starts a runner and kills it a random moment after a random one of its events, or before any. */
async function killOften(paths: StatePaths, times: number): Promise<void> {
  for (let time = 0; time < times; time++) {
    const victim = execa(process.execPath, [VICTIM, paths.root], { reject: false });
    await Promise.race([characters(victim.stdout, Math.floor(Math.random() * 16)), victim]);
    await sleep(Math.random() * 15);
    victim.kill('SIGKILL');
    const { exitCode, signal, stderr } = await victim;
    assert.equal(signal, 'SIGKILL', `the runner ended by itself with ${exitCode}: ${stderr}`);
  }
}

/** Resolves once so many have been read and one more. */
async function characters(stream: Readable, count: number): Promise<void> {
  let left = count;
  for await (const [bytes] of on(stream, 'data')) {
    left -= (bytes as Buffer).length;
    if (left < 0) return;
  }
}

async function settleAll({ runner, paths }: RunnerFixture): Promise<void> {
  await runner.resume();
  while (historyOf(paths).open().length > 0) await sleep(50);
  await runner.close();
}

/** Returns what was seen, in words. */
function verify(paths: StatePaths): string {
  const ran = Map.groupBy(linesOf({ paths }, 'ran'), run => run);
  const runs = runsOf(paths);
  for (const [run, { length: times }] of ran) {
    assert.equal(times, 1, `run ${run} was executed ${times} times`);
    const record = runs.get(run);
    assert.ok(record?.finished, `run ${run} was executed and the journal does not know how it ended`);
    const expected = record.started.kind === 'event' ? 'failed' : 'done';
    assert.equal(record.finished.outcome, expected, `run ${run}: ${record.finished.reason}`);
  }
  for (const [run, record] of runs) {
    assert.ok(!isOpen(record), `run ${run} has no end`);
    if (!ran.has(run))
      assert.ok(saysNothingRan(record), `run ${run} says ${record.finished?.outcome}, but never ran`);
    if (record.exited) verifyTranscript(paths, record);
  }
  assert.ok(ran.size > 0);
  const never = [...runs.values()].filter(saysNothingRan).length;
  return `${runs.size} runs recorded, ${ran.size} executed, ${never} never started`;
}

const saysNothingRan = ({ finished }: RunRecord): boolean =>
  finished?.outcome === 'refused' ||
  (finished?.outcome === 'interrupted' && finished.reason.endsWith('nothing has run'));

function verifyTranscript(paths: StatePaths, { started, exited }: RunRecord): void {
  const raw = readFileSync(rawFile(paths, started.run));
  assert.equal(raw.length, exited?.bytes, `transcript of ${started.run}`);
  assert.equal(hash('sha256', raw), exited?.sha256, `transcript of ${started.run}`);
}

function runsOf(paths: StatePaths): Map<string, RunRecord> {
  const history = historyOf(paths);
  const entries = VICTIM_BOOK.steps.flatMap(({ id }) => history.entries(id, 'workstation'));
  return new Map(entries.map(({ run }) => [run!.started.run, run!]));
}
