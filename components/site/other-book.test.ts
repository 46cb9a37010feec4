import assert from 'node:assert/strict';
import { globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { publishSite } from '../../runner/publish/publish-site.ts';

const PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>';
const BOOK = {
  'public/pictures/network.svg': PICTURE,
  // One of our own pages has this address.
  'content/docs/plan.mdx': `---
title: The weekend
description: What to do on Saturday.
---

![The network](/pictures/network.svg)

\`\`\`sh show="look" on="all"
uptime
\`\`\`
`,
};

test("the site of somebody else's book has its own files, and nothing of ours", async t => {
  const book = mkdtempSync(join(tmpdir(), 'kfs-other-'));
  t.after(() => rmSync(book, { recursive: true }));
  for (const [name, text] of Object.entries(BOOK)) {
    mkdirSync(dirname(join(book, name)), { recursive: true });
    writeFileSync(join(book, name), text);
  }
  const out = join(book, 'site');
  await publishSite({ book, base: '/', out });
  const read = (file: string) => readFileSync(join(out, file), 'utf8');
  assert.deepEqual(globSync('*/index.html', { cwd: out }).map(dirname).sort(), [
    'plan',
    'progress',
    'trouble',
  ]);
  assert.deepEqual(globSync('{pictures,recordings}/*', { cwd: out }), ['pictures/network.svg']);
  assert.equal(read('pictures/network.svg'), PICTURE);
  assert.ok(readdirSync(out).includes('.nojekyll'));
  assert.match(read('plan/index.html'), /What to do on Saturday.*kfs start --book/s);
  const OURS =
    /Kubernetes|npm start|kfs health|failover|share\.png|lab machine|Plan page|["'`]\/(cluster|machine)\/|plan\.view/;
  const found = globSync('**/*.{html,js,json,svg}', { cwd: out }).flatMap(file =>
    (OURS.exec(read(file))?.slice(0, 1) ?? []).map(words => `${file}: ${words}`),
  );
  assert.deepEqual(found, []);
});
