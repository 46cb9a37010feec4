/** Sorts the `*.test.ts` files by what they need. A file that isn't named here and needs no lab is a quick one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { testFiles } from './unit.ts';

const NAMED = {
  builder: [
    'software/builder/builder.test.ts',
    'lab/packages.test.ts',
    'software/os-image/stick.test.ts',
    'software/csi-rbd.test.ts',
  ],
  living: [
    'e2e/living/backups.test.ts',
    'e2e/living/alerts.test.ts',
    'e2e/living/journal-upload.test.ts',
    'e2e/living/api-watch.test.ts',
    'e2e/living/databases-status.test.ts',
    'e2e/living/gitops-status.test.ts',
    'e2e/living/pod-routes.test.ts',
    'e2e/living/workstation.test.ts',
    'e2e/living/restore-ready.test.ts',
    'e2e/living/registry-crane.test.ts',
    'e2e/living/shutdown.test.ts',
    'e2e/living/trash.test.ts',
    'e2e/living/upgrades.test.ts',
  ],
  images: ['software/image.test.ts'],
  host: [
    'cluster/pki/go.test.ts',
    'runner/machine/sudo.test.ts',
    'base/host-packages.test.ts',
    'e2e/book/renewals.test.ts',
  ],
  site: [
    'components/site/static-site.test.ts',
    'runner/publish/pdf/print.test.ts',
    'cli/commands/build.test.ts',
  ],
  published: ['e2e/published/builds.test.ts', 'e2e/published/pages.test.ts'],
  installed: ['e2e/installed.test.ts'],
  long: [
    'software/reproducible.test.ts',
    'software/os-image/reproducible.test.ts',
    'software/debian-files.test.ts',
    'lab/firmware.test.ts',
    'e2e/living/spare-root.test.ts',
  ],
  api: [
    'e2e/living/drain.test.ts',
    'e2e/living/restore-claim.test.ts',
    'e2e/living/restore-namespace.test.ts',
    'e2e/living/move-claim.test.ts',
    'e2e/living/front-door.test.ts',
    'e2e/living/sites-series.test.ts',
    'e2e/living/gitops-rights.test.ts',
    'e2e/living/route-policy.test.ts',
    'e2e/living/acme.test.ts',
    'e2e/living/second-person.test.ts',
  ],
  network: ['lab/pxe.test.ts', 'lab/welcome.test.ts'],
};

/** These belong to other suites, and do more with `KFS_FULL`. */
const LONGER_IN_FULL = [
  'components/site/static-site.test.ts',
  'runner/run/attempt/killed.test.ts',
  'lab/qemu.test.ts',
  'e2e/published/upstream.test.ts',
];

const others = testFiles([
  '{base,cli,cluster,runner,components,software,lab,e2e}/**/*.test.ts',
  ...Object.values(NAMED)
    .flat()
    .map(file => `!${file}`),
]);

/** A test that needs a lab says so with `skip: noLab`, or calls `requireHost`. */
const lab = others.filter(file => /\b(noLab|requireHost)\b/.test(readFileSync(join(CHECKOUT, file), 'utf8')));

export const FILES = {
  ...NAMED,
  lab,
  unit: others.filter(file => !lab.includes(file)),
  long: [...NAMED.long, ...LONGER_IN_FULL],
};
