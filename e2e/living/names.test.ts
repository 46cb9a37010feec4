/** The step for the sites' names replaces the DHCP server's command line, so it has to follow that line. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { steps } from './machine.ts';

const lastCommand = (id: string) =>
  steps(id)
    .replaceAll(/ \\+\n */g, ' ')
    .match(/^ExecStart=.*dnsmasq .*/gm)!
    .at(-1);

test('with the names of sites, the DHCP server keeps all its options', () => {
  assert.equal(
    lastCommand('apps-names'),
    `${lastCommand('dhcp-server')} --conf-file=/run/etc/dnsmasq/sites.conf`,
  );
});
