/** The forms of `lab.json` and `launch.json`. Fields that a later version has added are optional. */
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { readJson } from '../base/json-file.ts';
import type { Launch } from './keeper/protocol.ts';
import { uplinkSchema } from './network/uplink.ts';
import type { LabPaths } from './paths.ts';
import { type LabPlan, type LabSettings, machineSchema, networkSchema, settingsSchema } from './spec.ts';

const text = z.string();

const plan = z.looseObject({
  network: networkSchema.loose(),
  machines: z.array(machineSchema.loose()),
  clusterRanges: z.array(text).optional(),
});

const spec = z.object({ plan, settings: settingsSchema.loose() });

const launch = spec.extend({
  uplink: uplinkSchema,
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
