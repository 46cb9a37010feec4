import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseStatus } from './status.ts';

const parse = (output: string, status = 0, timedOut = false) => parseStatus({ output, status, timedOut });

test('each line of kfs-status is a row, also with a long name or without a report', () => {
  assert.deepEqual(parse('ok   certificates  until May\nBAD  control      \n', 1), [
    { name: 'certificates', ok: true, text: 'until May' },
    { name: 'control', ok: false, text: 'no report, so the test may have run out of time' },
  ]);
});

test('a report cannot steer a terminal', () => {
  assert.equal(parse('ok   units \x1b[2J\x1b]0;title\x07a\rb\u202ec\x9b\n')![0]!.text, 'a b c');
});

test('a kfs-status that cannot run, ends early, or hangs is a failure', () => {
  const last = (...args: Parameters<typeof parse>) => parse(...args)!.at(-1)!;
  assert.deepEqual(last('sudo: a password is required\n', 1), {
    name: 'kfs-status',
    ok: false,
    text: 'sudo: a password is required',
  });
  assert.equal(last('ok   disks  used\n', 137).ok, false);
  assert.equal(last('').ok, false);
  assert.match(last('ok   disks  used\n', 143, true).text, /no result within/);
});
