import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileChapter } from './chapter.ts';
import { placeNotes } from './notes.ts';
import { step } from './testing/books.ts';

const TEXT = `cat <<EOF
apiVersion: v1
kind: Role
---
# Connects the two.
apiVersion: v1
kind: RoleBinding
EOF`;

const page = (notes: string, text = TEXT, of = 's') =>
  compileChapter(`${step('s', text)}\n<Notes of="${of}">\n\n${notes}\n\n</Notes>\n`, 'c.mdx');
const lines = (notes: string, text?: string) =>
  placeNotes(page(notes, text))
    .notes.get('s')
    ?.map(({ line }) => line);

test('a note finds its line by text, and takes the comment and the apiVersion above it along', () => {
  const notes = '- `cat` One.\n- `kind: Role` Two.\n- `Binding` Three.';
  assert.deepEqual(lines(notes), [0, 1, 4]);
  assert.deepEqual(lines(notes, `true\ntrue\n${TEXT}`), [2, 3, 6]);
});

test('notes change nothing about their step', () =>
  assert.deepEqual(page('- `cat` One.').steps, compileChapter(step('s', TEXT), 'c.mdx').steps));

test('a note without exactly one line is a finding at its place', () => {
  const found = (notes: string, of?: string) =>
    placeNotes(page(notes, TEXT, of)).findings.map(({ place, what }) => `${place.line} ${what}`);
  assert.deepEqual(found('- `gone` a\n- `apiVersion` b\n- c\n- `Binding` d\n- `cat` e'), [
    '18 no line of `s` contains `gone`',
    '19 2 lines of `s` contain `apiVersion`',
    '20 this note names no line',
    "22 the line with `cat` isn't below that of the previous note",
  ]);
  assert.deepEqual(found('- `cat` a', 'other'), ['16 this page has no step `other`']);
  assert.deepEqual(found('Words.'), ["16 the notes of `s` aren't one list"]);
});
