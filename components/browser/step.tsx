/** Adds a row for each machine to a step, with its state and what can be done now, and the output below. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { CellView, RunMode, Span } from '../../runner/protocol/messages.ts';
import { askNames } from './ask-names.tsx';
import { Icon } from './icon.tsx';
import { likelySize, Output } from './output.tsx';
import { ask, store, useAnswer } from './runner.ts';
import { promptWanted, runSeries } from './series.tsx';
import { onRoute } from './standing.ts';
import { canRunSeries, cellsOf } from './state.ts';
import { chosen, isGoing, modeOf, type Row, stepView, type Unfolded, unfolded } from './step-view.ts';
import { Button, clock, Facts, mounted, Select, useAnnounced, withCode } from './ui.tsx';
import { moment } from './words.ts';

/** With more machines than this, those that need nothing from the reader are folded away. */
const MANY = 6;
const FOLDED: Unfolded = {};

export function addControls(host: HTMLElement): void {
  const controls = mounted(<Step host={host} />, 'div', 'kfs-controls not-content');
  const figure = host.querySelector(':scope > :is(.kfs-listing, .expressive-code, figure, pre)');
  const values = mounted(<Values step={host.dataset.step!} />, 'div', 'kfs-view');
  if (figure) figure.after(controls, values);
  else host.append(controls, values);
}

function Step({ host }: { host: HTMLElement }) {
  const { step = '', digest = '', destroys } = host.dataset;
  const state = store.value;
  const [info, cells] = [state.steps.get(step), cellsOf(state, step)];
  const view = stepView(state, step, digest, clock.value);
  const { rows, together, canRun } = view;
  const [showsAll, setShowsAll] = useState(false);
  const [before, setUnfolded] = useState(FOLDED);
  const fold = unfolded(promptWanted.value === step && !before.subject ? FOLDED : before, cells);
  const open = cells.find(({ subject, output }) => subject === fold.subject && output);
  const begun = useRef(new Set<string>()).current;
  useLayoutEffect(() => setUnfolded(fold), [fold]);
  useLayoutEffect(() => host.setAttribute('data-state', view.status), [view.status]);

  async function run({ subject }: CellView, mode: RunMode) {
    const names = destroys && mode !== 'check' ? await askNames([{ step, subject, destroys }]) : [];
    if (!names) return;
    begun.add(subject);
    await ask({ type: 'run', step, subject, digest, mode, size: likelySize(host), confirm: names[0] });
    begun.delete(subject);
  }
  function runTogether() {
    const { turn } = info!;
    if (turn === undefined) return Promise.all(together.map(cell => run(cell, modeOf(cell))));
    // Each machine must finish its turn before the next one begins, so all steps of the turn run.
    const what = state.book!.steps.filter(other => other.turn === turn).map(({ id }) => id);
    return runSeries({ what, subjects: together.map(({ subject }) => subject) });
  }
  function toggle(cell: CellView) {
    setUnfolded(chosen(fold, cells, cell === open ? undefined : cell.subject));
    if (cell !== open) promptWanted.value = step;
  }

  const isFolded = rows.length > MANY && !showsAll;
  const counts = [...Map.groupBy(rows, ({ words }) => words)].map(([words, all]) => `${all.length} ${words}`);
  const verdict = (rows.find(row => row.verdict && row.cell === open) ?? rows.find(row => row.verdict))
    ?.verdict;
  return (
    <>
      <ul class="kfs-rows">
        {rows.map(row => (
          <StepRow
            key={row.cell.subject}
            {...{ row, canRun, digest, run, toggle, isFolded }}
            isOpen={row.cell === open}
          />
        ))}
      </ul>
      {view.notice && <p class="kfs-mismatch">{view.notice}</p>}
      <div class="kfs-more" tabindex={-1}>
        {rows.length > MANY && (
          <Button look="quiet" aria-expanded={showsAll} act={() => setShowsAll(!showsAll)}>
            {showsAll
              ? 'Show only machines that need attention'
              : `${counts.join(', ')}: show all ${rows.length} machines`}
          </Button>
        )}
        {together.length > 0 && (
          <Button key="together" disabled={!canRun} act={runTogether}>
            Run on {together.length === rows.length ? `all ${rows.length}` : together.length}
          </Button>
        )}
        {view.canRunToHere && (
          <Button
            key="here"
            look="quiet"
            disabled={!canRunSeries(state)}
            act={() => runSeries({ what: [info!.chapter], to: step, route: onRoute(state, [info!]).route })}
          >
            Run to here
          </Button>
        )}
      </div>
      {open?.output && (
        <Output
          key={open.output}
          step={step}
          run={open.output}
          isLive={isGoing(open) && open.output === open.run}
          began={begun.has(open.subject)}
        />
      )}
      {verdict && <Verdict key={verdict.run} {...verdict} />}
    </>
  );
}

interface RowProps extends Record<'canRun' | 'isOpen' | 'isFolded', boolean> {
  row: Row;
  digest: string;
  run(cell: CellView, mode: RunMode): unknown;
  toggle(cell: CellView): void;
}

