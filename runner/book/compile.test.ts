import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KfsError } from '../../base/errors.ts';
import { compileBook, findStep, readBook, readOutline, stepById } from './compile.ts';
import { BookError } from './finding.ts';
import { bookFolder, brief, fence, step } from './testing/books.ts';

const page = (title: string, text: string): string =>
  `---\ntitle: ${title}\ndescription: d\n---\n\n${text}\n`;
const YAML = `title: Book
parts:
  - slug: one
    title: First part
    chapters:
      - { slug: b, title: B }
      - { slug: later, title: Later }
      - { slug: a, title: A }
  - slug: end
    title: Appendices
    numbered: false
    chapters:
      - { slug: z, title: Z }
`;

test('a book with an outline has its order, titles and numbers', async context => {
  const dir = bookFolder(context, {
    'content/book.yaml': YAML,
    'content/docs/index.mdx': page('Home', 'x'),
    'content/docs/one/01-a.mdx': page('A', fence('gate="ga" on="first"', 'true')),
    'content/docs/one/07-b.mdx': page('B', fence('gate="gb" on="first"', 'true')),
    'content/docs/one/_draft.mdx': page('Draft', fence('gate="ga" on="first"', 'true')),
    'content/docs/end/z.md': page('Z', 'x'),
  });
  const manifest = await compileBook(dir);
  assert.deepEqual(manifest.parts, [
    { slug: 'one', title: 'First part', chapters: ['one/b', 'one/a'] },
    { slug: 'end', title: 'Appendices', chapters: ['end/z'] },
  ]);
  assert.deepEqual(
    manifest.chapters.map(({ slug, number, title, part, file }) => [slug, number, title, part, file]),
    [
      ['one/b', '1.1', 'B', 'one', 'content/docs/one/07-b.mdx'],
      ['one/a', '1.3', 'A', 'one', 'content/docs/one/01-a.mdx'],
      ['end/z', '', 'Z', 'end', 'content/docs/end/z.md'],
    ],
  );
  assert.deepEqual(
    manifest.steps.map(one => one.id),
    ['gb', 'ga'],
  );
  const { outline } = await readOutline(dir);
  assert.deepEqual(
    outline.parts[0]?.chapters.map(({ slug, file }) => [slug, file !== undefined]),
    [
      ['one/b', true],
      ['one/later', false],
      ['one/a', true],
    ],
  );
});

test('a folder without an outline is read by name, be it content/docs or the chapters themselves', async context => {
  const files = {
    '02-two/01-b.mdx': page('B', fence('gate="gb" on="first"', 'true')),
    '01-one/02-a.mdx': page('A', ''),
    '01-one/01-z.mdx': page('Z', ''),
    'top.mdx': page('Top', ''),
  };
  const bare = await compileBook(bookFolder(context, files));
  const below = Object.entries(files).map(([path, text]) => [`content/docs/${path}`, text]);
  const whole = await compileBook(bookFolder(context, Object.fromEntries(below)));
  const slugs = ['one/z', 'one/a', 'two/b', 'top'];
  for (const manifest of [bare, whole])
    assert.deepEqual(
      manifest.chapters.map(chapter => chapter.slug),
      slugs,
    );
  assert.equal(bare.steps[0]?.place.file, '02-two/01-b.mdx');
  assert.equal(whole.steps[0]?.place.file, 'content/docs/02-two/01-b.mdx');
});

const emptyPages = (...paths: string[]) =>
  Object.fromEntries(paths.map(path => [`content/docs/${path}`, '---\ntitle: T\n---\n']));

test('without an outline, numbers in names count as numbers, and a folder begins with its index', async context => {
  const files = [
    '1-a/index.md',
    '1-a/2-b.mdx',
    '1-a/10-c.mdx',
    '2-d/step9.mdx',
    '2-d/step10.mdx',
    '10-e/f.mdx',
  ];
  const { chapters } = await compileBook(bookFolder(context, emptyPages(...files)));
  assert.deepEqual(
    chapters.map(({ file }) => file.replace('content/docs/', '')),
    files,
  );
});

test('a book.yaml without parts leaves the order to the names', async context => {
  const files = { ...emptyPages('1-b.mdx', '2-a.mdx'), 'content/book.yaml': 'title: Mine' };
  const { outline, manifest, findings } = await readBook(bookFolder(context, files));
  assert.deepEqual(
    [outline.title, manifest.chapters.map(({ slug }) => slug), findings],
    ['Mine', ['b', 'a'], []],
  );
});

