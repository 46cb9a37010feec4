/**
 * A program: `public-registry.ts REGISTRY NAME ADDRESS PORT` runs the real registry as public ones are run. Its certificate
 * comes from a CA of its own (`ca.crt`), clients need a bearer token from PORT + 1, and blobs are redirected to PORT + 2.
 * The files are in the working directory, and `requests` gets a line for each request to the two further ports.
 */
import { randomUUID, sign, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { execa } from 'execa';
import { stringify } from 'yaml';

const [registry, host, address, first] = process.argv.slice(2) as [string, string, string, string];
const [port, tokenPort, blobPort] = [Number(first), Number(first) + 1, Number(first) + 2];

const certify = (name: string, ...options: string[]) =>
  execa`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 2
    -subj /CN=${name} -keyout ${name}.key -out ${name}.crt ${options}`;
await certify('ca');
await certify('issuer');
await certify(
  'server',
  ...['-CA', 'ca.crt', '-CAkey', 'ca.key', '-addext', `subjectAltName=DNS:${host}`],
  ...['-addext', 'basicConstraints=CA:FALSE'],
);

/** Like Docker Hub, it gives tokens to anonymous clients. */
const tokens: RequestListener = ({ url }, response) => {
  const scopes = new URL(url!, 'https://any').searchParams.getAll('scope');
  appendFileSync('requests', `token ${scopes.join(' ')}\n`);
  const access = scopes
    .map(scope => scope.split(':'))
    .map(([type, name, actions = '']) => ({ type, name, actions: actions.split(',') }));
  const now = Math.floor(Date.now() / 1000);
  const x5c = [new X509Certificate(readFileSync('issuer.crt')).raw.toString('base64')];
  const signed = [
    { typ: 'JWT', alg: 'ES256', x5c },
    { iss: 'issuer', aud: 'public', sub: '', nbf: now, iat: now, exp: now + 300, jti: randomUUID(), access },
  ]
    .map(part => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  const key = { key: readFileSync('issuer.key'), dsaEncoding: 'ieee-p1363' } as const;
  const token = `${signed}.${sign('sha256', Buffer.from(signed), key).toString('base64url')}`;
  response.setHeader('content-type', 'application/json').end(JSON.stringify({ token, expires_in: 300 }));
};

const blobs: RequestListener = async ({ url, method }, response) => {
  const { pathname } = new URL(url!, 'https://any');
  appendFileSync('requests', `${method} ${pathname}\n`);
  const blob = await readFile(join('data', pathname)).catch(() => undefined);
  response.writeHead(blob ? 200 : 404, { 'content-length': blob?.length ?? 0 }).end(blob);
};

const tls = { cert: readFileSync('server.crt'), key: readFileSync('server.key') };
await once(createServer(tls, tokens).listen(tokenPort, address), 'listening');
await once(createServer(tls, blobs).listen(blobPort, address), 'listening');

const realm = `https://${host}:${tokenPort}/token`;
writeFileSync(
  'registry.yaml',
  stringify({
    version: 0.1,
    storage: { filesystem: { rootdirectory: 'data' } },
    middleware: { storage: [{ name: 'redirect', options: { baseurl: `https://${host}:${blobPort}` } }] },
    auth: { token: { realm, service: 'public', issuer: 'issuer', rootcertbundle: 'issuer.crt' } },
    http: { addr: `${address}:${port}`, tls: { certificate: 'server.crt', key: 'server.key' } },
  }),
);
await execa({ stdio: 'inherit', env: { OTEL_TRACES_EXPORTER: 'none' } })`${registry} serve registry.yaml`;
