import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileChapter } from '../chapter.ts';
import { changesInShow, foreignNamespaces } from './read-only.ts';

const compiled = (fence: string, text: string) =>
  compileChapter(`\`\`\`sh ${fence} on="workstation"\n${text}\n\`\`\`\n`, 'content/docs/part/page.mdx');

const rulesOf = (fence: string, text: string) =>
  compiled(fence, text)
    .steps.flatMap(step => [...changesInShow(step), ...foreignNamespaces(step)])
    .map(({ rule }) => rule);

test('a read-only step may look, and may not delete, restart, or push', () => {
  for (const text of [
    'kubectl --namespace=book delete pod web',
    "trap 'here delete pods --all' EXIT",
    "ssh n1 'sudo systemctl restart etcd.service'",
    'git push --quiet',
    'sudo rm /etc/hosts',
  ])
    assert.deepEqual(rulesOf('show="one"', text), ['read-only'], text);
  for (const text of [
    'kubectl wait pod/web --for=delete',
    'git push --dry-run',
    'systemctl cat etcd.service',
  ])
    assert.deepEqual(rulesOf('show="one"', text), [], text);
});

test("a lesson deletes no namespace that could be the reader's", () => {
  assert.deepEqual(rulesOf('event="one" optional="lesson"', 'kubectl delete namespace token'), [
    'own-namespace',
  ]);
  assert.deepEqual(rulesOf('event="one" optional="drill"', 'kubectl delete --wait ns/token'), [
    'own-namespace',
  ]);
  assert.deepEqual(rulesOf('event="one" optional="lesson"', 'kubectl delete namespace kfs-token'), []);
});

test('a show that becomes the event of a lesson needs no check, and keeps its runs', () => {
  const [show, lesson, event] = ['show="one"', 'event="one" optional="lesson"', 'event="one"'].map(fence =>
    compiled(fence, 'git push'),
  );
  assert.equal(lesson!.steps[0]!.digest, show!.steps[0]!.digest);
  assert.deepEqual(
    [lesson, event].map(one => one!.findings.map(({ rule }) => rule)),
    [[], ['step-check']],
  );
});