function StepRow({ row, canRun, isOpen, isFolded, digest, run, toggle }: RowProps) {
  const { cell, status, words, reason } = row;
  const { step, subject, output, refusal, provenAt } = cell;
  const [stopped, setStopped] = useState<string>();
  const element = useRef<HTMLLIElement>(null);
  const isQuiet = ['done', 'todo', 'running'].includes(status) && !refusal;
  useAnnounced(`${step} on ${subject}: ${words}${isQuiet || status === 'hands' ? '' : `: ${reason}`}`);
  const isOn = store.value.link === 'on';
  const force = stopped === cell.run;
  const button = (
    key: string,
    look: string,
    isEnabled: boolean,
    act: () => unknown,
    label: ComponentChildren = key,
  ) => (
    <Button
      {...{ key, look, act }}
      disabled={!isEnabled}
      aria-expanded={key === 'Output' ? isOpen : undefined}
    >
      {label}
      <span class="sr-only">{` ${step} on ${subject}`}</span>
    </Button>
  );
  function stop() {
    setStopped(cell.run);
    void ask({ type: 'stop', run: cell.run!, force });
  }
  // After Run, the keyboard is on the row, where it scrolls and presses nothing. An answer that is typed there is for the program.
  function passKey({ target, key, ctrlKey, altKey, metaKey }: KeyboardEvent) {
    const isText = (key === 'Enter' || (key.length === 1 && key !== ' ')) && !ctrlKey && !altKey && !metaKey;
    if (isText && isOpen && target === element.current)
      element.current
        ?.closest('.kfs-controls')
        ?.querySelector<HTMLElement>('textarea:not([readonly])')
        ?.focus();
  }
  // Fifty rows that say "proven" would hide the one that doesn't.
  const hidden =
    isFolded && isQuiet && !isGoing(cell) && !isOpen && !element.current?.contains(document.activeElement);
  return (
    <li ref={element} class="kfs-row" tabindex={-1} data-status={status} hidden={hidden} onKeyDown={passKey}>
      <span class="kfs-subject">{subject}</span>
      <span class="kfs-state">
        <Icon name={status} />
        {words}
      </span>
      <span
        class={`kfs-reason ${refusal ? 'refusal' : ''} ${isQuiet ? '' : 'long'}`}
        title={provenAt ? `Last proven: ${moment(provenAt)}` : undefined}
      >
        {withCode(reason)}
      </span>
      <span class="kfs-actions">
        {row.run &&
          button('Run', status === 'done' ? 'quiet' : 'primary', canRun, () => run(cell, modeOf(cell)), [
            <Icon name="play" />,
            row.run,
          ])}
        {cell.status === 'hands' &&
          button('It is done', 'primary', isOn, () => ask({ type: 'hands', run: cell.run! }))}
        {isGoing(cell) &&
          button('Stop', 'danger', isOn, stop, [<Icon name="stop" />, force ? 'Force stop' : 'Stop'])}
        {status === 'stale' &&
          button('Accept as it is', '', canRun, () => ask({ type: 'accept', step, subject, digest }))}
        {row.canCheck && button('Re-check', 'quiet', canRun, () => run(cell, 'check'))}
        {output && button('Output', 'quiet', true, () => toggle(cell), isOpen ? 'Hide output' : 'Output')}
        {cell.run && !isGoing(cell) && (
          <a class="kfs-link" href={`/progress/#run=${encodeURIComponent(output ?? cell.run)}`}>
            Transcript
          </a>
        )}
      </span>
    </li>
  );
}

const spans = (all: Span[]) =>
  all.map(({ text, code, href }) => {
    const words = code ? <code>{text}</code> : text;
    return href ? <a href={href}>{words}</a> : words;
  });

/** A failure, and the rows of What can go wrong that match it. */
function Verdict({ run, what, detail, next }: NonNullable<Row['verdict']>) {
  const troubles = useAnswer({ type: 'run.troubles', run }, what).value?.troubles ?? [];
  return (
    <>
      <div class="kfs-verdict">
        <p>{what}</p>
        {detail && <pre>{detail}</pre>}
        <p>{next}</p>
      </div>
      {troubles.length > 0 && (
        <div class="kfs-cures">
          <p>Troubleshooting for this message:</p>
          <dl class="troubles">
            {troubles.map(({ page, title, seen, means, todo }) => (
              <div>
                <dt>{spans(seen)}</dt>
                <dd>{spans(means)}</dd>
                <dd>
                  {spans(todo)} (<a href={`/${page}/`}>{title}</a>)
                </dd>
              </div>
            ))}
          </dl>
        </div>
      )}
    </>
  );
}

function Values({ step }: { step: string }) {
  const cells = cellsOf(store.value, step);
  const [isOpen, setOpen] = useState(false);
  const [picked, choose] = useState('');
  const subjects = cells.map(({ subject }) => subject);
  const subject = subjects.includes(picked) ? picked : subjects[0];
  const { value } = useAnswer(isOpen && subject ? { type: 'values', step, subject } : undefined, cells);
  if (!subject || !store.value.steps.get(step)?.hasVariables) return null;
  const values = Object.entries(value?.values ?? {}).map(([name, text]) => [
    `\`$${name}\``,
    text ? <code>{text}</code> : <em>empty</em>,
  ]);
  return (
    <details class="kfs-variables" onToggle={event => setOpen(event.currentTarget.open)}>
      <summary>Variable values</summary>
      <div class="kfs-values not-content">
        {subjects.length > 1 && (
          <Select label="Values for" value={subject} options={subjects} choose={choose} />
        )}
        <Facts look="" of={Object.fromEntries(values)} />
      </div>
    </details>
  );
}
