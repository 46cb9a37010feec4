/** An OCI layout on disk: whether it is as it was made, which its own names say. */

import { join } from 'node:path';
import { z } from 'zod';
import { readJsonIfIntact } from '../base/json-file.ts';
import { sha256 } from './sums.ts';

/** `digest` is `sha256:<hex>`, the name of a part in `blobs/`. */
const descriptorSchema = z.object({ digest: z.string() });
const indexSchema = z.object({ manifests: z.array(descriptorSchema).min(1) });
const manifestSchema = z.object({ config: descriptorSchema, layers: z.array(descriptorSchema) });

/**
 * Parts of a layout that are missing or not what their digest says, by path in it. Every part but `index.json` is
 * named by a digest; that one must lead to all the others.
 */
export async function changedParts(layout: string): Promise<string[]> {
  const wrong: string[] = [];
  const good = async ({ digest }: { digest: string }): Promise<string | undefined> => {
    const path = join('blobs', ...digest.split(':'));
    const hex = await sha256(join(layout, path)).catch(() => undefined);
    if (`sha256:${hex}` === digest) return join(layout, path);
    wrong.push(path);
  };
  const index = readJsonIfIntact(join(layout, 'index.json'), indexSchema);
  if (!index) return ['index.json'];
  for (const descriptor of index.manifests) {
    const file = await good(descriptor);
    if (!file) continue;
    const manifest = readJsonIfIntact(file, manifestSchema);
    if (!manifest) return ['index.json']; // it points to something that is no manifest
    for (const part of [manifest.config, ...manifest.layers]) await good(part);
  }
  return wrong;
}
