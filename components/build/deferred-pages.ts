/**
 * Leaves the text of the pages out of Vite's bundle, and compiles a page when it's rendered, with the processor that Vite
 * would have used. The bundle has only each page's frontmatter and imports, so it's built sooner and outlasts an edit.
 */
import { join } from 'node:path';
import type { satteri } from '@astrojs/markdown-satteri';
import { createDefaultAstroMetadata, parseFrontmatter } from 'astro/markdown';
import { parseSync } from 'vite';
import type { CompiledBook } from '../../runner/book/compile.ts';
import type { ParsedChapter } from '../../runner/book/parse.ts';

type Processor = ReturnType<typeof satteri>;
type MdxRenderer = Awaited<ReturnType<NonNullable<Processor['createMdxRenderer']>>>;
/** What a page imports, by the names that it uses. */
type Scope = Record<string, unknown>;
type Compiled = (scope: Scope) => { MDXContent(props: unknown): unknown; getHeadings(): unknown };

const JSX = "import { Fragment as _Fragment, jsx as _jsx, jsxs as _jsxs } from 'astro/jsx-runtime';";

/** Astro renders `.md` itself. An export, a layout, and an image outside `public` need the bundler. */
const isDeferred = ({ file, source, modules, front }: ParsedChapter): boolean =>
  file.endsWith('.mdx') &&
  !front.layout &&
  !modules.some(text => /\bexport\b/.test(text)) &&
  !/!\[[^\]]*\](?!\(\/)/.test(source);

export class DeferredPages {
  readonly #folder: string;
  /** By absolute path. */
  #pages = new Map<string, ParsedChapter>();
  #compiled = new Map<string, { source: string; page: Compiled }>();
  #renderer: MdxRenderer | undefined;

  constructor(folder: string, book: CompiledBook) {
    this.#folder = folder;
    this.take(book);
    Object.assign(globalThis, { kfsDeferredPages: this });
  }

  /** False if these edits need another bundle. */
  fits(book: CompiledBook, edited: string[]): boolean {
    const bundled = (pages: Map<string, ParsedChapter>) =>
      JSON.stringify([...pages].map(([file, { front, modules }]) => [file, front, modules]));
    return (
      edited.every(file => this.#pages.has(file)) && bundled(this.#pagesOf(book)) === bundled(this.#pages)
    );
  }

  take(book: CompiledBook): void {
    this.#pages = this.#pagesOf(book);
  }

  /** For `markdown.processor`. */
  wrap(processor: Processor): Processor {
    const createMdxRenderer: Processor['createMdxRenderer'] = async (...options) => {
      const renderer = await processor.createMdxRenderer!(...options);
      this.#renderer = renderer;
      return {
        process: async (content, file, frontmatter) => {
          const page = this.#pages.get(file);
          if (!page) return renderer.process(content, file, frontmatter);
          return { code: standIn(file, page, frontmatter), astroMetadata: createDefaultAstroMetadata() };
        },
      };
    };
    return { ...processor, createMdxRenderer };
  }

  /** Must come before the page is rendered, because Astro doesn't wait for its headings. */
  async compile(file: string): Promise<void> {
    const source = this.#pages.get(file)?.source;
    if (source === undefined || this.#compiled.get(file)?.source === source) return;
    const { content, frontmatter } = parseFrontmatter(source, { frontmatter: 'empty-with-spaces' });
    const { code } = await this.#renderer!.process(content, file, frontmatter);
    this.#compiled.set(file, { source, page: asFunction(code) });
  }

  /** The stand-ins call this. */
  evaluate(file: string, scope: Scope): ReturnType<Compiled> {
    return this.#compiled.get(file)!.page(scope);
  }

  #pagesOf({ chapters, pages }: CompiledBook): Map<string, ParsedChapter> {
    const deferred = [...chapters, ...pages].map(({ parsed }) => parsed).filter(isDeferred);
    return new Map(deferred.map(page => [join(this.#folder, page.file), page]));
  }
}

/** It has the page's imports, so the page gets the same styles and scripts as in a published site. */
function standIn(file: string, { modules }: ParsedChapter, frontmatter: unknown): string {
  const imports = [JSX, ...modules].join('\n');
  const names = statementsOf(imports).flatMap(node =>
    node.type === 'ImportDeclaration' ? node.specifiers.map(({ local }) => local.name) : [],
  );
  const path = JSON.stringify(file);
  return `${imports}
const _page = () => globalThis.kfsDeferredPages.evaluate(${path}, { ${names.join(', ')} });
export const frontmatter = ${JSON.stringify(frontmatter)};
export const getHeadings = () => _page().getHeadings();
async function MDXContent(props) {
  await globalThis.kfsDeferredPages.compile(${path});
  return _page().MDXContent(props);
}`;
}

/** Turns a compiled page's module into a function of what it imports. */
function asFunction(code: string): Compiled {
  const body = statementsOf(code).flatMap(node => {
    const kept = node.type === 'ExportNamedDeclaration' ? node.declaration : node;
    return kept && kept.type !== 'ImportDeclaration' ? [code.slice(kept.start, kept.end)] : [];
  });
  const text = `'use strict';\n${body.join('\n')}\nreturn { MDXContent, getHeadings };`;
  return scope => new Function(...Object.keys(scope), text)(...Object.values(scope));
}

const statementsOf = (code: string) => parseSync('page.js', code).program.body;
