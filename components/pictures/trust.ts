/** The tree of trust, from the list by which `kfs pki` makes it: which authority signs what, and who trusts it. */
import { basename, dirname } from 'node:path';
import { catalogue } from '../../cluster/pki/catalogue.ts';
import type { Certificate } from '../../cluster/pki/entry.ts';
import { planSchema } from '../../cluster/plan/schema.ts';

export interface Branch {
  /** `etcd CA` */
  authority: string;
  /** File names of what it signs, without `.crt`. */
  servers: string[];
  clients: string[];
  trustedBy: string[];
}

/** Nobody's cluster: who signs what is the same for every plan whose first machine has all roles. */
const plan = planSchema.parse({
  name: 'any',
  network: { subnet: '192.0.2.0/24', router: '192.0.2.1', workstation: '192.0.2.2' },
  api: { address: '192.0.2.10' },
  machines: [
    {
      name: 'n1',
      mac: '52:54:00:00:00:01',
      address: '192.0.2.11',
      roles: ['etcd', 'control', 'storage', 'node'],
      disk: '/dev/sda',
    },
  ],
});

/** By the authority's file. The chapters set this up in each program's options. */
const TRUSTED_BY: Record<string, string[]> = {
  'etcd/ca': ['etcd', 'clients of etcd'],
  'kubernetes/ca': ['the API server', 'its clients', 'the kubelets'],
  'front-proxy/ca': ['the API server', 'servers that extend it'],
  'services/ca': ['containerd', 'machines, while you install them', 'the API server'],
};

/** `machines/n1/etcd/server` is `server`; the workstation's is named after its folder. */
const nameOf = ({ file, machine }: Certificate) =>
  machine || basename(file) !== 'server' ? basename(file) : basename(dirname(file));

export function branches(): Branch[] {
  const certificates = catalogue(plan).filter(entry => entry.kind === 'certificate');
  const below = (file: string) => certificates.filter(({ issuer }) => issuer === file);
  return below('root/ca')
    .filter(({ file }) => file !== 'root/ca')
    .map(({ file, commonName }) => {
      const trustedBy = TRUSTED_BY[file];
      if (!trustedBy) throw new Error(`the picture doesn't say who trusts ${file}`);
      const signed = below(file);
      const isServer = ({ usages }: Certificate) => usages.includes('server');
      return {
        authority: commonName.slice(plan.name.length + 1),
        servers: signed.filter(isServer).map(nameOf),
        clients: signed.filter(certificate => !isServer(certificate)).map(nameOf),
        trustedBy,
      };
    });
}
