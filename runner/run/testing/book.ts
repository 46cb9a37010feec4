/** Books for tests of the engine, made from a few words. */
import { createHash } from 'node:crypto';
import type { Chapter, Manifest, Step } from '../../book/manifest.ts';

export interface StepWords extends Partial<Omit<Step, 'check' | 'id' | 'kind'>> {
  check?: string;
}

const place = { file: 'content/docs/part/01-chapter.mdx', line: 1, column: 1 };

/** `step:make`, `gate:tool` …: the kind and the id, then what the step says. */
export type Words = Record<string, StepWords>;

/** One part `part`; each chapter `part/<name>`. */
export function testBook(chapters: Record<string, Words>): Manifest {
  const steps: Step[] = [];
  const list: Chapter[] = [];
  for (const [name, words] of Object.entries(chapters)) {
    const slug = `part/${name}`;
    const made = Object.entries(words).map(([key, said]) => testStep(slug, key, said));
    steps.push(...made);
    const page = { slug, title: name, description: '', file: place.file, steps: made.map(({ id }) => id) };
    list.push({ ...page, part: 'part', number: `1.${list.length + 1}`, pages: [page] });
  }
  const parts = [{ slug: 'part', title: 'Part', chapters: list.map(({ slug }) => slug) }];
  return {
    format: 1,
    parts,
    chapters: list,
    steps,
    hooks: {},
    health: [],
    digest: sha256(steps.map(({ digest }) => digest)),
  };
}

function testStep(chapter: string, key: string, { check, ...said }: StepWords): Step {
  const [kind = 'step', id = key] = key.split(':') as [Step['kind'], string];
  const text = said.text ?? 'true\n';
  const step = {
    id,
    kind,
    chapter,
    page: chapter,
    on: 'workstation',
    needs: [],
    timeoutMs: 60_000,
    settleMs: 0,
    reboots: false,
    text,
    variables: [...new Set(`${text}${check ?? ''}`.match(/KFS_[A-Z_]+/g))].sort(),
    files: [],
    heading: { text: 'Heading', anchor: 'heading' },
    place,
    ...(check !== undefined && { check: { text: check, place } }),
    ...said,
  };
  return { ...step, digest: sha256([kind, step.on, step.for, text, check]) };
}

const sha256 = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');

export const CHECK = { check: 'true\n' };
export const MAKE = { text: 'echo made >>made\n', check: 'test -e made\n' };

/** A chapter of three steps, in which words say what is otherwise. */
export const chain = (words: Words = {}): Manifest =>
  testBook({ a: { 'step:one': CHECK, 'step:two': CHECK, 'step:three': CHECK, ...words } });