test('two files with one address are refused, and so is a part that another one interrupts', async context => {
  const said = async (files: Record<string, string>) =>
    brief((await readBook(bookFolder(context, files))).findings).join('\n');
  assert.match(
    await said(emptyPages('02-a.mdx', '04-a.mdx')),
    /04-a.mdx:1:1 .* same address as 02-a.mdx, \/a\/$/,
  );
  assert.match(await said(emptyPages('a.md', 'a/index.mdx')), /same address as a.md/);
  assert.match(await said(emptyPages('index.md', 'index.mdx')), /same address as index.md, \/$/);
  assert.match(
    await said({
      ...emptyPages('p/1-a.mdx', 'p/2-a.mdx'),
      'content/book.yaml': 'parts: [{ slug: p, chapters: [{ slug: a }] }]',
    }),
    /^[^\n]*2-a.mdx:1:1 .* same address as p\/1-a.mdx[^\n]*$/,
  );
  assert.match(
    await said(emptyPages('1-a.mdx', '2-p/b.mdx', '3-c.mdx')),
    /3-c.mdx:1:1 .* same part as 1-a.mdx/,
  );
  assert.match(await said(emptyPages('1-p/a.mdx', '2-p/b.mdx')), /2-p\/b.mdx:1:1 .* same part as 1-p\/a.mdx/);
});

test('every problem of a book is in one error, in reading order', async context => {
  const dir = bookFolder(context, {
    'one/1.mdx': page('One', `${step('a', 'x')}\n${fence('step="b" on="first"', 'x')}`),
    'one/2.mdx': page('Two', `${step('a', 'x')}\n${step('c', 'x', 'on="first" needs="c d"')}`),
    'one/3.mdx': page('Three', `<\n${step('d', 'x')}`),
  });
  const error = await compileBook(dir).catch((thrown: unknown) => thrown);
  assert.ok(error instanceof BookError && error instanceof KfsError);
  assert.equal(error.code, 'book-invalid');
  assert.deepEqual(brief(error.findings), [
    'one/1.mdx:14:1 step-check: step `b` has no check',
    'one/2.mdx:6:1 step-duplicate: `a` is already used at one/1.mdx:6:1',
    'one/2.mdx:14:1 needs: `c` needs `c`, which is itself',
    "one/3.mdx:6:1 syntax: the chapter isn't valid MDX",
  ]);
  for (const finding of error.findings.slice(1))
    assert.match(error.message, new RegExp(finding.what.slice(0, 10)));
  assert.equal((await readBook(dir)).manifest.steps.length, 4);
});

test('`unless` must name a group of alternatives', async context => {
  const steps = [
    ['a', 'either="way"'],
    ['b', 'unless="way"'],
    ['c', 'unless="wya"'],
  ];
  const text = steps.map(([id, attribute]) => step(id!, 'x', `on="first" ${attribute}`)).join('\n');
  const { findings } = await readBook(bookFolder(context, { 'one/1.mdx': page('One', text) }));
  assert.deepEqual(
    findings.map(({ what }) => what),
    ['`c` has unless="wya", but no step has either="wya"'],
  );
});

test('an outline is held to what is there', async context => {
  const dir = bookFolder(context, {
    'content/book.yaml': YAML,
    'content/docs/index.mdx': page('Home', step('home', 'x')),
    'content/docs/one/lost.mdx': page('Lost', ''),
  });
  assert.deepEqual(brief((await readBook(dir)).findings), [
    "content/docs/one/lost.mdx:1:1 outline: the page isn't in the outline",
    "content/docs/index.mdx:6:1 outline: step `home` is on a page that doesn't belong to a chapter",
  ]);
  const broken = bookFolder(context, {
    'content/book.yaml': 'parts: [',
    'content/docs/a.mdx': page('A', ''),
  });
  assert.deepEqual(brief((await readBook(broken)).findings), [
    "content/book.yaml:1:9 outline: this isn't valid YAML: Flow sequence in block collection must be sufficiently indented and end with a ]",
  ]);
});

test('an id that is also the name of a part is refused', async context => {
  const dir = bookFolder(context, { 'one/1.mdx': page('One', step('one', 'x')) });
  assert.deepEqual(brief((await readBook(dir)).findings), [
    'one/1.mdx:6:1 step-duplicate: `one` is also the name of a part',
  ]);
});

test('a folder that is not there says so', async () => {
  await assert.rejects(compileBook('/nowhere/at/all'), {
    code: 'book-invalid',
    message: /there is no book in/,
  });
});

test('a step is found by its id', async context => {
  const manifest = await compileBook(bookFolder(context, { 'one/1.mdx': page('One', step('a', 'x')) }));
  assert.equal(stepById(manifest, 'a').id, 'a');
  assert.equal(findStep(manifest, 'b'), undefined);
  assert.throws(() => stepById(manifest, 'b'), { code: 'step-unknown' });
});
