import { sequence } from './sequence.ts';

/** How a sample gets from a component into the database. */
export const metricsPush = sequence({
  title: 'Each machine scrapes its own components, and pushes the samples',
  parts: ['etcd', 'vmagent', 'Traefik', 'VictoriaMetrics'],
  steps: [
    {
      from: 'vmagent',
      to: 'etcd',
      label: 'scrape',
      text: 'Every 30 seconds, vmagent scrapes the components on its own machine, so the firewall opens no new port.',
    },
    {
      from: 'vmagent',
      to: 'Traefik',
      label: 'HTTPS',
      text: 'It pushes the samples with a token. While the server is down, it buffers them.',
    },
    {
      from: 'Traefik',
      to: 'VictoriaMetrics',
      label: 'write',
      text: 'The server’s pod verifies the token, and stores the samples on a block volume.',
    },
  ],
});
