/** `virtual:book`: the book as data, for components: see `virtual.d.ts` for what there is. The browser gets only `virtual:ways`. */
import type { Plugin } from 'vite';

const virtual = (id: string, code: string): Plugin => ({
  name: id,
  resolveId: { filter: { id: new RegExp(`^${id}$`) }, handler: () => `\0${id}` },
  load: { filter: { id: new RegExp(`^\0${id}$`) }, handler: () => code },
});

export const waysModule = (ways: unknown): Plugin =>
  virtual('virtual:ways', `export const ways = ${JSON.stringify(ways)};`);

/**
 * Astro renders in the process that has read its configuration, so the data needn't be bundled, and `update` can replace it.
 * Therefore a module must not derive anything from it while it's imported.
 */
export function bookModule<Data extends object>(data: Data) {
  const listeners: ((data: Data) => void)[] = [];
  const subscribe = (listener: (data: Data) => void) => {
    listeners.push(listener);
    listener(data);
  };
  Object.assign(globalThis, { kfsSubscribeToBook: subscribe });
  const names = Object.keys(data).join(', ');
  return {
    plugin: virtual(
      'virtual:book',
      `export let ${names};\nglobalThis.kfsSubscribeToBook(data => { ({ ${names} } = data); });`,
    ),
    update(changed: Partial<Data>): void {
      Object.assign(data, changed);
      for (const listener of listeners) listener(data);
    },
  };
}
