import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkHost, checkOrigin } from './guard.ts';

const endpoint = (port: number) => ({ port, token: '' });

test('on port 80 a browser names no port, in Host and in Origin, and is let in', () => {
  for (const host of ['127.0.0.1', 'localhost', '127.0.0.1:80']) {
    assert.equal(checkHost(endpoint(80), { host }), undefined, host);
    assert.equal(checkOrigin(endpoint(80), { host, origin: `http://${host}` }, true), undefined, host);
  }
  assert.equal(checkHost(endpoint(80), { host: 'evil.example' })?.status, 421);
  assert.equal(
    checkOrigin(endpoint(80), { host: 'localhost', origin: 'http://127.0.0.1' }, true)?.status,
    403,
  );
});

test('on any other port a Host without a port is not ours', () => {
  assert.equal(checkHost(endpoint(4150), { host: '127.0.0.1' })?.status, 421);
  assert.equal(checkHost(endpoint(4150), {})?.status, 421);
});
