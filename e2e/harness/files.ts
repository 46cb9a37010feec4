/** Sorts the `*.test.ts` files by what they need. A file that isn't named here and needs no lab is a quick one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { testFiles } from './unit.ts';

const NAMED = {
  'more-unit': [
    // Each of these takes several seconds of a processor, or waits for long.
    'cli/commands/accept.test.ts',
    'cli/commands/complete.test.ts',
    'cli/commands/install.test.ts',
    'cli/commands/kubeconfig.test.ts',
    'cli/commands/pki.test.ts',
    'cli/commands/plan/remove.test.ts',
    'cli/commands/restore/etcd.test.ts',
    'cli/commands/start.test.ts',
    'cli/commands/start/pages.test.ts',
    'cli/commands/upgrade.test.ts',
    'cli/runbook.test.ts',
    'cli/terminal.test.ts',
    'cli/terminal/due.test.ts',
    'cli/terminal/verdict.test.ts',
    'cluster/book/joining-book.test.ts',
    'cluster/in-lab/leave.test.ts',
    'cluster/operate/handover/program-files.test.ts',
    'cluster/operate/handover/transfer.test.ts',
    'cluster/operate/join/newcomers.test.ts',
    'cluster/pki/backup.test.ts',
    'cluster/pki/interrupted.test.ts',
    'cluster/state/open.test.ts',
    'components/site/other-book.test.ts',
    'lab/checkpoints/states.test.ts',
    'lab/saves.test.ts',
    'runner/machine/crash.test.ts',
    'runner/machine/stop.test.ts',
    'runner/machine/unattended.test.ts',
    'runner/run/attempt/killed.test.ts',
    // Each of these needs a package that no quick test does.
    'cluster/install/cpio.test.ts',
    'cluster/install/pxe/serve.test.ts',
    'cluster/observe/explain/explain.test.ts',
    'cluster/plan/environment.test.ts',
    'lab/disks.test.ts',
    'lab/machine/boot.test.ts',
  ],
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
    'e2e/living/restore-file.test.ts',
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
