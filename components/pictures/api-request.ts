import { sequence } from './sequence.ts';

/** What happens to a request in the API server, from the client to everyone who watches. */
export const apiRequest = sequence({
  title: 'A request passes through the API server',
  caption: 'The path of a write through the API server. A request that only reads skips admission.',
  parts: ['client', 'API server', 'etcd', 'watchers'],
  steps: [
    {
      from: 'client',
      to: 'API server',
      label: 'request',
      text: 'You, or any other program, send an object.',
    },
    {
      at: 'API server',
      label: 'authentication',
      text: 'Authentication: a certificate or a token identifies you. Otherwise, the response is 401.',
    },
    {
      at: 'API server',
      label: 'authorization',
      text: 'Authorization: if neither `Node` nor `RBAC` allows the request, the response is 403.',
    },
    {
      at: 'API server',
      label: 'admission',
      text: 'Admission: plugins validate the object, and may modify or reject it.',
    },
    {
      from: 'API server',
      to: 'etcd',
      label: 'object',
      text: 'Only then does the API server store it. Secrets are encrypted first.',
    },
    { from: 'API server', to: 'client', label: 'response', text: 'You get the object as it was stored.' },
    {
      from: 'API server',
      to: 'watchers',
      label: 'change',
      text: 'Controllers, the scheduler, and kubelets that watch such objects learn of the change, and send requests of their own.',
    },
  ],
});
