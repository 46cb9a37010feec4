import type { Secret } from './needles.ts';
import { secretsOfPem } from './values.ts';

interface Kept {
  type?: string;
  metadata: { name: string; namespace?: string };
  /** Values in base64. */
  data?: Record<string, string>;
}

/** Of a bootstrap token all else is public: its id, its groups, its last day. */
const TOKEN = { type: 'bootstrap.kubernetes.io/token', key: 'token-secret' };

/** A word that nobody guesses. The book itself writes others, in plain sight, to show what becomes of them. */
const UNGUESSED = /^[\x21-\x7e]{16,}$/;

/** What `kubectl get secrets --output=json` prints: private keys, and words that nobody guesses. */
export function secretsOfList(json: string): Secret[] {
  const { items } = JSON.parse(json) as { items: Kept[] };
  return items.flatMap(({ type, metadata, data = {} }) =>
    Object.entries(data)
      .filter(([key]) => type !== TOKEN.type || key === TOKEN.key)
      .flatMap(([key, value]) => {
        const name = `Secret ${metadata.namespace}/${metadata.name}: ${key}`;
        const text = atob(value).trim();
        return UNGUESSED.test(text) ? [{ name, bytes: Buffer.from(text) }] : secretsOfPem(name, text);
      }),
  );
}
