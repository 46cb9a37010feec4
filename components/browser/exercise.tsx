/** The buttons of an exercise, the symptom, and the tally. Its two steps have no controls of their own. */
import type { ExerciseState, RunMode } from '../../runner/events.ts';
import { exerciseWords } from '../../runner/progress.ts';
import { callDock } from './header.tsx';
import { ask, store, useAnswer } from './runner.ts';
import { allCells, cellsOf } from './state.ts';
import { Button, mounted, withCode } from './ui.tsx';

const STATE_WORDS: Record<ExerciseState, string> = {
  untried: 'Not tried yet.',
  broken: 'Broken. Find the cause, fix it, and click Check.',
  solved: 'Solved.',
  'given up': 'The solution has run, and it works again.',
};

export function addPanel(host: HTMLElement): void {
  host
    .querySelector('details')
    ?.before(mounted(<Panel host={host} />, 'div', 'kfs-exercise-panel not-content'));
  host.querySelector(':scope > details:last-of-type')?.append(mounted(<Solve host={host} />, 'p'));
}

function exerciseOf(host: HTMLElement) {
  const state = store.value;
  const [fault, solution] = ['', '-solution'].map(
    end => cellsOf(state, `exercise-${host.dataset.name}${end}`)[0],
  );
  const running = [fault, solution].find(cell => cell?.status === 'running');
  const button = (label: string, look: string, cell: typeof fault, mode: RunMode) => {
    if (!cell || !state.plan?.lab || running) return null;
    const { step, subject } = cell;
    const digest = host.querySelector<HTMLElement>(`[data-step="${step}"]`)?.dataset.digest ?? '';
    const act = () => {
      host.querySelector('.kfs-exercise-panel')?.scrollIntoView({ block: 'nearest' });
      return ask({ type: 'run', step, subject, digest, mode });
    };
    return (
      <Button key={label} {...{ look, act }} disabled={state.link !== 'on'}>
        {label}
      </Button>
    );
  };
  return { fault, solution, running, button };
}

function Panel({ host }: { host: HTMLElement }) {
  const { fault, solution, running, button } = exerciseOf(host);
  const inLab = store.value.plan?.lab;
  const isBroken = fault?.exercise === 'broken';
  const symptom = useAnswer(isBroken ? { type: 'run.info', run: fault.run! } : undefined).value;
  // Ids of runs sort by time.
  const newest = [fault?.run, solution?.run].sort().findLast(Boolean);
  const last = useAnswer(newest ? { type: 'run.info', run: newest } : undefined, running).value;
  const hasFailed = last?.run === newest && last?.outcome && !['done', 'proven'].includes(last.outcome);
  const problem = !running && (fault?.refusal ?? solution?.refusal ?? (hasFailed && last.reason));
  const work = running && (running === fault ? 'Breaking it…' : 'Waiting for the check…');
  return (
    <>
      <p role="status">
        {inLab ? (work ?? STATE_WORDS[fault?.exercise ?? 'untried']) : 'Exercises run only in the lab.'}
      </p>
      {isBroken && symptom?.run === fault.run && symptom?.check?.holds && (
        <pre>{symptom.check.output.trim()}</pre>
      )}
      {problem && (
        <p role="alert" class="kfs-notice">
          Not yet: {withCode(problem)}
        </p>
      )}
      <div class="kfs-actions" tabindex={-1}>
        {isBroken
          ? button('Check', 'primary', solution, 'check')
          : button('Break it', 'primary', fault, 'run')}
        {isBroken && <Button act={() => callDock(fault.subject)}>Terminal</Button>}
        {running && (
          <Button look="danger" act={() => ask({ type: 'stop', run: running.run!, force: false })}>
            Stop
          </Button>
        )}
      </div>
      <p class="kfs-meta">{inLab && exerciseWords(allCells(store.value))}</p>
    </>
  );
}

function Solve({ host }: { host: HTMLElement }) {
  const { fault, solution, button } = exerciseOf(host);
  return <span tabindex={-1}>{fault?.run && button('Run the solution', '', solution, 'run')}</span>;
}
