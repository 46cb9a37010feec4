/** Which proxy a download uses. The variables and their forms are curl's, because the book's steps use curl. */
import { KfsError } from '../base/errors.ts';

export interface ProxySetting {
  /** With a scheme. It may contain a password, so messages name `source` instead. */
  url: string;
  source: string;
}

const VARIABLES = {
  http: ['http_proxy', 'all_proxy'],
  https: ['https_proxy', 'all_proxy', 'http_proxy'],
};

/** curl's default for a proxy without a port. */
const PORT = 1080;

export function proxyFor(scheme: keyof typeof VARIABLES, env = process.env): ProxySetting | undefined {
  const source = VARIABLES[scheme]
    .flatMap(name => [name, name.toUpperCase()])
    .find(name => env[name]?.trim());
  return source ? parseProxy(env[source]!.trim(), source) : undefined;
}

export function parseProxy(text: string, source: string): ProxySetting {
  const url = URL.parse(text.includes('://') ? text : `http://${text}`);
  const scheme = url?.protocol.slice(0, -1) ?? '';
  if (!url?.hostname || !/^(https?|socks|socks5h?)$/.test(scheme)) {
    const problem = /^socks4a?$/.test(scheme)
      ? "is a SOCKS4 proxy, which kfs can't use"
      : "isn't a proxy's URL";
    throw new KfsError('usage', `${source} ${problem}`, {
      next: 'write it like http://HOST:PORT or socks5h://HOST:PORT, with any special character in a password percent-encoded',
    });
  }
  if (!text.includes('://') && !/:\d+\/?$/.test(text)) url.port = String(PORT);
  // The proxy always resolves the names, which works for both kinds of SOCKS5.
  return { url: url.href.replace(/^socks\w*:/, 'socks5:'), source };
}
