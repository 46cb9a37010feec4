/** Answers HTTP: headers first, then the few things that can be fetched, then the pages. GET and HEAD only. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { HELLO_PATH, RUNS_PATH, VERSION } from '../protocol/messages.ts';
import { checkHost, checkOrigin, checkToken, type Denied, type Endpoint, tokenOfRequest } from './guard.ts';
import type { Runs } from './runs.ts';
import { harden, type Serve } from './static.ts';

export interface Rooms extends Endpoint {
  server: string;
  runs: Runs;
  pages: Serve;
}

export async function serveRequest(rooms: Rooms, request: IncomingMessage, response: ServerResponse) {
  harden(response);
  const denied = checkHost(rooms, request.headers) ?? checkOrigin(rooms, request.headers, false);
  if (denied) return refuse(response, denied);
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.setHeader('Allow', 'GET, HEAD');
    return refuse(response, {
      status: 405,
      reason: 'method',
      message: "HTTP requests can't change anything.",
    });
  }
  if (!request.url?.startsWith('/api/')) return rooms.pages(request, response);
  const stranger = checkToken(rooms, tokenOfRequest(request.headers));
  if (stranger) return refuse(response, stranger);
  return serveApi(rooms, request, response);
}

async function serveApi(
  { server, runs }: Rooms,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { pathname } = new URL(request.url ?? '/', 'http://127.0.0.1');
  if (pathname === HELLO_PATH) return json(response, 200, { name: 'kfs', version: VERSION, server });
  const file = pathname.startsWith(RUNS_PATH) ? runs.file(pathname.slice(RUNS_PATH.length)) : undefined;
  if (!file)
    return refuse(response, { status: 404, reason: 'not-found', message: 'The journal has no such run.' });
  response.setHeader('Content-Type', file.type);
  response.setHeader('Content-Disposition', `attachment; filename="${file.name}"`);
  response.setHeader('Cache-Control', 'no-store');
  if (request.method === 'HEAD') return void response.end();
  await pipeline(file.pieces(), response);
}

export function refuse(response: ServerResponse, { status, reason, message }: Denied): void {
  json(response, status, { reason, message });
}

function json(response: ServerResponse, status: number, body: unknown): void {
  response.setHeader('Cache-Control', 'no-store');
  response.writeHead(status, { 'Content-Type': 'application/json; charset=utf-8' });
  response.end(`${JSON.stringify(body)}\n`);
}
