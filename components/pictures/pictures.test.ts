/** The pictures of the book, as its pages import them: what they name is what the chapter sets up or what it printed. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { describe, it } from 'node:test';
import { readOutline } from '../../runner/book/compile.ts';
import { recordSchema } from '../../runner/publish/record-file.ts';
import { pieces } from '../build/pieces.ts';
import { fill } from './recorded.ts';
import type { Sequence } from './sequence.ts';

const content = resolve(import.meta.dirname, '../../content');
const read = (page: string) => readFileSync(join(content, 'docs', page), 'utf8');
const pages = globSync('**/*.mdx', { cwd: join(content, 'docs') });
const { outline } = await readOutline(dirname(content));
const chapterOf = (page: string) =>
  outline.parts
    .flatMap(part => part.chapters)
    .find(one => [one, ...one.pages].some(({ file }) => file === page));

const { steps } = recordSchema.parse(JSON.parse(readFileSync(join(content, 'record.json'), 'utf8')));
const printed = Object.fromEntries(Object.entries(steps).map(([id, { output = '' }]) => [id, output]));

const IMPORT = /^import \{ ([\w, ]+) \} from '(.+\/pictures\/.+\.ts)';$/gm;
const shown = pages.flatMap(page =>
  [...read(page).matchAll(IMPORT)].flatMap(([, names = '', file = '']) =>
    names.split(', ').map(name => ({ page, name, file: resolve(content, 'docs', dirname(page), file) })),
  ),
);

const textsOf = (drawn: unknown): string[] =>
  typeof drawn === 'string' ? [drawn] : Object.values(drawn ?? {}).flatMap(textsOf);

describe('the pictures of the book', () => {
  it('are on its pages', () => assert.notEqual(shown.length, 0));

  for (const { page, name, file } of shown)
    it(`${name} shows what ${page} is about`, async () => {
      const { [name]: picture } = (await import(file)) as Record<string, Sequence>;
      assert.ok(picture && read(page).includes(`of={${name}}`));

      const texts = textsOf(picture);
      const code = texts.flatMap(text => pieces(text).flatMap(piece => (piece.code ? [piece.text] : [])));
      const chapter = pages.filter(other => chapterOf(other) === chapterOf(page)).map(read);
      const known = [...chapter, ...Object.values(printed)];
      assert.deepEqual(
        code.filter(text => !known.some(source => source.includes(text))),
        [],
      );

      for (const [value, { otherwise }] of Object.entries(picture.values ?? {}))
        assert.notEqual(fill(`{${value}}`, picture.values, printed), otherwise, `the record has no ${value}`);
    });
});
