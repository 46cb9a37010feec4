/** A page that has been open all along shows the same as one that was just loaded, and neither contradicts itself. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { shorten } from '../../runner/protocol/brief-cells.ts';
import type { ServerMessage } from '../../runner/protocol/messages.ts';
import { bookOf, STEPS, World } from '../../runner/server/testing/world.ts';
import { goingSteps, isActive, seriesWords } from './series-view.ts';
import { allCells, canRunSeries, cellsOf, firstState, reduce } from './state.ts';
import { modeOf, stepView, type Unfolded, unfolded } from './step-view.ts';

const BOOK = bookOf(0);
const digestOf = (step: string) => BOOK.steps.find(({ id }) => id === step)!.digest;

class Tab {
  state = firstState(BOOK.digest);
  folds: Unfolded[] = [];

  send(message: ServerMessage): void {
    this.state = reduce(this.state, JSON.parse(JSON.stringify(message)));
    this.folds = STEPS.map((step, at) => unfolded(this.folds[at] ?? {}, cellsOf(this.state, step)));
  }

  /** An output that has passed stays unfolded for the reader who saw it run, so only those with news count. */
  shows() {
    const { state } = this;
    const steps = STEPS.map(step => stepView(state, step, digestOf(step), 0));
    const series = state.series && seriesWords(state.series);
    const open = this.folds.map(({ news, subject }) => news && subject);
    return {
      steps,
      series,
      open,
      going: goingSteps(state),
      canRun: canRunSeries(state),
      problem: state.planProblem,
    };
  }
}

function connect(world: World, tab: Tab): Tab {
  tab.send(world.hub.welcome());
  world.hub.pages.add(tab);
  return tab;
}

const cellAt = ({ state }: Tab, number: number) => {
  const cell = allCells(state).at(number % allCells(state).length)!;
  return { cell, ref: { step: cell.step, subject: cell.subject, digest: digestOf(cell.step) } };
};
const machineAt = (world: World, number: number) => [...world.machines.values()][number % 3]!;
const run = (world: World, tab: Tab, number: number) => {
  const { cell, ref } = cellAt(tab, number);
  void world.ask({ type: 'run', ...ref, mode: modeOf(cell) });
};

const ACTIONS: Record<string, (world: World, tab: Tab, number: number) => unknown> = {
  run,
  'double click': (...all) => [run(...all), run(...all)],
  recheck: (world, tab, number) => void world.ask({ type: 'run', ...cellAt(tab, number).ref, mode: 'check' }),
  accept: (world, tab, number) => world.ask({ type: 'accept', ...cellAt(tab, number).ref }),
  stop: (world, tab) =>
    world.ask({ type: 'stop', run: goingSteps(tab.state)[0]?.cell.run ?? '', force: false }),
  async series(world, tab) {
    const isAccepted = await world.ask({ type: 'series', what: ['part/a'], book: tab.state.shown });
    const isSafe = world.hub.runner.manifest().digest === BOOK.digest && world.hub.planProblem === undefined;
    assert.ok(isSafe || !isAccepted, 'nothing runs with another text or a broken plan');
  },
  'series in the terminal': ({ hub }) =>
    hub.series.list()[0] ?? void hub.series.queue({ what: [] }, 'all', { by: 'cli', mode: 'run' }),
  'check everything': (world, tab) => world.ask({ type: 'series.check', book: tab.state.shown }),
  'stop the series': (world, tab) => world.ask({ type: 'series.stop', id: tab.state.series?.id ?? 0 }),
  pass: world => [0, 1, 2].map(at => machineAt(world, at).endAll(0)),
  fail: (world, _tab, number) => machineAt(world, number).endAll(1),
  'undo by hand': (world, _tab, number) => machineAt(world, number).made.clear(),
  'do by hand': world => machineAt(world, 0).made.add('one $KFS_CLUSTER'),
  'edit the book': (world, _tab, number) => world.editBook(number % 2),
  'edit the plan': (world, _tab, number) => world.editPlan(number % 4),
  'break the plan': world => world.editPlan(),
  'lose the connection': (world, tab) => world.hub.pages.delete(tab),
  reconnect: connect,
  async restart(world) {
    const tabs = [...world.hub.pages] as Tab[];
    await world.stop();
    await world.start();
    for (const tab of tabs) connect(world, tab);
  },
};

function assertTrue(world: World, tab: Tab): void {
  for (const { cell, status, verdict } of tab.shows().steps.flatMap(({ rows }) => rows)) {
    const output = cell.output === undefined ? undefined : world.hub.runs.info(cell.output);
    if (status === 'done') assert.deepEqual([verdict, output?.outcome ?? 'done'], [undefined, 'done']);
    if (status === 'running' && world.hub.runs.info(cell.run!).mode !== 'check')
      assert.equal(cell.output, cell.run);
    if (verdict?.what.includes('check'))
      assert.notEqual(world.hub.runs.info(verdict.run).check?.phase, 'before');
    if (cell.refusal?.includes('needs `one`')) assert.notEqual(cellsOf(tab.state, 'one')[0]?.status, 'done');
  }
  const isRunning = [...world.hub.runs.byCell().values()].flat().some(({ outcome }) => !outcome);
  assert.ok(isRunning || !isActive(tab.state.series), 'a series that is over says so');
}

/** A page that shows only this step. */
function assertBriefIsEnough(world: World, whole: Tab, step: string): void {
  const [brief, welcome] = [new Tab(), world.hub.welcome()];
  assert.ok(welcome.type === 'welcome');
  brief.send({ ...welcome, cells: shorten(welcome.cells, new Set([step])) });
  const seen = ({ state }: Tab) => [
    stepView(state, step, digestOf(step), 0),
    goingSteps(state),
    allCells(state).map(({ step, subject, status }) => [step, subject, status]),
  ];
  assert.deepEqual(seen(brief), seen(whole));
}

test('an open page shows the same as a new one, whatever has happened', async t => {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  // Most sequences should get somewhere, so steps run and pass more often than anything else.
  const names = [...Object.keys(ACTIONS), ...Array(4).fill(['run', 'pass', 'pass', 'series']).flat()];
  const action = fc.tuple(fc.constantFrom(...names), fc.nat(1), fc.nat(11));
  const property = fc.asyncProperty(
    fc.array(action, { minLength: 1, maxLength: 30, size: 'max' }),
    async actions => {
      await using world = new World();
      await world.start();
      const tabs = [connect(world, new Tab()), connect(world, new Tab())];
      for (const [name, tab, number] of actions) {
        await ACTIONS[name]!(world, tabs[tab]!, number);
        await turn();
        t.mock.timers.tick(50);
        const open = tabs.filter(each => world.hub.pages.has(each)).map(each => each.shows());
        const fresh = new Tab();
        fresh.send(world.hub.welcome());
        for (const shown of open) assert.deepEqual(shown, fresh.shows());
        assertTrue(world, fresh);
        assertBriefIsEnough(world, fresh, STEPS[number % STEPS.length]!);
      }
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 100 });
});
