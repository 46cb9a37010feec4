/** All suites, in the order in which they run. Within a scope, what fails fast comes first. */
import { join } from 'node:path';
import { withAstroLock } from '../../runner/publish/build-site.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { agedSuite } from '../aged/suite.ts';
import { bareSuite, workstationsSuite } from '../bare/suites.ts';
import { exercisesSuite } from '../book/exercises.ts';
import { firstPagesSuite } from '../book/first-pages.ts';
import { joiningSuite } from '../book/joining.ts';
import { labBookSuite, oneMachineSuite } from '../book/lab-book.ts';
import { labBuildSuite } from '../book/lab-build.ts';
import { labEtcdSuite } from '../book/lab-etcd.ts';
import { modelsSuite } from '../book/models.ts';
import { threeSuite } from '../book/three.ts';
import { workersSuite } from '../book/workers.ts';
import { byHandSuite } from '../by-hand/suite.ts';
import { applicationsSuite } from '../living/applications.ts';
import { badDaysSuite } from '../living/bad-days.ts';
import { failoverSuite } from '../living/failover.ts';
import { homeClusterSuite } from '../living/home-cluster.ts';
import { restoredSuite } from '../living/restored.ts';
import { rollingSuite } from '../living/rolling.ts';
import { mistakesSuite } from '../mistakes/suite.ts';
import { lastReleaseSuite, olderEditionsSuite, secondEditionSuite } from '../upgraded/suite.ts';
import { databasesSuite, volumesSuite } from '../volumes/suites.ts';
import { browserSuite, moreBrowserSuite } from './browser.ts';
import { FILES } from './files.ts';
import {
  CHROMIUM,
  GH,
  GO,
  MORE_UNIT,
  NAMESPACES,
  POPPLER,
  PYFLAKES,
  SHELLCHECK,
  SSH,
  SUDO,
  UNIT,
  WORKSTATION,
} from './packages.ts';
import { suiteOf } from './parts.ts';
import { recordSuite } from './record.ts';
import { countCommands, type Part, type Suite, sumOf, tool } from './suite.ts';
import { unitSuite } from './unit.ts';

/** TypeScript 7, which is many times faster. Astro still needs version 6. */
const TSC = join(CHECKOUT, 'node_modules/typescript-native/bin/tsc');

const TYPE_CHECKS = ['runner', 'components/browser', 'e2e'].map((project): [string, string[]] => [
  TSC,
  ['-p', project],
]);
const SITE_CHECK: [string, string[]] = [tool('astro'), ['check', '--minimumFailingSeverity', 'error']];

const LINT: Part[] = [
  {
    name: 'style',
    about: 'Biome: lint and format',
    run: context => countCommands([[tool('biome'), ['check', '.']]], context),
  },
  {
    name: 'book',
    about: 'kfs lint: every chapter',
    needs: [SHELLCHECK, PYFLAKES],
    run: context => countCommands([[join(CHECKOUT, 'kfs'), ['lint']]], context),
  },
  recordSuite,
  {
    name: 'types',
    about: 'TypeScript: the runner without DOM, the page without Node, the site',
    run: async context =>
      sumOf(
        await countCommands(TYPE_CHECKS, context),
        await withAstroLock(() => countCommands([SITE_CHECK], context), context.signal),
      ),
  },
];

const files = (name: keyof typeof FILES, scope: Suite['scope'], about: string, more: Partial<Suite> = {}) =>
  unitSuite({ name, scope, about, ...more }, FILES[name]);

const INTEGRATION: Part[] = [
  files('builder', 'lab', "the builder, the stick that it makes, and the CSI driver's Go tests"),
  files('images', 'lab', 'images of containers: the same bytes give the same image'),
  files('host', 'lab', "tests with the host's apt, sudo, and Go", { needs: [...SSH, SUDO, GO] }),
  files('installed', 'lab', 'installed by npm, packed and from git, outside the checkout'),
  files('site', 'lab', 'the static site and the PDF', { needs: [CHROMIUM, POPPLER] }),
  files('published', 'lab', "the workflows' commands, against stand-ins for GitHub's Pages and releases", {
    needs: [CHROMIUM, POPPLER, GH],
  }),
  files('lab', 'lab', 'the lab: network, machines, power, save and restore', { minutes: 8 }),
];

const SLOW: Part[] = [
  files(
    'long',
    'full',
    'what is built twice comes out the same; every page, and many kills; the image on a PC',
    {
      minutes: 32,
      needs: [CHROMIUM],
    },
  ),
  files('network', 'full', 'machines start and are installed from the network', { minutes: 50 }),
  workstationsSuite,
  mistakesSuite,
];

export const SUITES: Suite[] = [
  // It mostly waits, so it runs beside all the others.
  browserSuite,
  suiteOf(
    { name: 'lint', scope: 'quick', about: "the code's style and types, the book's text, and its record" },
    LINT,
  ),
  firstPagesSuite,
  files('unit', 'quick', 'the tests beside the code that need no lab and no builder', { needs: UNIT }),

  moreBrowserSuite,
  unitSuite(
    {
      name: 'more-unit',
      scope: 'lab',
      about: 'the slower tests beside the code that need no lab',
      needs: MORE_UNIT,
    },
    FILES['more-unit'],
    { offline: true },
  ),
  labBuildSuite,
  labEtcdSuite,
  bareSuite,
  files('living', 'lab', "the book's backup and alert scripts, with restic and ntfy but without machines", {
    needs: [...NAMESPACES, ...WORKSTATION, ...SSH],
    beside: true,
  }),
  suiteOf(
    {
      name: 'integration',
      scope: 'lab',
      minutes: 25,
      about: "the tests that need the builder, the lab, or the host's tools",
    },
    INTEGRATION,
  ),

  labBookSuite,

  files(
    'api',
    'full',
    'access rules, restores, drains, and the ingress controller, with an API server but no machines',
    {
      minutes: 20,
      needs: [...NAMESPACES, ...WORKSTATION, CHROMIUM],
    },
  ),
  oneMachineSuite,
  suiteOf(
    {
      name: 'slow',
      scope: 'full',
      about: "reproducible builds, firmware, PXE, other workstations, and readers' mistakes",
    },
    SLOW,
  ),
  volumesSuite,
  databasesSuite,
  threeSuite,
  byHandSuite,
  joiningSuite,
  workersSuite,
  modelsSuite,
  exercisesSuite,
  agedSuite,
  restoredSuite,
  badDaysSuite,
  rollingSuite,
  applicationsSuite,
  homeClusterSuite,
  failoverSuite,
  lastReleaseSuite,
  secondEditionSuite,
  olderEditionsSuite,
];
