/** These fail when a step of the book writes something that `kfs explain` couldn't attribute to it. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { assertNone } from '../../../base/testing/assert-none.ts';
import { effectsOf } from '../../../runner/book/effects.ts';
import { expandBody } from '../../../runner/book/files.ts';
import { UNKNOWN } from '../../../runner/book/shell/expand.ts';
import { parseShell } from '../../../runner/book/shell/parse.ts';
import { commandsOf } from '../../../runner/book/shell/tree.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { manifest } from '../../testing/book.ts';
import { isBelow } from './claims.ts';
import { type ExplainedMachine, findingsOf } from './model/model.ts';
import { matcher, readNotes } from './notes.ts';
import { ROOTS } from './scene.ts';

const notes = readNotes();
const recording: ExplainedMachine = JSON.parse(
  readFileSync(join(CHECKOUT, 'public/recordings/machine.json'), 'utf8'),
);
const steps = manifest.steps
  .filter(({ exercise }) => !exercise)
  .map(step => {
    const variables = Object.fromEntries(step.variables.map(name => [name, `$${name}`]));
    return { ...step, effects: effectsOf(step.text, step.on === 'workstation' ? step.on : 'n1', variables) };
  });

test('every file in the one form is found, with the contents that the shell gives it', () => {
  for (const { id, on, files, effects } of steps)
    for (const { path, body } of on === 'workstation' ? [] : files) {
      const found = effects.find(effect => effect.does === 'write' && effect.path === path);
      assert.deepEqual(
        found && 'source' in found && found.source,
        { text: expandBody(body, {}) },
        `${id}: ${path}`,
      );
    }
});

test('no step writes to a computed name, or unpacks an unknown archive, where every file needs a reason', () => {
  const vague = steps.flatMap(({ id, effects }) =>
    effects
      .filter(effect =>
        effect.does === 'unpack'
          ? !effect.archive
          : /^(write|link)$/.test(effect.does) && 'path' in effect && effect.path.includes(UNKNOWN),
      )
      .flatMap(effect => ('path' in effect && isBelow(effect.path, ROOTS) ? [`${id}: ${effect.path}`] : [])),
  );
  assert.deepEqual(vague, []);
});

test('every binary that a step installs can be compared with the mirror', () => {
  const uncompared = steps.flatMap(({ id, effects }) =>
    effects.flatMap(effect =>
      effect.does === 'write' && isBelow(effect.path, ['/usr/local/bin', '/opt']) && !effect.source
        ? [`${id}: ${effect.path}`]
        : [],
    ),
  );
  assert.deepEqual(uncompared, []);
});

/** Only a step of an earlier edition writes these. */
const EARLIER = ['/usr/local/sbin/kfs-rbd'];

// Another program than those in effects-of-programs.ts may write a file, as `ssh-keygen -f` would.
test('every path in a command or a check is one that a step, the image, or content/machine.yaml accounts for', () => {
  const known = [
    ...steps.flatMap(({ effects }) =>
      effects.flatMap(effect => ('path' in effect && effect.does !== 'chmod' ? [effect.path] : [])),
    ),
    ...recording.items.map(({ name }) => name),
    ...EARLIER,
  ];
  const unpacked = steps.flatMap(({ effects }) =>
    effects.flatMap(effect => {
      if (effect.does !== 'unpack' || !effect.archive) return [];
      return effect.archive.members.map(({ name }) => join(effect.path, name));
    }),
  );
  const fits = matcher({});
  const isKnown = (path: string) =>
    known.some(one => one.startsWith(path)) ||
    isBelow(path, unpacked) ||
    notes.created.some(note => fits(note.path, path));
  const unknown = steps.flatMap(({ id, on, text, check }) =>
    [...commandsOf(parseShell(`${text}${check?.text ?? ''}`))]
      .filter(({ words }) => on !== 'workstation' || words.some(({ value }) => /^(ssh|at)$/.test(value)))
      .flatMap(({ words }) =>
        words.flatMap(({ value }) => value.match(/(?<![\w./$}-])\/(etc|usr\/local|opt)\/[\w./@-]*\w/g) ?? []),
      )
      .filter(path => !isKnown(path))
      .map(path => `${id}: ${path}`),
  );
  assert.deepEqual([...new Set(unknown)], []);
});

test('the notes and the recording name only steps that exist', () => {
  const ids = new Set(manifest.steps.map(({ id }) => id));
  const named = [
    ...[...notes.created, ...notes.units].flatMap(({ step }) => step ?? []),
    ...recording.origins.flatMap(({ href }) => href?.split('#step-')[1] ?? []),
  ];
  assertNone(named, id => !ids.has(id));
});

test('the recorded machine has nothing unexplained, and no key', () => {
  assert.ok(recording.items.length > 500);
  assert.deepEqual(findingsOf(recording), []);
  assert.doesNotMatch(JSON.stringify(recording), /PRIVATE KEY-----|AQ[\w+/]{36}==/);
});
