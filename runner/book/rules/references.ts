/** Every name in `book.yaml` must lead to something in the book, and only to one thing. */
import { formatPath, placeOf, type YamlPath } from '../../../base/yaml-source.ts';
import type { Finding } from '../finding.ts';
import type { Manifest } from '../manifest.ts';
import { namesIn } from '../named.ts';
import type { Outline } from '../outline.ts';
import { suggestion } from '../schema.ts';

export function referenceFindings({ settings, source }: Outline, book: Manifest): Finding[] {
  if (!source) return [];
  const findings: Finding[] = [];
  const report = (path: YamlPath, what: string, mend: string) => {
    const rule = ['hooks', 'procedures'].includes(String(path[0])) ? 'hooks' : 'outline';
    const place = placeOf(source, path);
    findings.push({
      place,
      rule,
      what: `\`${formatPath(path)}\` ${what}`,
      why: "the entry wouldn't do what it says",
      mend,
    });
  };
  const steps = book.steps.map(({ id }) => id);
  const known = {
    step: steps,
    page: book.chapters.flatMap(({ pages }) => pages.map(({ slug }) => slug)),
    'part, page, or step': namesIn(book),
  };
  const expect = (kind: keyof typeof known, path: YamlPath, value: string | string[] = []) => {
    for (const [index, name] of [value].flat().entries()) {
      if (known[kind].includes(name)) continue;
      const mend = suggestion(name, known[kind]) ?? `name a ${kind} of this book`;
      report(Array.isArray(value) ? [...path, index] : path, `names \`${name}\`, which is no ${kind}`, mend);
    }
  };
  const seen = new Set<string>();
  const once = (path: YamlPath, name: string) => {
    if (seen.has(`${path[0]} ${name}`)) report(path, `repeats \`${name}\``, 'list it only once');
    seen.add(`${path[0]} ${name}`);
  };

  for (const key of ['hooks', 'procedures'] as const)
    for (const [name, ids] of Object.entries(settings[key] ?? {})) expect('step', [key, name], ids);
  expect('step', ['added'], settings.added);
  for (const [index, { name, has, without, lessons, to }] of (settings.routes ?? []).entries()) {
    once(['routes', index], name);
    expect('part, page, or step', ['routes', index, 'has'], has);
    expect('page', ['routes', index, 'without'], without);
    expect('page', ['routes', index, 'lessons'], lessons);
    expect('part, page, or step', ['routes', index, 'to'], to);
  }
  for (const [p, part] of settings.parts.entries())
    for (const [c, { slug, pages }] of part.chapters.entries()) {
      once(['parts', p, 'chapters', c], `${part.slug}/${slug}`);
      for (const [i, page] of pages.entries())
        once(['parts', p, 'chapters', c, 'pages', i], `${part.slug}/${page.slug}`);
    }
  return findings;
}
