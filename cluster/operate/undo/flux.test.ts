import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { statePaths } from '../../../runner/state.ts';
import { testFolder } from '../../../software/testing/folder.ts';
import type { Plan } from '../../plan/plan.ts';
import { suspendFluxFor } from './flux.ts';

test("a restore suspends Flux only for Flux's own namespaces, and stops if it can't", async t => {
  const paths = statePaths(testFolder(t));
  const plan = { gitops: { namespaces: ['feeds'] } } as Plan;
  const told: string[] = [];
  const install = (script: string) => replaceFile(join(paths.bin, 'gitops'), script, 0o755);
  const suspend = (namespace: string) => suspendFluxFor(namespace, plan, paths, line => told.push(line));
  install('#!/bin/sh\necho "$1"\n');
  await suspend('news');
  await suspend('feeds');
  assert.deepEqual(told, ['suspend']);
  install('#!/bin/sh\nfalse\n');
  await assert.rejects(suspend('feeds'), /Flux isn't suspended/);
});
