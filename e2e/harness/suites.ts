/** All suites, in the order in which they run. Within a scope, what fails fast comes first. */
import { join } from 'node:path';
import { withAstroLock } from '../../runner/publish/build-site.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { agedSuite } from '../aged/suite.ts';
import { bareSuite, workstationsSuite } from '../bare/suites.ts';
import { sumOf } from '../book/book-run.ts';
import { exercisesSuite } from '../book/exercises.ts';
import { firstPagesSuite } from '../book/first-pages.ts';
import { joiningSuite } from '../book/joining.ts';
import { labBookSuite, oneMachineSuite } from '../book/lab-book.ts';
import { labBuildSuite } from '../book/lab-build.ts';
import { labEtcdSuite } from '../book/lab-etcd.ts';
import { modelsSuite } from '../book/models.ts';
import { threeSuite } from '../book/three.ts';
import { pcSuite, workersSuite } from '../book/workers.ts';
import { byHandSuite } from '../by-hand/suite.ts';
import { applicationsSuite } from '../living/applications.ts';
import { badDaysSuite } from '../living/bad-days.ts';
import { homeClusterSuite } from '../living/home-cluster.ts';
import { restoredSuite } from '../living/restored.ts';
import { rollingSuite } from '../living/rolling.ts';
import { mistakesSuite } from '../mistakes/suite.ts';
import { EDITION_SUITES } from '../upgraded/suite.ts';
import { VOLUME_SUITES } from '../volumes/suites.ts';
import { browserSuite } from './browser.ts';
import { FILES } from './files.ts';
import {
  CHROMIUM,
  GH,
  GO,
  NAMESPACES,
  POPPLER,
  PYFLAKES,
  SHELLCHECK,
  SSH,
  SUDO,
  UNIT,
  WORKSTATION,
} from './packages.ts';
import { recordSuite } from './record.ts';
import { countCommands, type Suite, tool } from './suite.ts';
import { unitSuite } from './unit.ts';

/** TypeScript 7, which is many times faster. Astro still needs version 6. */
const TSC = join(CHECKOUT, 'node_modules/typescript-native/bin/tsc');

const TYPE_CHECKS: [string, string[]][] = [
  [TSC, ['-p', 'runner']],
  [TSC, ['-p', 'components/browser']],
  [TSC, ['-p', 'e2e']],
];
const SITE_CHECK: [string, string[]] = [tool('astro'), ['check', '--minimumFailingSeverity', 'error']];

export const SUITES: Suite[] = [
  // It mostly waits, so it runs beside all the others.
  browserSuite,
  {
    name: 'style',
    scope: 'quick',
    about: 'Biome: lint and format',
    run: context => countCommands([[tool('biome'), ['check', '.']]], context),
  },
  {
    name: 'book',
    scope: 'quick',
    about: 'kfs lint: every chapter',
    needs: [SHELLCHECK, PYFLAKES],
    run: context => countCommands([[join(CHECKOUT, 'kfs'), ['lint']]], context),
  },
  recordSuite,
  {
    name: 'types',
    scope: 'quick',
    about: 'TypeScript: the runner without DOM, the page without Node, the site',
    run: async context =>
      sumOf(
        await countCommands(TYPE_CHECKS, context),
        await withAstroLock(() => countCommands([SITE_CHECK], context), context.signal),
      ),
  },
  firstPagesSuite,
  unitSuite(
    {
      name: 'unit',
      scope: 'quick',
      about: 'the tests beside the code that need no lab and no builder',
      needs: UNIT,
    },
    FILES.unit,
  ),

  labBuildSuite,
  labEtcdSuite,
  bareSuite,
  unitSuite(
    {
      name: 'builder',
      scope: 'lab',
      about: "the builder, the stick that it makes, and the CSI driver's Go tests",
    },
    FILES.builder,
  ),
  unitSuite(
    { name: 'images', scope: 'lab', about: 'images of containers: the same bytes give the same image' },
    FILES.images,
  ),
  unitSuite(
    {
      name: 'living',
      scope: 'lab',
      about: "the book's backup and alert scripts, with restic and ntfy but without machines",
      needs: [...NAMESPACES, ...WORKSTATION, ...SSH],
    },
    FILES.living,
  ),
  unitSuite(
    {
      name: 'host',
      scope: 'lab',
      about: "tests with the host's apt, sudo, and Go",
      needs: [...SSH, SUDO, GO],
    },
    FILES.host,
  ),
  unitSuite(
    { name: 'installed', scope: 'lab', about: 'installed by npm, packed and from git, outside the checkout' },
    FILES.installed,
  ),
  unitSuite(
    { name: 'site', scope: 'lab', about: 'the static site and the PDF', needs: [CHROMIUM, POPPLER] },
    FILES.site,
  ),
  unitSuite(
    {
      name: 'published',
      scope: 'lab',
      about: "the workflows' commands, against stand-ins for GitHub's Pages and releases",
      needs: [CHROMIUM, POPPLER, GH],
    },
    FILES.published,
  ),
  unitSuite(
    { name: 'lab', scope: 'lab', minutes: 8, about: 'the lab: network, machines, power, save and restore' },
    FILES.lab,
  ),

  labBookSuite,

  oneMachineSuite,
  unitSuite(
    {
      name: 'slow',
      scope: 'full',
      minutes: 32,
      needs: [CHROMIUM],
      about:
        'what is built twice comes out the same; every page, and many kills; the image on a PC, from its firmware on',
    },
    FILES.slow,
  ),
  unitSuite(
    {
      name: 'network',
      scope: 'full',
      minutes: 50,
      about: 'machines start and are installed from the network',
    },
    FILES.network,
  ),
  workstationsSuite,
  ...VOLUME_SUITES,
  threeSuite,
  byHandSuite,
  joiningSuite,
  workersSuite,
  modelsSuite,
  pcSuite,
  exercisesSuite,
  mistakesSuite,
  agedSuite,
  restoredSuite,
  badDaysSuite,
  rollingSuite,
  applicationsSuite,
  homeClusterSuite,
  ...EDITION_SUITES,
];
