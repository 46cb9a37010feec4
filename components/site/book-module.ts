/** `virtual:book`: the book as data, for components: see `virtual.d.ts` for what there is. The browser gets only `virtual:ways`. */
import type { Plugin } from 'vite';

export function bookModule(exports: Record<string, unknown>, id = 'virtual:book'): Plugin {
  const code = Object.entries(exports)
    .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
    .join('\n');
  return {
    name: id,
    resolveId: { filter: { id: new RegExp(`^${id}$`) }, handler: () => `\0${id}` },
    load: { filter: { id: new RegExp(`^\0${id}$`) }, handler: () => code },
  };
}
