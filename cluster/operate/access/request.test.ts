import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seeded } from '../../../base/testing/seeded.ts';
import { accountPrefix, isSamePerson, readPerson, readRequest, type Typed } from './request.ts';

const read = (typed: Partial<Typed>) => readRequest({ for: 'me', namespace: 'blog', ...typed });

test('a name is the same however it is spaced, composed, or capitalized', () => {
  assert.ok(isSamePerson(readPerson('  Zoe\u0308   Berg '), readPerson('ZOË BERG')));
  assert.ok(!isSamePerson(readPerson('李明'), readPerson('王芳')));
  assert.deepEqual(['Zoë Berg', 'me@example.org', '李明'].map(accountPrefix), [
    'zoe-berg-',
    'me-example-org-',
    'person-',
  ]);
  for (const text of ['', ' ', 'a\u001b[2J', '--list'])
    assert.throws(() => readPerson(text), /isn't a person's name/);
});

test('every name gives an account whose name fits into a label', () => {
  const letters = [...'aZ9 -._@éßøİﬃ½李Я😀'];
  const { below } = seeded(1);
  for (let round = 0; round < 1000; round++) {
    const name = Array.from({ length: below(100) }, () => letters[below(letters.length)]).join('');
    assert.match(accountPrefix(name), /^[a-z0-9][-a-z0-9]{0,53}-$/, name);
  }
});

test('times and amounts are read as people write them', () => {
  const days = (expires?: string) => read({ expires }).seconds / 86_400;
  assert.deepEqual(
    [undefined, '12h', '30d', '2 Weeks', '6 months', '1y'].map(days),
    [90, 0.5, 30, 14, 180, 365],
  );
  const memory = (text: string) => read({ memory: text }).quota['limits.memory'];
  const typed = ['512m', '512Mi', '4G', '1,5 GB', '2 GiB'];
  assert.deepEqual(typed.map(memory), ['512Mi', '512Mi', '4096Mi', '1536Mi', '2048Mi']);
  assert.deepEqual(read({ cpu: '0.5', storage: '0' }).quota, {
    'requests.cpu': '500m',
    'requests.storage': '0Mi',
  });
  assert.equal(read({ namespace: ' Blog' }).namespace, 'blog');
});

test('a mistake names its option', () => {
  const mistakes: [Partial<Typed>, RegExp][] = [
    [{ namespace: undefined }, /--for needs a namespace/],
    [{ namespace: 'my blog' }, /can't be the name of a namespace/],
    [{ memory: '4' }, /--memory 4 isn't a size/],
    [{ memory: '100Mi' }, /less than the 256Mi/],
    [{ storage: '-1G' }, /--storage -1G isn't a size/],
    [{ cpu: '0' }, /--cpu 0/],
  ];
  for (const expires of ['30', '3m', '2y', 'never']) mistakes.push([{ expires }, /--expires .* a year/]);
  for (const [typed, message] of mistakes) assert.throws(() => read(typed), message);
});
