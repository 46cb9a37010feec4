/** The list of origins that the items share, each with its place in the book. */
import type { Manifest } from '../../../runner/book/manifest.ts';
import type { Author } from './claims.ts';
import type { Inventory } from './inventory.ts';
import type { Origin } from './model/model.ts';

const IMAGE_PAGE = 'one-machine/operating-system';

export class Origins {
  readonly list: Origin[] = [];
  readonly #manifest: Manifest;
  readonly #packages: Inventory['packages'];

  constructor(manifest: Manifest, packages: Inventory['packages']) {
    this.#manifest = manifest;
    this.#packages = packages;
  }

  author({ by, step }: Author): number {
    return by === 'image' ? this.image() : this.#add({ by, name: step, ...this.#placeOf(step) });
  }

  image(): number {
    const hasPage = this.#manifest.chapters.some(({ slug }) => slug === IMAGE_PAGE);
    return this.#add({ by: 'image', name: 'image', ...(hasPage && { href: `${IMAGE_PAGE}/` }) });
  }

  package(name: string): number {
    const found = this.#packages[name];
    return this.#add({ by: 'package', name, ...(found && { about: `${found.version}, ${found.summary}` }) });
  }

  daemon({ by, step }: { by: string; step?: string | undefined }): number {
    return this.#add({ by: 'daemon', name: by, ...(step && this.#placeOf(step)) });
  }

  #placeOf(id: string): Pick<Origin, 'about' | 'href'> {
    const { steps, chapters } = this.#manifest;
    const step = steps.find(one => one.id === id);
    if (!step) return { about: 'of an earlier edition' };
    const page = chapters.flatMap(({ pages }) => pages).find(({ slug }) => slug === step.page);
    const titles = new Set([page?.title, step.heading.text].filter(Boolean));
    return { about: [...titles].join(' › '), href: `${step.page}/#step-${step.id}` };
  }

  #add(origin: Origin): number {
    const { by, name, href } = origin;
    const index = this.list.findIndex(one => one.by === by && one.name === name && one.href === href);
    return index >= 0 ? index : this.list.push(origin) - 1;
  }
}
