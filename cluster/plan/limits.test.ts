import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatAddress, parseAddress } from './addresses.ts';
import { MAX_BYTES, MAX_MACHINES } from './limits.ts';
import { loadPlan, parsePlan } from './load.ts';
import { ONE, replaced } from './testing/plans.ts';

function planOf(count: number): string {
  const workers = Array.from({ length: count - 1 }, (_, n) => {
    const address = formatAddress(parseAddress('192.0.2.30')! + n);
    return `  - {name: w${n}, mac: 5254.00aa.${1000 + n}, address: ${address}, roles: [node], disk: *disk}\n`;
  });
  return replaced(ONE, 'disk: ', 'disk: &disk ') + workers.join('');
}
const problems = (text: string) =>
  parsePlan(text, 'c')
    .issues.map(({ what, next }) => `${what}: ${next}`)
    .join('\n');

test('the largest plan is valid, and one more machine is refused before all else', () => {
  assert.equal(
    problems(`${replaced(planOf(MAX_MACHINES), '192.0.2.0/24', '192.0.0.0/21')}pods: 10.244.0.0/14`),
    '',
  );
  assert.match(problems(planOf(MAX_MACHINES + 1)), /^the plan has 1001 machines, but the limit is 1000.*$/);
});

test('a file that is too large is refused, even if it has no end', () => {
  assert.match(problems(ONE + '#'.repeat(MAX_BYTES)), /too large/);
  assert.throws(() => loadPlan('/dev/zero'), { code: 'plan-invalid', message: /512 KiB/ });
});

test('the advice for a range that is too small names one that is large enough', () => {
  const found = problems(planOf(300));
  assert.match(found, /larger range, such as a \/15/);
  assert.match(found, /larger subnet, such as a \/23/);
});
