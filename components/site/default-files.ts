/** Files for the site's root that the book's own `public` doesn't have. */
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';

/** A book about the cluster needs our pictures and recordings. Any other gets a plain icon. */
export function defaultFiles(root: string, isCluster: boolean): AstroIntegration {
  const from = isCluster ? join(root, 'public') : join(root, 'components', 'site', 'plain');
  return {
    name: 'default-files',
    hooks: {
      'astro:build:done': ({ dir }) => cp(from, fileURLToPath(dir), { recursive: true, force: false }),
    },
  };
}
