import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seeded } from '../../base/testing/seeded.ts';
import { editMachines } from './edit-machines.ts';
import { parsePlan } from './load.ts';
import { ONE, THREE } from './testing/plans.ts';

const own = (n: number) => [`name: n${n}`, `mac: 52:54:00:00:00:0${n}`, `address: 192.0.2.2${n}`];
const NEW = {
  name: 'n9',
  mac: '52:54:00:00:00:09',
  address: '192.0.2.29',
  roles: ['node'],
  disk: '/dev/sda',
  data: [],
  power: 'manual',
};

test('however the list is written, the other machines keep their values and comments', () => {
  const { below, oneOf } = seeded(7);
  for (let round = 0; round < 100; round++) {
    const flow = below(3) === 0;
    const pad = flow ? '  ' : oneOf('', '  ', '    ');
    const items = [1, 2, 3, 4].map(n => {
      const plain = [
        `roles: &roles [${n === 1 ? 'etcd, control, ' : ''}node]`,
        `disk: &disk /dev/nvme${n}n1`,
      ];
      const rest =
        n < 3 ? plain : oneOf(plain, [`<<: *m${n - 1}`], ['<<: [*m2]'], ['roles: *roles', 'disk: *disk']);
      const fields = oneOf([...own(n), ...rest], [...rest, ...own(n)]);
      const inLine = `&m${n} {${fields.join(', ')}}`;
      const inBlock = [`&m${n}`, ...fields].join(`\n${pad}  `);
      const item = flow
        ? inLine + (n < 4 ? ',' : oneOf('', ','))
        : `-${oneOf(' ', `\n${pad}  `)}${oneOf(inLine, inBlock)}`;
      return `${oneOf('', `${pad}# above ${n}\n`)}${pad}${item}\n${oneOf('', '\n', `${pad}  # below ${n}\n`)}`;
    });
    const list = flow ? ` [\n${items.join('')}]` : `\n${items.join('')}`;
    const whole = `${ONE.split('machines:')[0]}machines:${list}`;
    const text = oneOf(whole, whole.trimEnd()).replaceAll('\n', oneOf('\n', '\r\n'));
    const { machines } = parsePlan(text, 'c').plan ?? assert.fail(text);
    const gone = oneOf('n2', 'n3', 'n4');
    const edits = [{ removeMachine: gone }, { addMachine: NEW }];
    const after = editMachines(text, oneOf(edits, edits.toReversed()), 'c');
    assert.deepEqual(after.plan.machines, [...machines.filter(({ name }) => name !== gone), NEW], text);
    assert.deepEqual(after.text.match(/#.*/g), text.match(/#.*/g), text);
  }
});

test('a plan that is written as JSON can be changed', () => {
  for (const indent of [0, 2]) {
    const text = JSON.stringify({ format: 2, ...parsePlan(ONE, 'c').plan }, null, indent);
    const added = editMachines(text, [{ addMachine: NEW }], 'c');
    assert.deepEqual(
      JSON.parse(editMachines(added.text, [{ removeMachine: 'n9' }], 'c').text),
      JSON.parse(text),
    );
  }
});

test("a refused change names the new machine's key, or a line of the file as it is", () => {
  assert.throws(() => editMachines(ONE, [{ addMachine: { ...NEW, address: '192.0.2.21' } }], 'c'), {
    code: 'plan-invalid',
    message: /\n {2}`address=` of the new machine n9: n9 has 192.0.2.21, and so has n1/,
  });
  assert.throws(
    () => editMachines(THREE, [{ removeMachine: 'n2' }], 'c'),
    /c:24:12: 2 machines have the role etcd/,
  );
});
