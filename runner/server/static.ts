/** The built site over HTTP, with the headers that keep it to itself. */
import { existsSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import sirv from 'sirv';
import { inlineScripts, policy } from './csp.ts';
import type { RenderedPage } from './renderer.ts';

export interface Site {
  /** Folder of the built pages. */
  folder: string;
  /** Digests of its inline scripts, as `csp.ts` collects them. */
  scripts: string[];
}

export type Serve = (request: IncomingMessage, response: ServerResponse) => void | Promise<void>;
/** Calls `otherwise` for a file that it doesn't have. */
export type ServeOr = (request: IncomingMessage, response: ServerResponse, otherwise?: () => void) => void;

/**
 * `sirv` lists the folder's files once and serves only what is in that list: no path can lead out of it.
 * Pages are asked for again each time (they change with the book), hashed assets never.
 */
export function serveSite(folder: string): ServeOr {
  const files = sirv(folder, { etag: true, dotfiles: false, setHeaders: cacheFor });
  const lost = join(folder, '404.html');
  const page = existsSync(lost) ? readFileSync(lost) : Buffer.from('Not found\n');
  const type = existsSync(lost) ? 'text/html; charset=utf-8' : 'text/plain; charset=utf-8';
  return (request, response, otherwise = () => send(request, response, 404, type, page)) =>
    files(request, response, otherwise);
}

/** Like `serveSite`, and allows the site's inline scripts. */
export function servePages({ folder, scripts }: Site): ServeOr {
  const serve = serveSite(folder);
  return (request, response, otherwise) => {
    harden(response, scripts);
    serve(request, response, otherwise);
  };
}

/** A page that is in no folder yet. */
export function sendPage(
  request: IncomingMessage,
  response: ServerResponse,
  page: RenderedPage,
  status = 200,
) {
  harden(response, page.type.startsWith('text/html') ? inlineScripts(page.body) : []);
  response.setHeader('Cache-Control', 'no-cache');
  send(request, response, status, page.type, Buffer.from(page.body));
}

function send(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  type: string,
  body: Buffer,
) {
  response.writeHead(status, { 'Content-Type': type, 'Content-Length': body.length });
  response.end(request.method === 'HEAD' ? undefined : body);
}

function cacheFor(response: ServerResponse, path: string): void {
  const hashed = path.startsWith('/_astro/');
  response.setHeader('Cache-Control', hashed ? 'public, max-age=31536000, immutable' : 'no-cache');
}

/** Headers of every answer, pages and refusals alike. */
export function harden(response: ServerResponse, scripts: string[] = []): void {
  response.setHeader('Content-Security-Policy', policy(scripts, response.req.socket.localPort ?? 0));
  response.setHeader('X-Content-Type-Options', 'nosniff');
  response.setHeader('Referrer-Policy', 'no-referrer');
  response.setHeader('Cross-Origin-Opener-Policy', 'same-origin');
  response.setHeader('Cross-Origin-Resource-Policy', 'same-origin');
  response.setHeader('X-Frame-Options', 'DENY');
}
