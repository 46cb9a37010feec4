import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../../base/testing/assert-none.ts';
import { readBook } from '../../../runner/book/compile.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { STEPS } from '../../known-steps.ts';
import { ALERT_KINDS } from './alert-kinds.ts';
import { cureOfTest } from './cures.ts';
import { PAGES } from './pages.ts';
import { SUBJECTS } from './parts.ts';

const book = await readBook(CHECKOUT);

test('every cure and every part leads to a page and a heading of the book', () => {
  const places = book.chapters.flatMap(({ page, parsed }) => [
    `${page.slug}/`,
    ...parsed.headings.map(({ anchor }) => `${page.slug}/#${anchor}`),
  ]);
  const links = [
    ...Object.values(PAGES),
    ...[...ALERT_KINDS.values()].map(({ page }) => page),
    ...SUBJECTS.map(({ chapter }) => chapter),
  ];
  assertNone(links, ({ path }) => !places.includes(path));
});

test('every part waits for a step of the chapter that it names', () => {
  for (const { step, chapter } of SUBJECTS) {
    const found = book.manifest.steps.find(({ id }) => id === step);
    assert.ok([`${found?.chapter}/`, `${found?.page}/`].includes(chapter.path), step);
  }
});

test('a test of kfs-status that the book installs has a cure of its own', () => {
  const paths = book.manifest.steps.flatMap(({ files }) => files.map(({ path }) => path));
  const names = paths.flatMap(path => /^\/etc\/kfs\/(?:status|cluster)\.d\/(.+)\.sh$/.exec(path)?.[1] ?? []);
  assert.ok(names.includes('etcd'));
  assertNone(names, name => cureOfTest(name, 'n1').next.includes('status.d'));
});

test('health and joining agree on the step that brings volumes', () => {
  assert.equal(STEPS.health.volumes, book.manifest.hooks.volumes);
});
