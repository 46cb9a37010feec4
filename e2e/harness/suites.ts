/**
 * All suites, in the order in which they run: the book on a lab machine takes longest, so it begins; a machine in
 * User-mode Linux uses one processor, and the other suites run meanwhile on the others. Of these, what fails fast comes
 * first, and the slow proofs come last.
 */
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { agedSuite } from '../aged/suite.ts';
import { headlessSuite } from '../book/headless.ts';
import { joiningSuite } from '../book/joining.ts';
import { labBookSuite } from '../book/lab-book.ts';
import { labBuildSuite } from '../book/lab-build.ts';
import { machinesSuite, threeSuite } from '../book/machines.ts';
import { pcSuite, workersSuite } from '../book/workers.ts';
import { byHandSuite } from '../by-hand/suite.ts';
import { killedSuite } from '../killed/suite.ts';
import { mistakesSuite } from '../mistakes/suite.ts';
import { upgradedSuite } from '../upgraded/suite.ts';
import { browserSuite } from './browser.ts';
import { faultsSuite } from './faults.ts';
import { countCommands, type Suite, tool } from './suite.ts';
import { unitSuite } from './unit.ts';

/** With the book on a machine beside it. */
const LAB_MINUTES = 8;

/** The book's image on an emulated PC: ten minutes and more for each firmware. */
const FIRMWARE = 'lab/firmware.test.ts';

/** Files that have tests which are too slow for every day. */
const SLOW = [
  'software/**/reproducible.test.ts',
  'software/debian-files.test.ts',
  'components/site/static-site.test.ts',
  'runner/run/killed.test.ts',
  'lab/qemu.test.ts',
  FIRMWARE,
];

/** Machines that start from the network: an emulated PC with each firmware, and one that nobody has described. */
const NETWORK = ['lab/pxe.test.ts', 'lab/welcome.test.ts'];
const NETWORK_MINUTES = 50;

/** How long they take. */
const SLOW_MINUTES = 32;

/** Made with crane and the registry, which the headless suite builds where they are not built yet. */
const CONTAINER_IMAGES = 'software/image.test.ts';

export const SUITES: Suite[] = [
  labBuildSuite,
  labBookSuite,
  {
    name: 'types',
    about: 'TypeScript: the runner without DOM, the page without Node, the site',
    run: context =>
      countCommands(
        [
          [tool('tsc'), ['-p', 'runner']],
          [tool('tsc'), ['-p', 'components/browser']],
          [tool('tsc'), ['-p', 'e2e']],
          [tool('astro'), ['check', '--minimumFailingSeverity', 'error']],
        ],
        context,
      ),
  },
  {
    name: 'style',
    about: 'Biome: lint and format',
    run: context => countCommands([[tool('biome'), ['check', '.']]], context),
  },
  {
    name: 'book',
    about: 'kfs lint: every chapter',
    run: context => countCommands([[join(CHECKOUT, 'kfs'), ['lint']]], context),
  },
  unitSuite('unit', 'the tests beside the code', [
    'base/**/*.test.ts',
    'runner/**/*.test.ts',
    'components/**/*.test.ts',
    'software/**/*.test.ts',
    'e2e/*/**/*.test.ts',
    `!${CONTAINER_IMAGES}`,
  ]),
  browserSuite,
  unitSuite('installed', 'installed by npm, packed and from git, outside the checkout', ['e2e/*.test.ts']),
  unitSuite(
    'lab',
    'the lab: network, machines, power, save and restore',
    ['lab/**/*.test.ts', ...[FIRMWARE, ...NETWORK].map(file => `!${file}`)],
    { minutes: LAB_MINUTES },
  ),
  // Where nothing is built yet, it waits for the software that the book beside it builds.
  headlessSuite,
  unitSuite('images', 'images of containers: the same bytes give the same image', [CONTAINER_IMAGES]),
  faultsSuite,
  unitSuite(
    'slow',
    'what is built twice comes out the same; every page, and many kills; the image on a PC, from its firmware on',
    SLOW,
    { full: true, minutes: SLOW_MINUTES },
  ),
  unitSuite('network', 'machines start and are installed from the network', NETWORK, {
    full: true,
    minutes: NETWORK_MINUTES,
  }),
  machinesSuite,
  threeSuite,
  byHandSuite,
  joiningSuite,
  workersSuite,
  pcSuite,
  mistakesSuite,
  killedSuite,
  agedSuite,
  upgradedSuite,
];
