import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { TestCluster, writes } from '../../cluster/observe/explain/testing/cluster.ts';
import { step } from '../../runner/book/testing/books.ts';
import { directoryText, findingsText, itemText } from './explain.ts';

test('hostile names stay text, and an edit shows its place and the way to undo it', async t => {
  const cluster = new TestCluster(t);
  const { root } = cluster;
  await cluster.edition([step('counts', writes('/etc/counts', '1\n2\n3\n4\n5\n6\n7\n8\n9\n'))]);
  cluster.ran(['counts']);
  root.write('/etc/counts', '1\n2\n3\n4\nfive\n6\n7\n8\n9\n');
  root.link('/etc/a\x1b[2J\n✔ fine\u202e\x9b; reboot', '\x1b]0;title\x07');
  writeFileSync(Buffer.concat([Buffer.from(`${root.path}/etc/b`), Buffer.from([0xff])]), '');
  root.start('x.service', { pid: 9, binary: '/\x1b[1m', port: 9 });
  const { explained, item } = await cluster.explain();

  const findings = findingsText(explained);
  assert.match(findings, /^✘ unexplained +file +\/etc\/a\\x1b\[2J\\x0a✔ fine\\u\{202e\}\\x9b; reboot /);
  assert.match(findings, /\/etc\/b\\u\{dcff\}/);
  assert.match(findings, /can’t account for 5 things on n1/);
  const all = [
    findings,
    directoryText('/', explained.items, explained),
    ...explained.items.map(one => itemText(one, explained)),
  ];
  assert.doesNotMatch(all.join('').replaceAll('\n', ''), /[\p{Cc}\p{Cf}\p{Cs}]/u);
  assert.doesNotMatch(all.join(''), /sudo less .*reboot/);
  assert.match(
    itemText(item('/etc/counts'), explained),
    / {2}…\n {2}3\n {2}4\n- 5\n\+ \(1 line, not shown\)\n {2}6\n {2}7\n {2}…\n.*kfs run counts --force --on n1/s,
  );
});
