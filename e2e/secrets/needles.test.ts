import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { textsOf } from './needles.ts';
import { secretsOfPem } from './values.ts';

const found = (text: string, bytes: Buffer): boolean => textsOf(bytes).some(needle => text.includes(needle));

const PAIRS = {
  ec: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  rsa: generateKeyPairSync('rsa', { modulusLength: 2048 }),
  ed25519: generateKeyPairSync('ed25519'),
};
const printed = (input: string, ...options: string[]) =>
  execFileSync('openssl', ['pkey', ...options, '-text', '-noout'], { input, encoding: 'utf8' });

for (const [type, { privateKey, publicKey }] of Object.entries(PAIRS)) {
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  const isFound = (text: string) => secretsOfPem('key', pem).some(({ bytes }) => found(text, bytes));

  test(`an ${type} key is found as PEM, in a kubeconfig, as hex, and as openssl prints it`, () => {
    const der = privateKey.export({ type: 'pkcs8', format: 'der' });
    const encoded = [der.toString('hex'), der.toString('base64url')];
    for (const text of [pem, `client-key-data: ${btoa(pem)}`, printed(pem), ...encoded])
      assert.ok(isFound(text), text.slice(0, 200));
  });

  test(`the public half of an ${type} key is no secret`, () => {
    const pub = publicKey.export({ type: 'spki', format: 'pem' }).toString();
    for (const text of [pub, printed(pub, '-pubin'), btoa(pub)]) assert.ok(!isFound(text));
  });
}

test('bytes are found in base64 at every offset, whatever stands beside them, and in broken lines', () => {
  for (let round = 0; round < 200; round++) {
    const bytes = randomBytes(32);
    const whole = Buffer.concat([randomBytes(round % 50), bytes, randomBytes(round % 7)]).toString('base64');
    assert.ok(found(whole, bytes));
    assert.ok(found(whole.replace(/.{64}/g, '$&\n'), bytes));
  }
});

test('a token is found as it is and inside of base64', () => {
  const token = Buffer.from('s4edqylyopm156pi');
  assert.ok(found('Authorization: Bearer abcdef.s4edqylyopm156pi', token));
  assert.ok(found(Buffer.from('{"token":"abcdef.s4edqylyopm156pi"}').toString('base64'), token));
  assert.ok(!found('abcdef', token));
});
