/** Somebody who publishes the book with its software, on the loopback interface. */
import { mkdtempDisposableSync } from 'node:fs';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import { serveMirror } from '../../software/serve.ts';

export interface Publisher {
  /** Its last commit has the address and the digests. */
  checkout: string;
  address: string;
}

const PUBLISH = `
git clone --quiet "$1" .
echo "releases: $2" >> content/book.yaml
KFS_RELEASES=none ./kfs build --with-software --quiet
git -c user.name=test -c user.email=test@example.org commit --quiet --all --message 'Publish the software'`;

/** It lasts as long as `stack`. */
export async function publish(stack: AsyncDisposableStack, signal: AbortSignal): Promise<Publisher> {
  const checkout = stack.use(mkdtempDisposableSync('/var/tmp/kfs-publisher-')).path;
  const server = await serveMirror(checkout, '127.0.0.1', 0);
  stack.defer(server.close);
  const address = `${server.url}/dist/releases`;
  await execa('sh', ['-ec', PUBLISH, 'publish', CHECKOUT, address], { cwd: checkout, cancelSignal: signal });
  return { checkout, address };
}
