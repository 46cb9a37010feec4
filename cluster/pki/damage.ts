/** Recognizes damaged keys and certificates, so that they never replace a good copy. */
import { createPrivateKey, X509Certificate } from 'node:crypto';

/** `name` is the file's path in the state directory. Files of unknown kinds pass. */
export function isDamagedKey(name: string, contents: Buffer): boolean {
  // The reader may have put a passphrase on a key.
  if (contents.includes('-----END ENCRYPTED PRIVATE KEY-----')) return false;
  if (/(id_ed25519|ed25519_key)$/.test(name))
    return !/^-----BEGIN [A-Z ]+-----[^\0]+-----END [A-Z ]+-----/.test(contents.toString());
  try {
    if (name.endsWith('.crt')) new X509Certificate(contents);
    if (name.endsWith('.key')) createPrivateKey(contents);
  } catch {
    return true;
  }
  return /^pki\/secrets\/|\.pub$/.test(name) && contents.every(byte => byte === 0);
}
