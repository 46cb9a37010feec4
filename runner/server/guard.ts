/**
 * Who may speak to the runner. Pure decisions over a request's headers, made before anything else is done
 * with it: a foreign page, a name that was re-bound to 127.0.0.1 and a guessed token all end here.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { type AccessRefusal, SUBPROTOCOL, TOKEN_PREFIX } from '../protocol/messages.ts';

export interface Endpoint {
  port: number;
  /** Hex; new at each start. */
  token: string;
}
export interface Denied {
  status: 401 | 403 | 404 | 405 | 421 | 426 | 503;
  reason: AccessRefusal;
  message: string;
}

const NAMES = ['127.0.0.1', 'localhost'];
/** A browser leaves out the port that `http://` stands for, in Host and in Origin. */
const HTTP_PORT = 80;

/** A name that points to this host only by a trick of DNS is not one of ours. */
export function checkHost(endpoint: Endpoint, headers: IncomingHttpHeaders): Denied | undefined {
  const ours = NAMES.flatMap(name => [
    `${name}:${endpoint.port}`,
    ...(endpoint.port === HTTP_PORT ? [name] : []),
  ]);
  if (headers.host !== undefined && ours.includes(headers.host)) return undefined;
  return {
    status: 421,
    reason: 'host-foreign',
    message: `This runner responds only at 127.0.0.1:${endpoint.port}.`,
  };
}

/** `required` for the WebSocket, where every browser sends it; elsewhere it must be ours when it is there. */
export function checkOrigin(
  endpoint: Endpoint,
  headers: IncomingHttpHeaders,
  required: boolean,
): Denied | undefined {
  const { origin } = headers;
  if (origin === undefined && !required) return undefined;
  // The page's own origin: the very host it asked, not merely another of our names.
  if (origin !== undefined && origin === `http://${headers.host}` && !checkHost(endpoint, headers))
    return undefined;
  return {
    status: 403,
    reason: 'origin-foreign',
    message: "Only this runner's own pages may connect to it.",
  };
}

/** Compares digests, so that neither content nor length shows in the time it takes. */
export function checkToken(endpoint: Endpoint, offered: string | undefined): Denied | undefined {
  if (!offered)
    return { status: 401, reason: 'token-missing', message: 'Open the URL that `kfs start` printed.' };
  const digest = (text: string) => createHash('sha256').update(text).digest();
  if (timingSafeEqual(digest(offered), digest(endpoint.token))) return undefined;
  return {
    status: 401,
    reason: 'token-wrong',
    message: 'The runner has restarted. Open the URL that it printed last.',
  };
}

/** The token among the subprotocols that a page offers. */
export function tokenOfSocket(headers: IncomingHttpHeaders): string | undefined {
  return offered(headers)
    .find(name => name.startsWith(TOKEN_PREFIX))
    ?.slice(TOKEN_PREFIX.length);
}

export const speaksOurProtocol = (headers: IncomingHttpHeaders): boolean =>
  offered(headers).includes(SUBPROTOCOL);

export function tokenOfRequest(headers: IncomingHttpHeaders): string | undefined {
  return /^Bearer ([0-9a-f]{1,128})$/.exec(headers.authorization ?? '')?.[1];
}

function offered(headers: IncomingHttpHeaders): string[] {
  return (headers['sec-websocket-protocol'] ?? '').split(',').map(name => name.trim());
}
