/** As much of a clone as `publishers` looks at. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { replaceFile } from '../../../base/replace-file.ts';

export function testCheckout(parent: string, remotes: Record<string, string>, book = 'title: T\n'): string {
  const checkout = mkdtempSync(join(parent, 'checkout-'));
  replaceFile(join(checkout, 'package.json'), '{ "version": "2.3.4" }');
  replaceFile(join(checkout, 'content', 'book.yaml'), book);
  if (Object.keys(remotes).length > 0) execaSync('git', ['init', '--quiet', checkout]);
  for (const [name, url] of Object.entries(remotes))
    execaSync('git', ['-C', checkout, 'remote', 'add', name, url]);
  return checkout;
}
