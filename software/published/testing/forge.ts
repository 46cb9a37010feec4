/**
 * A stand-in for one repository on GitHub, on the loopback interface: its releases, and the part of
 * the API that `gh release` uses. It enforces what GitHub documents in "About releases" and "Upload a release asset".
 */
import { randomUUID } from 'node:crypto';
import { createWriteStream, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import sirv from 'sirv';
import { listen } from '../../listen.ts';
import { place } from '../../place.ts';

const REPOSITORY = 'owner/book';
const [MOST_ASSETS, MOST_BYTES] = [1000, 2 * 2 ** 30];

interface Asset {
  id: string;
  /** An upload that has failed leaves a `starter`. */
  state: 'uploaded' | 'starter';
}

/** Why GitHub would refuse this upload. */
function refusal(assets: Map<string, Asset>, name: string, bytes: number): string | undefined {
  if (bytes === 0) return 'size must be greater than or equal to 1';
  if (bytes >= MOST_BYTES) return 'size must be less than 2147483648';
  if (assets.size >= MOST_ASSETS) return 'file_count limited to 1000 assets per release';
  return assets.has(name) ? 'name already_exists' : undefined;
}

/** Names are flat, and GitHub replaces special characters without a word. */
const renamed = (name: string): string => name.replaceAll(/[^\w+@-]+/g, '.').replaceAll(/^\.|\.$/g, '');

export async function startForge(folder: string) {
  const storage = join(folder, 'assets');
  mkdirSync(storage, { recursive: true });
  const releases = new Map<string, Map<string, Asset>>();
  const asked: IncomingMessage[] = [];
  /** `breaks` fails the uploads whose names match, and `status` is the API's answer to everything. */
  const faults: { breaks?: RegExp; status?: number } = {};

  // Downloads are redirected to another host, with an address that expires. Here, it works once.
  const tickets = new Set<string>();
  const stored = sirv(storage, { dev: true });
  const store = await serve((request, response) =>
    tickets.delete(request.url!) ? stored(request, response) : answer(response, 403),
  );

  function download(response: ServerResponse, tag: string, name: string) {
    const asset = releases.get(tag)?.get(name);
    if (asset?.state !== 'uploaded') return answer(response, 404);
    const ticket = `/${asset.id}?signature=${randomUUID()}`;
    tickets.add(ticket);
    return response.writeHead(302, { location: store.url + ticket }).end();
  }

  async function upload(request: IncomingMessage, response: ServerResponse, tag: string, name: string) {
    const [assets, id] = [releases.get(tag)!, randomUUID()];
    const message = refusal(assets, name, Number(request.headers['content-length'] ?? 0));
    if (message) return answer(response, 422, { message });
    await pipeline(request, createWriteStream(join(storage, id)));
    const isBroken = faults.breaks?.test(name);
    assets.set(name, { id, state: isBroken ? 'starter' : 'uploaded' });
    // GitHub's status is 502, after which gh would wait and try again.
    answer(response, isBroken ? 400 : 201, { name });
  }

  const describe = (api: string, tag: string) => ({
    tag_name: tag,
    upload_url: `${api}/uploads/${tag}{?name,label}`,
    assets: [...releases.get(tag)!].map(([name, { state }]) => ({
      name,
      state,
      url: `${api}/assets/${tag}/${name}`,
    })),
  });

  async function api(request: IncomingMessage, response: ServerResponse, url: URL): Promise<void> {
    if (faults.status) return answer(response, faults.status, { message: 'Unavailable' });
    const route = `${request.method} ${url.pathname.replace(`/repos/${REPOSITORY}`, '')}`;
    const [, verb, tag = '', name = ''] =
      /^(GET \/releases\/tags|POST \/uploads|DELETE \/assets)\/([^/]+)\/?(.*)/.exec(route) ?? [];
    // gh looks for a draft here.
    if (route === 'POST /graphql') return answer(response, 200, { data: { repository: { release: null } } });
    if (route === 'POST /releases') {
      const { tag_name } = (await json(request)) as { tag_name: string };
      if (releases.has(tag_name)) return answer(response, 422, { message: 'tag_name already_exists' });
      releases.set(tag_name, new Map());
      return answer(response, 201, describe(url.origin, tag_name));
    }
    if (!releases.has(tag)) return answer(response, 404, { message: 'Not Found' });
    if (verb === 'POST /uploads')
      return upload(request, response, tag, renamed(url.searchParams.get('name')!));
    if (verb === 'GET /releases/tags') return answer(response, 200, describe(url.origin, tag));
    releases.get(tag)!.delete(name);
    answer(response, 204);
  }

  const web = await serve((request, response) => {
    asked.push(request);
    const url = new URL(request.url!, web.url);
    if (url.hostname === 'api.github.localhost') return void api(request, response, url);
    const [, tag, name] =
      new RegExp(`^/${REPOSITORY}/releases/download/([^/]+)/([^/]+)$`).exec(url.pathname) ?? [];
    return tag && name ? download(response, tag, name) : answer(response, 404);
  });

  return {
    repository: `${web.url}/${REPOSITORY}`,
    releases,
    asked,
    faults,
    /** gh speaks plain HTTP to `github.localhost`, and this server is its proxy for everything. */
    ghEnvironment: {
      GH_HOST: 'github.localhost',
      GH_REPO: `github.localhost/${REPOSITORY}`,
      GH_TOKEN: 'test',
      GH_CONFIG_DIR: join(folder, 'gh'),
      GH_NO_UPDATE_NOTIFIER: '1',
      DO_NOT_TRACK: '1',
      ...Object.fromEntries(
        ['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY'].map(name => [name, web.url]),
      ),
      no_proxy: '',
      NO_PROXY: '',
    },
    /** Attaches all files of a directory without the API, by the same rules. */
    async attach(tag: string, from: string): Promise<void> {
      const assets = releases.set(tag, new Map()).get(tag)!;
      for (const file of readdirSync(from)) {
        const [name, id] = [renamed(file), randomUUID()];
        const why = refusal(assets, name, statSync(join(from, file)).size);
        if (why) throw new Error(`${file} is refused: ${why}`);
        await place(join(from, file), join(storage, id));
        assets.set(name, { id, state: 'uploaded' });
      }
    },
    async close(): Promise<void> {
      await Promise.all([web.close(), store.close()]);
      rmSync(storage, { recursive: true, force: true });
    },
  };
}

async function serve(handler: (request: IncomingMessage, response: ServerResponse) => void) {
  const { port, close } = await listen(createServer(handler), '127.0.0.1', 0);
  return { url: `http://127.0.0.1:${port}`, close };
}

function answer(response: ServerResponse, status: number, body?: object): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(body && JSON.stringify(body));
}
