import { sequence } from './sequence.ts';

/** How the API's address leaves a machine whose API server has failed. */
export const addressMoves = sequence({
  title: 'The virtual IP fails over to another machine',
  caption:
    'The third machine does the same as `n2`. If both have the same priority, the higher address wins.',
  parts: ['API server on n1', 'keepalived on n1', 'keepalived on n2', 'clients'],
  steps: [
    {
      from: 'keepalived on n1',
      to: 'API server on n1',
      label: 'ready?',
      text: 'Every second, `n1` probes its own API server. Two probes in a row fail.',
    },
    {
      from: 'keepalived on n1',
      to: 'keepalived on n2',
      label: '150',
      text: '`n1` still holds the virtual IP, but now advertises a lower priority over VRRP.',
    },
    {
      at: 'keepalived on n2',
      label: '200 > 150',
      text: '`n2` has a working API server, so its priority is still 200. It takes over the virtual IP.',
    },
    {
      from: 'keepalived on n2',
      to: 'keepalived on n1',
      label: '200',
      text: '`n1` receives the higher priority and releases the virtual IP.',
    },
    {
      from: 'keepalived on n2',
      to: 'clients',
      label: 'ARP',
      text: 'A gratuitous ARP tells all devices on the network where the virtual IP is now, and the clients reconnect.',
    },
  ],
});
