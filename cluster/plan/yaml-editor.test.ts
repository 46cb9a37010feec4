import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { parse } from 'yaml';
import type { PlanPath } from './issue.ts';
import { valueAt } from './shape.ts';
import { YamlEditor } from './yaml-editor.ts';

/** Each line, after the path of what begins in it. */
const LINES = `name|name: home
net|net:
net.router|    router: "192.0.2.1"
net.dns|    dns:
net.dns.0|    - one
net.dns.1|    - 'two'
net.empty|    empty:
api|api: {
api.name|  name: k,
api.ports|  ports: [1, 2]
api|  }
none|none: []
list|list:
list.0|  - &first
list.0.name|    name: n1
list.0.roles|    roles: &roles [a, b]
list.1|  - {name: n2, roles: *roles}
list.2|  -
list.2.<<|    <<: *first
list.2.name|    name: n3`
  .split('\n')
  .map(line => line.split('|') as [string, string]);

const pathOf = (text: string): PlanPath =>
  text.split('.').map(step => (/\d/.test(step) ? Number(step) : step));
const isWithin = (path: string, other: string) => `${path}.`.startsWith(`${other}.`);

/** For each line: the indentation of a comment above it, and whether it ends in one. */
const styles = fc.array(fc.tuple(fc.option(fc.integer({ min: 1, max: 6 }), { freq: 2 }), fc.boolean()), {
  minLength: LINES.length,
  maxLength: LINES.length,
});
// A change of the first item also changes its aliases, as in an editor.
const places = fc.constantFrom(
  ...LINES.map(([path]) => path).filter(path => !/^list\.0\.|<</.test(path)),
  ...['new', 'new.deep.0', 'net.dns.2', 'net.empty.new', 'api.new', 'api.ports.2', 'none.0', 'list.3'],
);
const values = fc.constantFrom<unknown>(undefined, 7, '7', 'a: #b', 'two\nlines', [], ['x'], [{ a: ['b'] }], {
  a: 1,
});

test('an edit changes only its own value, and keeps every comment outside the lines that it removes', async () => {
  const edit = fc.property(styles, places, values, (style, place, value) => {
    const path = pathOf(place);
    const kept: string[] = [];
    const lines = LINES.map(([at, line], index) => {
      const [indent, endsInOne] = style[index]!;
      const [above, behind] = [
        indent === null ? '' : `# above ${index}.`,
        endsInOne ? `# behind ${index}.` : '',
      ];
      const isFirst = !isWithin(LINES[index - 1]?.[0] ?? '', place);
      const staysInLine =
        value !== undefined && LINES.filter(([other]) => isWithin(other, place)).length === 1;
      if (!isWithin(at, place) || isFirst) kept.push(above);
      if (!isWithin(at, place) || staysInLine) kept.push(behind);
      return `${above && `${' '.repeat(/^\w/.test(line) ? indent! - 1 : indent!)}${above}\n`}${line}   ${behind}\n`;
    });
    const editor = new YamlEditor(`${lines.join('')}# the end\n`);
    const expected = JSON.parse(JSON.stringify(editor.data()));
    fc.pre(value === undefined ? valueAt(expected, path) !== undefined : place !== 'list.0');
    let holder = expected;
    for (const [index, step] of path.slice(0, -1).entries())
      holder = holder[step] ??= typeof path[index + 1] === 'number' ? [] : {};
    if (value !== undefined) holder[path.at(-1)!] = value;
    else if (Array.isArray(holder)) holder.splice(Number(path.at(-1)), 1);
    else holder[path.at(-1)!] = place === 'list.2.name' ? 'n1' : undefined;

    if (value === undefined) editor.remove(path);
    else editor.set(path, value);
    const text = String(editor);
    assert.deepEqual(parse(text, { merge: true }), JSON.parse(JSON.stringify(expected)), text);
    for (const comment of [...kept, '# the end']) assert.ok(text.includes(comment), `${comment} in\n${text}`);
  });
  await fc.assert(edit, { seed: 1, numRuns: 300 });
});

test('a byte order mark stays, and so do the comments of a text without values', () => {
  const editor = new YamlEditor('\ufeff# mine\r\n');
  editor.set(['a', 'b'], 1);
  assert.equal(String(editor), '\ufeff# mine\r\n\r\na:\r\n  b: 1\r\n');
});
