/** A stand-in for GitHub Pages on the loopback interface, by its documented rules for a project's site. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import sirv from 'sirv';
import { listen } from '../../software/listen.ts';

const MOST_BYTES = 1e9;

/**
 * Serves `site` below `/NAME/`, as if it were published from a branch. That's the stricter way, because it runs
 * Jekyll, and a workflow's deployment doesn't.
 */
export async function startPages(site: string, name: string) {
  const files = sirv(site, { dev: true, extensions: ['html'] });
  const server = createServer((request, response) => {
    const { pathname, search } = new URL(request.url!, 'http://pages');
    const path = decodeURIComponent(pathname).slice(name.length + 1);
    const notFound = () =>
      response.writeHead(404, { 'content-type': 'text/html' }).end(readFileSync(join(site, '404.html')));
    if (!`${pathname}/`.startsWith(`/${name}/`)) return response.writeHead(404).end();
    if (!existsSync(join(site, '.nojekyll')) && /\/[_.#]|~$/.test(path)) return notFound();
    if (!path.endsWith('/') && statSync(join(site, path), { throwIfNoEntry: false })?.isDirectory())
      return response.writeHead(301, { location: `${pathname}/${search}` }).end();
    request.url = path;
    return files(request, response, () => void notFound());
  });
  const { port, close } = await listen(server, '127.0.0.1', 0);
  return {
    url: `http://127.0.0.1:${port}/${name}`,
    close,
    /** Throws if GitHub would refuse the site. */
    deploy(): void {
      const entries = readdirSync(site, { recursive: true, withFileTypes: true });
      if (entries.some(entry => entry.isSymbolicLink())) throw new Error('the site has a symbolic link');
      const bytes = entries.reduce(
        (sum, entry) => sum + statSync(join(entry.parentPath, entry.name)).size,
        0,
      );
      if (bytes > MOST_BYTES) throw new Error(`the site has ${bytes} bytes, and Pages allows 1 GB`);
    },
  };
}
