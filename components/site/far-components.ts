/**
 * Astro takes a component's path for one below the project unless the two have a directory in common, and then finds
 * neither its styles nor its scripts. That hits a book elsewhere, and the packages of a global installation.
 */
import { existsSync } from 'node:fs';
import type { Plugin } from 'vite';

export function farComponents(): Plugin {
  let astros: Plugin['load'];
  return {
    name: 'far-components',
    enforce: 'pre',
    configResolved({ plugins }) {
      astros = plugins.find(({ name }) => name === 'astro:build')?.load;
    },
    load: {
      order: 'pre',
      filter: { id: /^\/.*\.astro\?astro&/ },
      handler(id, options) {
        if (typeof astros !== 'object') throw new Error("Astro's plugin astro:build has changed");
        // With this prefix, Astro leaves a path as it is.
        return existsSync(id.replace(/\?.*/, '')) ? astros.handler.call(this, `/@fs${id}`, options) : null;
      },
    },
  };
}
