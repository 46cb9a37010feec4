/** Mistakes with the API server. */
import { logOf, thief } from './act.ts';
import type { Mistake } from './mistake.ts';

const server = {
  chapter: 'one-machine/control-plane',
  try: ['run', 'control-apiserver', '--force'],
  ask: logOf('kube-apiserver'),
  holds: ['check', 'control-apiserver', 'control-managers'],
};

export const CONTROL_PLANE: Mistake[] = [
  {
    ...server,
    title: 'the file with the encryption key is not there',
    make: { machine: 'rm /etc/kubernetes/pki/encryption-config.yaml' },
    row: 'Failed to set up credentials',
  },
  {
    ...server,
    title: 'a word of admission.yaml is misspelt',
    make: {
      machine: 'sed --in-place "s/enforce: baseline/enforce: basline/" /etc/kubernetes/admission.yaml',
    },
    row: 'failed to initialize admission plugin',
  },
  {
    ...server,
    title: 'another program has the port of the API',
    ...thief(6443, 'kube-apiserver.service'),
    row: 'bind: address already in use',
  },
];
