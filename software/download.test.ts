import assert from 'node:assert/strict';
import { hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { type AddressInfo, createServer as createTcpServer } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { download, downloadText } from './download.ts';
import { listen } from './listen.ts';
import { proxyFor } from './proxy.ts';
import { testFolder } from './testing/folder.ts';

async function serve(t: TestContext, listener: RequestListener): Promise<string> {
  const { port, close } = await listen(createServer(listener), '127.0.0.1', 0);
  t.after(close);
  return `http://127.0.0.1:${port}/file`;
}

const bytes = randomBytes(5000);

/** Each request gets the next 1000 bytes, except those whose number is in `failing`. */
async function downloadInPieces(t: TestContext, failing: number[]): Promise<void> {
  let requests = 0;
  let cut = () => {};
  const url = await serve(t, (request, response) => {
    if (failing.includes(++requests)) return void response.writeHead(503).end();
    const rest = bytes.subarray(Number(request.headers.range?.match(/\d+/)?.[0] ?? 0));
    response.writeHead(request.headers.range ? 206 : 200, { 'content-length': rest.length });
    response.write(rest.subarray(0, 1000));
    cut = () => void request.socket.end();
  });
  const file = join(testFolder(t), 'file');
  // fetch discards the bytes that nobody has read when the connection ends.
  await download(url, hash('sha256', bytes), file, { pauseMs: 1, onBytes: () => cut() });
  assert.ok(readFileSync(file).equals(bytes));
}

test('a download goes on for as long as its attempts bring it further', t => downloadInPieces(t, []));

test('a download that has begun outlasts an outage', t => downloadInPieces(t, [2, 3, 4, 5, 6]));

test('a server that has never delivered is given up after three attempts', t =>
  assert.rejects(downloadInPieces(t, [1, 2, 3]), /answered 503/));

test("a proxy is found in curl's variables and forms", () => {
  for (const [env, url] of [
    [{ https_proxy: 'proxy:3128' }, 'http://proxy:3128/'],
    [{ https_proxy: 'proxy:80' }, 'http://proxy/'],
    [{ HTTPS_PROXY: 'me:word@proxy' }, 'http://me:word@proxy:1080/'],
    [{ https_proxy: 'socks5h://127.0.0.1:1080' }, 'socks5://127.0.0.1:1080'],
    [{ https_proxy: '', ALL_PROXY: 'SOCKS5://proxy:9', http_proxy: 'other' }, 'socks5://proxy:9'],
    [{ http_proxy: ' http://proxy:8080/ ' }, 'http://proxy:8080/'],
    [{}, undefined],
  ] as const)
    assert.equal(proxyFor('https', env)?.url, url);
  assert.equal(proxyFor('http', { https_proxy: 'socks4://unused' }), undefined);
});

test("a proxy that can't be used is named by its variable, without its password", () => {
  assert.throws(() => proxyFor('https', { all_proxy: 'socks4a://me:word@proxy' }), {
    message: "all_proxy is a SOCKS4 proxy, which kfs can't use",
  });
  for (const https_proxy of ['http://', 'ftp://proxy', 'http://me:wo#rd@proxy', 'two words'])
    assert.throws(() => proxyFor('https', { https_proxy }), { message: "https_proxy isn't a proxy's URL" });
});

test('a SOCKS proxy resolves the name, and its failure names the proxy', async t => {
  const server = createTcpServer(async socket => {
    await once(socket, 'data');
    socket.write(Buffer.from([5, 0]));
    const [request] = (await once(socket, 'data')) as [Buffer];
    socket.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
    await once(socket, 'data');
    socket.end(`HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n${request.subarray(5, -2)}`);
  }).listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const options = { proxy: `socks5h://127.0.0.1:${(server.address() as AddressInfo).port}`, pauseMs: 1 };
  assert.equal(await downloadText('http://mirror.invalid/', options), 'mirror.invalid');
  server.close();
  await assert.rejects(downloadText('http://mirror.invalid/', options), {
    next: /the proxy in apt's configuration/,
  });
});
