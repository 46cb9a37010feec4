/** The lines that a trace collects. `kfs trace --record` writes them, and `merge.ts` makes the timeline of them. */
import { z } from 'zod';

export const evidenceLine = z.object({
  source: z.enum([
    'kubectl',
    'audit',
    'watch',
    'etcd',
    'containerd',
    'route',
    'nft',
    'unit',
    'systemd',
    'dns',
    'curl',
    /** Why a machine, or one of its sources, can't be observed. */
    'blind',
  ]),
  machine: z.string().optional(),
  /** Milliseconds since 1970, by that machine's clock. */
  at: z.number().optional(),
  text: z.string(),
});

export const evidenceSchema = z.object({
  namespace: z.string(),
  /** The machines that run the control plane. */
  control: z.array(z.string()),
  hasEnded: z.boolean(),
  lines: z.array(evidenceLine),
});

export type Line = z.infer<typeof evidenceLine>;
export type Evidence = z.infer<typeof evidenceSchema>;
