/** One file of a component, for a program that runs it on this computer. */
import { join } from 'node:path';
import { buildComponent, fetchComponent } from './build.ts';
import { ensureBuilder } from './builder/builder.ts';
import type { Report } from './builder/cache.ts';
import { choose } from './choose.ts';
import { loadComponents } from './component.ts';

/** Builds the component if necessary. */
export async function builtFile(name: string, file = name, report: Report = () => {}): Promise<string> {
  const [component] = choose(loadComponents(), [name]);
  await fetchComponent(component!, { report });
  return join(await buildComponent(component!, { builder: () => ensureBuilder(report), report }), file);
}
