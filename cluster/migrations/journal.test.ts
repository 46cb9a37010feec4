/** A journal that the first edition wrote, before its chapters became several pages: whoever pulls this one continues from there. */

import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { readTranscript } from '../../runner/journal/transcript.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { statePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import { loadPlan } from '../plan/load.ts';
import { manifest } from '../testing/book.ts';

/** Made by `kfs run` of that edition, from the first step to `plan-env`. */
const LEFT = join(import.meta.dirname, 'testing', 'first-journal');

test('a reader in the middle of the first edition sees the same progress in this one', t => {
  const paths = statePaths(tempFolder(t));
  cpSync(LEFT, join(paths.root, 'journal'), { recursive: true });
  cpSync(join(LEFT, 'cluster.yaml'), paths.plan);

  const cells = readCells({ rules: CLUSTER_RULES, manifest, plan: loadPlan(paths.plan), paths });
  const done = cells.filter(({ status }) => status === 'done');
  const last = manifest.steps.findIndex(({ id }) => id === 'plan-env');
  const addedSince = ['first-hello'];
  assert.deepEqual(
    done.map(({ step }) => step),
    manifest.steps.slice(0, last + 1).flatMap(({ id }) => (addedSince.includes(id) ? [] : [id])),
  );
  const look = done.find(({ step }) => step === 'first-look')!;
  const { bytes } = readTranscript(paths, look.run!, 0, 1000);
  assert.match(Buffer.from(bytes).toString(), /written by a step of the book/);
});
