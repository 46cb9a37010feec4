/** A mistake in `book.yaml` gets a message with its line. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readBook } from './compile.ts';
import { referenceFindings } from './rules/references.ts';
import { bookFolder, step } from './testing/books.ts';

const PARTS = 'parts: [{ slug: part, title: P, chapters: [{ slug: one, title: One }] }]';
const ROUTE = 'routes:\n  - { name: r, title: R, about: A';

/** Each text begins on line 2. */
const MISTAKES: [string, RegExp][] = [
  ['procedrues: {}', /^2: there is no key `procedrues`.*did you mean `procedures`/],
  ['hooks:\n  config: go\n  other: go', /^4: there is no key `hooks.other`.*one of config, remove/],
  ['hooks: [go]', /^2: `hooks` has the wrong form.*keys with values/],
  ['hooks:\n  remove: gone', /^3: `hooks.remove` names `gone`, which is no step/],
  ['parts: { slug: ops }', /^2: `parts` has the wrong form.*a list/],
  ['parts:\n  - title: P', /^3: `parts\[0\].slug` is missing/],
  ['parts:\n  - slug: part\n    numbered: no', /^4: .*true or false/],
  ['parts:\n  - slug: part\n    chapters:\n      - { slug: one, end: E }', /^5: .*did you mean `ends`/],
  [
    'parts:\n  - slug: part\n    chapters:\n      - slug: one\n      - slug: one',
    /^6: .*repeats `part\/one`/,
  ],
  [`${ROUTE}, allow: soon }`, /^3: .*a duration/],
  [`${ROUTE}, has: [prat] }`, /^3: .*`prat`, which is no part/],
  [`${ROUTE}, to: part/none }`, /^3: .*`part\/none`, which is no/],
  [`${ROUTE}, lessons: [go] }`, /^3: .*which is no page/],
  [`${ROUTE} }\n  - { name: r, title: S, about: B }`, /^4: .*repeats `r`/],
  ['title: again', /^2: this isn't valid YAML/],
  ['releases:\nadded: [go]', /^$/],
];

for (const [text, expected] of MISTAKES)
  test(`book.yaml with ${JSON.stringify(text.slice(-50))}`, async t => {
    const { outline, manifest } = await readBook(
      bookFolder(t, {
        'content/book.yaml': `title: T\n${text}\n${text.startsWith('parts') ? '' : PARTS}\n`,
        'content/docs/part/one.mdx': step('go', 'true'),
      }),
    );
    const found = [...outline.findings, ...referenceFindings(outline, manifest)];
    assert.match(
      found.map(({ place, what, mend }) => `${place.line}: ${what}; ${mend}`).join('\n'),
      expected,
    );
    assert.ok(found.length <= 1);
  });
