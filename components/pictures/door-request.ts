import { sequence } from './sequence.ts';

/** How a browser's request reaches an application. */
export const doorRequest = sequence({
  title: 'A request passes through the ingress controller',
  parts: ['browser', 'a node', 'Traefik', 'the site’s pod'],
  steps: [
    {
      from: 'browser',
      to: 'a node',
      label: 'address',
      text: 'Every site’s name resolves to the Gateway’s address. MetalLB has one node announce that address.',
    },
    { from: 'a node', to: 'Traefik', label: 'port 443', text: 'The node passes the connection to Traefik.' },
    {
      at: 'Traefik',
      label: 'route',
      text: 'Traefik terminates TLS, and finds the HTTPRoute with the site’s hostname.',
    },
    {
      from: 'Traefik',
      to: 'the site’s pod',
      label: 'HTTP',
      text: 'The route names a Service, and Traefik chooses one of its ready pods.',
    },
  ],
});
