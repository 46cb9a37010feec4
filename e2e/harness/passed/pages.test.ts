import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { PassedPages, TRUSTING } from './pages.ts';

const folder = mkdtempSync(join(tmpdir(), 'kfs-pages-'));
const asked = process.env[TRUSTING];
test.after(() => {
  rmSync(folder, { recursive: true });
  if (asked === undefined) delete process.env[TRUSTING];
  else process.env[TRUSTING] = asked;
});

const pages = (what = 'width') => new PassedPages(what, import.meta.filename, folder);

test('a page that has passed a test is known until it is built otherwise', () => {
  process.env[TRUSTING] = '1';
  assert.equal(pages().has('<p>one'), false);
  pages().remember('<p>one');
  assert.equal(pages().has('<p>one'), true);
  assert.equal(pages().has('<p>two'), false);
  assert.equal(pages('contrast').has('<p>one'), false);
});

test('a run that trusts nothing knows no page', () => {
  process.env[TRUSTING] = '1';
  pages().remember('<p>one');
  delete process.env[TRUSTING];
  assert.equal(pages().has('<p>one'), false);
});
