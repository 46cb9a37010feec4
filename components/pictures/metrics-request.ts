import { sequence } from './sequence.ts';

/** What `kubectl top` passes through. */
export const metricsRequest = sequence({
  title: 'A request for metrics passes through the API server',
  caption: 'What happens when you type `kubectl top`.',
  parts: ['kubectl', 'API server', 'metrics-server', 'kubelets'],
  steps: [
    {
      from: 'metrics-server',
      to: 'kubelets',
      label: 'every 15 s',
      text: 'metrics-server scrapes each kubelet and keeps only the latest values.',
    },
    {
      from: 'kubectl',
      to: 'API server',
      label: 'request',
      text: '`kubectl` requests a path under `/apis/metrics.k8s.io`.',
    },
    {
      from: 'API server',
      to: 'metrics-server',
      label: 'as user',
      text: "An APIService tells the API server to forward the request. It presents its front-proxy certificate and adds the user's name in a header.",
    },
    {
      from: 'metrics-server',
      to: 'API server',
      label: 'values',
      text: 'metrics-server responds with its latest values.',
    },
    { from: 'API server', to: 'kubectl', label: 'values', text: 'The API server passes on the response.' },
  ],
});
