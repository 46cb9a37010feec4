/** The forms of `lab.json` and `launch.json`. Fields that a later version has added are optional. */
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { readJson } from '../base/json-file.ts';
import type { Launch } from './keeper/protocol.ts';
import type { LabPaths } from './paths.ts';
import { BACKENDS, FIRMWARES, type LabPlan, type LabSettings } from './spec.ts';

const text = z.string();

const plan = z.looseObject({
  network: z.looseObject({
    domain: text,
    subnet: text,
    router: text,
    workstation: text,
    mirrorPort: z.number(),
    hosts: z.record(text, text),
    withoutLeases: z.boolean().optional(),
  }),
  machines: z.array(z.looseObject({ name: text, mac: text, address: text, disk: text, data: z.array(text) })),
  clusterRanges: z.array(text).optional(),
});

const settings = z.looseObject({
  backend: z.enum(BACKENDS),
  firmware: z.enum(FIRMWARES),
  memory: z.number(),
  disk: z.number(),
  data: z.number(),
  image: text.optional(),
  mirror: text.optional(),
  cards: z.number().optional(),
  sectors: z.number().optional(),
  clock: z.number().optional(),
  networkFirst: z.boolean().optional(),
  lease: z.number().optional(),
  later: z.number().optional(),
  other: text.optional(),
});

const spec = z.object({ plan, settings });

const launch = spec.extend({
  uplink: z.object({
    kind: z.enum(['slirp4netns', 'pasta', 'none']),
    dns: text.optional(),
    why: text.optional(),
    closed: z.literal(true).optional(),
  }),
  kernel: z.object({ linux: text, release: text, modules: text }).optional(),
  emulator: z
    .object({ argv: z.array(text), env: z.record(text, text), ovmf: text, kvm: z.boolean() })
    .optional(),
});

/** What a lab remembers from one `up` to the next. */
export interface Spec {
  plan: LabPlan;
  settings: LabSettings;
}

const RESTART = 'restart the lab: kfs lab down, then kfs lab up with your options';

export const readSpec = (paths: LabPaths): Spec | undefined => readJson(paths.spec, spec, RESTART);

/** What the running keeper was started with. */
export function readLaunch(paths: LabPaths): Launch {
  const found = readJson(join(paths.run, 'launch.json'), launch, RESTART);
  if (found) return found;
  throw new KfsError('lab-failed', `launch.json is missing in ${paths.run}`, { next: RESTART });
}
