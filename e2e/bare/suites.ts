/** The README, followed on systems that have nothing of this host. They clone the last commit. */
import assert from 'node:assert/strict';
import { Tally } from '../book/trial.ts';
import { CHROMIUM, MMDEBSTRAP, SUDO } from '../harness/packages.ts';
import { type Outcome, type Part, type Suite, type SuiteContext, sumOf } from '../harness/suite.ts';
import { EDITIONS, whyAbsent } from '../upgraded/edition.ts';
import { type Publisher, publish } from './publisher.ts';
import { clickToEtcd, proveStep, type Reader, reading } from './reader.ts';
import { BareSystem, type Kind } from './system.ts';

/** By title, in their order. */
type Trials = Record<string, () => Promise<unknown>>;
type Row = (system: BareSystem, context: SuiteContext, publisher: () => Promise<Publisher>) => Trials;

const firstStep = (reader: Reader) => proveStep(reader, 'before/how-to-read', 'first-step');

const ROWS: Record<Kind, Row> = {
  'debian-12': (system, context) => ({
    'the system has Node 18, and neither sudo nor ssh': async () => {
      await system.make();
      assert.match(await system.run('node --version; ! command -v sudo ssh'), /^v18\./);
    },
    'npm start proves a step, and names what the lab lacks in one line': () =>
      reading(system, 'npm start', context, async reader => {
        await firstStep(reader);
        assert.deepEqual((await reader.sees(/apt-get.*\n/)).match(/sudo .*/g), [
          'sudo apt-get install -y --no-install-recommends openssh-client uidmap',
        ]);
      }),
    'npm run build heals a checkout that an earlier edition has left stuck': async () => {
      const third = EDITIONS.find(({ name }) => name === 'third-edition')!;
      assert.ifError(whyAbsent(third));
      await system.run(`git switch --quiet --detach ${third.commit}
        ./kfs --version 2>&1 | grep 'needs Node 24'
        git switch --quiet --detach @{-1}
        npm run build
        grep --quiet first-step dist/before/how-to-read/index.html`);
    },
    'the packed project serves the book': () =>
      reading(
        system,
        'mkdir ~/packed; cd ~/packed; npm pack --silent ~/book; npm install --silent ./*.tgz; npx kfs start --no-lab',
        context,
        firstStep,
      ),
    'the git URL runs a chapter': () =>
      system.run(`mkdir ~/from-git; cd ~/from-git; npm install --silent "git+file://$HOME/book"
        npx kfs run before/how-to-read`),
  }),

  foreign: (system, context, publisher) => ({
    "the system has no apt, and has Rust's coreutils": async () => {
      await system.make((await publisher()).checkout);
      assert.doesNotMatch(await system.run('install --version; ! command -v apt-get dpkg'), /GNU/);
    },
    'the reader clicks to a healthy etcd': () => reading(system, 'npm start', context, clickToEtcd),
    'nothing was compiled': () =>
      system.run('cd ~/.cache/kfs; ls uml/*/.fetched os-image/*/.fetched; test ! -e go-build'),
    'steps on the workstation can be repeated': () =>
      system.run('./kfs run before/how-to-read; ./kfs run before/how-to-read --twice'),
  }),

  // This checkout has no digests for kernel and image, so the reader builds them. All other labs have the kernel 7.2.
  'debian-13': (system, context, publisher) => ({
    'an ordinary user builds etcd to its pinned digests': async () => {
      await system.make();
      await system.run('./kfs software build etcd');
    },
    'the reader builds kernel and image, and clicks to a healthy etcd': async () =>
      reading(
        system,
        `KFS_LAB_KERNEL=7.3 KFS_RELEASES=${(await publisher()).address} npm start`,
        context,
        clickToEtcd,
      ),
    'npm test passes': () => system.run('npm test'),
  }),
};

async function follow(
  kind: Kind,
  context: SuiteContext,
  trialsOf: (system: BareSystem) => Trials,
): Promise<Outcome> {
  await using system = new BareSystem(kind, context);
  return await new Tally(context.signal).count(async tally => {
    for (const [name, trial] of Object.entries(trialsOf(system)))
      await tally.holds(`${kind}: ${name}`, async () => void (await trial()));
  });
}

const needs = [CHROMIUM, MMDEBSTRAP, SUDO];
const kindsWith = (filter = '') => (Object.keys(ROWS) as Kind[]).filter(kind => kind.includes(filter));

export const bareSuite: Suite = {
  name: 'bare',
  scope: 'lab',
  minutes: 5,
  clones: true,
  needs,
  about: "npm start and a proven step, in a Debian 13 with only the README's packages",
  run: context =>
    follow('debian-13', context, system => ({
      'the system is made': () => system.make(),
      'npm start proves a step, and the workstation has all tools': () =>
        reading(system, 'npm start', context, async reader => {
          await firstStep(reader);
          await proveStep(reader, 'one-machine/prerequisites', 'tools');
        }),
    })),
};

export const workstationsSuite: Part = {
  name: 'workstations',
  minutes: 80,
  needs,
  about:
    'the README in a bare Debian 12, in a system without apt that fetches its software, and in Debian 13',
  matches: filter => kindsWith(filter).length > 0,
  async run(context) {
    await using stack = new AsyncDisposableStack();
    let published: Promise<Publisher> | undefined;
    const publisher = () => (published ??= publish(stack, context.signal));
    const outcomes: Outcome[] = [];
    for (const kind of kindsWith(context.filter))
      if (!context.signal.aborted)
        outcomes.push(await follow(kind, context, system => ROWS[kind](system, context, publisher)));
    return sumOf(...outcomes);
  },
};
