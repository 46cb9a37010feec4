/** One run again, as it was: what came of it, its transcript in a terminal with its timing, and both to take away. */

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { duration } from '../../base/duration.ts';
import { formatSize } from '../../base/words.ts';
import { RUNS_PATH, type RunInfo } from '../../runner/protocol/messages.ts';
import { announce } from './announce.ts';
import { Output } from './output.tsx';
import { Player } from './player.ts';
import { runner, store, useAnswer } from './runner.ts';
import { stepHref } from './state.ts';
import { Button, Facts, hash, Select, withCode } from './ui.tsx';
import { useScreen } from './use-screen.ts';
import { moment } from './words.ts';

const ROWS = 24;
/** Of a longer transcript only the end is shown: a page is no place for a gigabyte. It can be downloaded whole. */
const MOST_REPLAYED = 16 * 1024 * 1024;

const fetchRun = (run: string, form: string) =>
  runner().fetch(`${RUNS_PATH}${encodeURIComponent(run)}.${form}`);

export default function Replay() {
  const run = decodeURIComponent(/^#run=(.+)$/.exec(hash.value)?.[1] ?? '');
  const { value, problem } = useAnswer(run ? { type: 'run.info', run } : undefined, store.value.cells);
  if (!run) return null;
  return problem && value?.run !== run ? <p role="alert">{problem}</p> : value && <Run {...value} />;
}

function Run(info: RunInfo) {
  const { run, step, subject, outcome, check, bytes, hasOutput } = info;
  const runs = useAnswer({ type: 'runs', step, subject }, store.value.cells.get(step)).value?.runs ?? [];
  const title = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => title.current?.focus(), [step, subject]);
  // The check before a step is meant to fail, so it explains nothing.
  const judged = check && (check.holds || check.phase !== 'before') ? check : undefined;
  const facts = {
    Outcome: outcome ? withCode(`${outcome}. ${info.reason}`) : 'still running',
    Started: `${moment(info.startedAt)}, from ${info.by}`,
    Duration: info.durationMs !== undefined && duration(info.durationMs),
    'Exit status': info.status?.toString(),
    Check: judged && `${judged.holds ? 'passed' : 'failed'} (status ${judged.status})`,
    Output:
      bytes === undefined
        ? !hasOutput && outcome && 'None, because this run started no script.'
        : `${formatSize(bytes)}, sha256 ${info.sha256}`,
    'Output of the check': judged && !judged.holds && judged.output.trim() && (
      <pre>{judged.output.trim()}</pre>
    ),
  };
  async function download(form: string) {
    const response = await fetchRun(run, form);
    if (!response.ok) return announce('The state directory no longer has this transcript.');
    const href = URL.createObjectURL(await response.blob());
    Object.assign(document.createElement('a'), { href, download: `${run}.${form}` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }
  const options = runs.map(each => [each.run, `${moment(each.startedAt)}: ${each.outcome ?? 'running'}`]);
  const isReplayed = outcome && bytes !== undefined && bytes <= MOST_REPLAYED;
  return (
    <section class="kfs-replay" aria-labelledby="kfs-replay-title">
      <div class="kfs-replay-head">
        <h2 ref={title} id="kfs-replay-title" tabindex={-1}>
          <a href={stepHref(store.value, step)}>{`${step} on ${subject}`}</a>
        </h2>
        {runs.length > 1 && (
          <Select
            label="Runs of this step on this machine"
            value={run}
            options={options}
            choose={id => location.replace(`#run=${encodeURIComponent(id)}`)}
          />
        )}
        <Button look="quiet" act={() => location.assign('#')}>
          Close
        </Button>
      </div>
      <Facts of={facts} />
      {hasOutput &&
        (isReplayed ? (
          <Recorded key={run} run={run} step={step} />
        ) : (
          <Output key={run} step={step} run={run} isLive={!outcome} />
        ))}
      <p class="kfs-actions start" hidden={!hasOutput}>
        <Button look="quiet" act={() => download('raw')}>
          Download as printed
        </Button>
        <Button look="quiet" act={() => download('cast')}>
          Download for asciinema
        </Button>
      </p>
    </section>
  );
}

function Recorded({ run, step }: { run: string; step: string }) {
  const [{ at, total, isPlaying }, setPosition] = useState({ at: 0, total: 0, isPlaying: false });
  const [speed, setSpeed] = useState('1');
  const player = useRef<Player>(null);
  const { holder } = useScreen(
    { label: `Transcript of ${step}`, rows: ROWS, interactive: false },
    ({ terminal }, element) => {
      void fetchRun(run, 'cast').then(async response => {
        const loaded = await Player.load(response, terminal, (at, total, isPlaying) =>
          setPosition({ at, total, isPlaying }),
        );
        if (!element.isConnected) return;
        player.current = loaded;
        loaded.seek(1);
        // No taller than what was printed.
        terminal.write('', () => {
          const { baseY, cursorY } = terminal.buffer.active;
          terminal.resize(terminal.cols, Math.min(ROWS, Math.max(4, baseY + cursorY + 1)));
        });
      });
      return () => player.current?.stop();
    },
  );
  useLayoutEffect(() => player.current?.setSpeed(Number(speed)), [speed]);
  return (
    <>
      <div ref={holder} class="kfs-live" />
      {total > 0 && (
        <div class="kfs-replay-bar">
          <Button look="primary" act={() => player.current?.toggle()}>
            {isPlaying ? 'Pause' : 'Play'}
          </Button>
          <input
            type="range"
            max={1000}
            value={Math.round((at / total) * 1000)}
            aria-label="Time"
            onInput={event => player.current?.seek(event.currentTarget.valueAsNumber / 1000)}
          />
          <span class="kfs-replay-time">{`${at.toFixed(1)} of ${total.toFixed(1)} s`}</span>
          <Select
            label="Speed"
            value={speed}
            options={['0.5', '1', '2', '5', '20'].map(each => [each, `${each} ×`])}
            choose={setSpeed}
          />
        </div>
      )}
    </>
  );
}
