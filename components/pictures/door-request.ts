import { sequence } from './sequence.ts';

/** How a browser's request reaches an application. */
export const doorRequest = sequence({
  title: 'A request passes the front door',
  parts: ['browser', 'a node', 'Traefik', 'the site’s pod'],
  steps: [
    {
      from: 'browser',
      to: 'a node',
      label: 'address',
      text: 'Every site’s name leads to the door’s address. MetalLB lets one node answer for that address.',
    },
    { from: 'a node', to: 'Traefik', label: 'port 443', text: 'The node passes the connection to Traefik.' },
    {
      at: 'Traefik',
      label: 'route',
      text: 'Traefik shows the certificate, decrypts the request, and finds the route with the site’s name.',
    },
    {
      from: 'Traefik',
      to: 'the site’s pod',
      label: 'HTTP',
      text: 'The route names a Service, and Traefik chooses one of its pods that is ready.',
    },
  ],
});
