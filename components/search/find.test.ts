import assert from 'node:assert/strict';
import { test } from 'node:test';
import { wordsOfBestPage } from './find.ts';

const kept = (pages: Record<string, string[]>) => wordsOfBestPage(new Map(Object.entries(pages)));

test('two words that belong together outweigh one rarer word', () =>
  assert.deepEqual(
    kept({ detected: ['disks'], clock: ['time', 'etcd', 'ceph'], skew: ['time', 'upgrades'] }),
    ['clock', 'skew'],
  ));

test('a rare word outweighs a common one, but a machine’s name does not', () =>
  assert.deepEqual(kept({ 'mon.n2': ['ceph'], pod: ['a', 'b', 'c'], skew: ['time', 'upgrades'] }), ['skew']));
