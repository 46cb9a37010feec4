import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cell } from '../../../runner/events.ts';
import { manifest } from '../../testing/book.ts';
import { impactText } from './impact.ts';

test('a run says which finished steps it does again, and what that interrupts', () => {
  const cell = (step: string, subject: string, status: Cell['status']): Cell => ({
    step,
    subject,
    status,
    reason: 'its text changed',
  });
  const cells = [
    cell('etcd-start', 'n1', 'stale'),
    cell('etcd-unit', 'n1', 'stale'),
    cell('control-apiserver', 'n2', 'done'),
    cell('node-kubelet', 'n1', 'stale'),
  ];
  const text = impactText(manifest, cells, cells.slice(0, 3));
  assert.match(text, /^2 finished steps run again/);
  assert.match(text, /etcd-unit, etcd-start/);
  assert.match(text, /^ {2}n1: etcd$/m);
  assert.doesNotMatch(text, /kubelet/);
  assert.equal(impactText(manifest, cells.slice(2, 3), cells), '');
  const install = cell('os-install', 'n1', 'stale');
  const upgrade = impactText(manifest, [install, ...cells], [install, ...cells]);
  assert.match(upgrade, /^3 finished steps run again/);
  assert.match(upgrade, /^Your data stays: os-install /m);
  const named = impactText(manifest, [install], [install], step => step === 'os-install');
  assert.match(named, /^A finished step runs again[\s\S]*os-install/);
  assert.doesNotMatch(named, /Your data stays/);
});
