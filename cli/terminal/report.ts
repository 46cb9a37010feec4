/** Progress of a headless run: one sink for the terminal, one for programs. */
import { stripVTControlCharacters } from 'node:util';
import { duration } from '../../base/duration.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { plainText } from '../../runner/book/match-troubles.ts';
import {
  isGood,
  type Outcome,
  type RunEvent,
  type RunFinished,
  type RunStarted,
} from '../../runner/events.ts';
import { type ChapterTime, chapterTimes } from '../../runner/publish/chapter-times.ts';
import { lastLine } from '../../runner/run/attempt/words.ts';
import type { RunResult } from '../../runner/run/runner.ts';
import { troublesOfRun } from '../../runner/run/troubles.ts';
import { paint } from '../context.ts';
import { withColours } from './printed.ts';
import { Screen } from './screen.ts';
import { checkSummary, runSummary } from './summary.ts';
import { TailBuffer } from './tail-buffer.ts';

export interface Reporter {
  event(event: RunEvent): void;
  /** Whole lines for a person, between the others. */
  tell(text: string): void;
  /** `left`: it ends before its time. */
  end(results: RunResult[], left?: boolean): void;
}

const MARK: Record<Outcome, string> = {
  proven: paint('green', '✓'),
  done: paint('green', '✔'),
  failed: paint('red', '✘'),
  'check-failed': paint('red', '✘'),
  timeout: paint('red', '⧖'),
  stopped: paint('yellow', '■'),
  interrupted: paint('yellow', '↯'),
  lost: paint('yellow', '…'),
  refused: paint('red', '⊘'),
};

/** Columns of the name of a machine, or `workstation`. */
const SUBJECT_WIDTH = 11;
/** How often a pipe or a log is told that a step still runs. */
const STILL_MS = 60_000;

interface Live {
  started: RunStarted;
  /** By `now`. */
  begun: number;
  tail: TailBuffer;
  check: string;
  still?: NodeJS.Timeout;
}

/**
 * One line a run; the output of what fails, or of everything when `verbose`. Times are taken with `now`, a clock that
 * nobody sets: the computer's own jumps by hours when a time server first answers, or a laptop wakes up. The heading of
 * the chapter `headed` is on the screen already. For that many `checks`, only those that fail get a line.
 */
export function terminalReporter(
  manifest: Manifest,
  verbose: boolean,
  now: () => number = () => performance.now(),
  headed = '',
  checks?: number,
): Reporter {
  const live = new Map<string, Live>();
  const screen = new Screen();
  const steps = new Map(manifest.steps.map(step => [step.id, step]));
  const width = Math.max(10, ...manifest.steps.map(step => step.id.length));
  const printed = new Set<string>();
  const times = chapterTimes(manifest, now);
  const begun = now();
  const isQuiet = checks !== undefined && !verbose;
  const status = () => (isQuiet ? paint('dim', `… ${printed.size} of ${checks} checks`) : runningNow(live));
  let chapter = headed;
  let soon: NodeJS.Timeout | undefined;
  // Not with every byte: a build prints thousands of lines a second.
  const showSoon = () => {
    if (soon) return;
    soon = setTimeout(() => {
      soon = undefined;
      screen.status(status());
    }, 100).unref();
  };
  if (isQuiet) screen.status(status());
  return {
    event(event) {
      times.event(event);
      if (event.type === 'run.started') {
        const step = steps.get(event.step);
        if (step && step.chapter !== chapter && checks === undefined)
          screen.tell(headOf(manifest, step.chapter));
        chapter = step?.chapter ?? chapter;
        const run: Live = { started: event, begun: now(), tail: new TailBuffer(64 * 1024), check: '' };
        live.set(event.run, run);
        // A terminal has the last line for this, and with `verbose` the step speaks for itself.
        if (!process.stdout.isTTY && !verbose)
          run.still = setInterval(
            () => screen.tell(stillRunning(run, now() - run.begun, width)),
            STILL_MS,
          ).unref();
        screen.status(status());
      } else if (event.type === 'run.output') {
        live.get(event.run)?.tail.push(event.bytes);
        if (verbose) screen.output(event.bytes);
        else showSoon();
      } else if (event.type === 'run.checked' && !event.holds) {
        const run = live.get(event.run);
        if (run) run.check = event.output;
      } else if (event.type === 'run.finished') {
        const run = live.get(event.run);
        clearInterval(run?.still);
        live.delete(event.run);
        if (run) printed.add(event.run);
        // A line that is written to the alternate screen would vanish with it.
        if (live.size === 0) screen.restore();
        if (run && !(isQuiet && isGood(event.outcome)))
          screen.tell(finished(run, event, { took: now() - run.begun, width, verbose }));
        if (run && !isGood(event.outcome)) screen.tell(cures(manifest, run, event));
        screen.status(status());
      }
    },
    tell(text) {
      screen.tell(text);
      screen.status(status());
    },
    end(results, left = false) {
      for (const { still } of live.values()) clearInterval(still);
      screen.restore();
      const unstarted = results.filter(result => !isGood(result.outcome) && !printed.has(result.run));
      screen.tell(unstarted.map(each => refusal(each, width)).join(''));
      const took = now() - begun;
      if (checks !== undefined) return screen.tell(checkSummary(results, took, left, checks));
      screen.tell(timesOf(times.end(), took, width) + runSummary(results, took, left) + allowanceOf(results));
    },
  };
}

/** A run that was refused, or that an earlier command began, had no start here: its reason is said at the end. */
const refusal = ({ step, subject, outcome, reason }: RunResult, width: number): string =>
  `${MARK[outcome]} ${step.padEnd(width)}  ${paint('cyan', subject.padEnd(SUBJECT_WIDTH))}   ${outcome}: ${reason}\n`;

function headOf(manifest: Manifest, slug: string): string {
  const chapter = manifest.chapters.find(candidate => candidate.slug === slug);
  return `\n${paint('bold', `${chapter?.number ?? ''} ${chapter?.title ?? slug}`.trim())}\n`;
}

/** With the line that a step has begun and not ended: it may be a question. */
function runningNow(live: Map<string, Live>): string {
  const names = [...live.values()].map(({ started, tail }) => {
    const begun = stripVTControlCharacters(tail.text(0)).split('\r').at(-1)?.trimStart();
    return `${started.step} (${started.subject})${begun ? `: ${begun}` : ''}`;
  });
  const line = `… ${names.join(', ')}`.slice(0, (process.stdout.columns || 80) - 1);
  return names.length === 0 ? '' : paint('dim', line);
}

/** With the newest line that the step has printed. A progress bar ends its lines with a carriage return. */
function stillRunning({ started, tail }: Live, took: number, width: number): string {
  const lines = tail.text(5).split(/[\r\n]/);
  const newest = lines.map(lastLine).findLast(Boolean) ?? '';
  const head = `… ${started.step.padEnd(width)}  ${started.subject.padEnd(SUBJECT_WIDTH)} ${duration(took)} so far`;
  return `${head}${newest && `: ${newest}`}\n`;
}

function finished(
  run: Live,
  event: RunFinished,
  { took, width, verbose }: { took: number; width: number; verbose: boolean },
): string {
  const { step, subject } = run.started;
  const time = event.outcome === 'proven' ? 'passes' : duration(took);
  const head = `${MARK[event.outcome]} ${step.padEnd(width)}  ${paint('cyan', subject.padEnd(SUBJECT_WIDTH))} ${paint('dim', time)}`;
  if (isGood(event.outcome)) return `${head}\n`;
  const output = withColours(run.tail.text(40).trimEnd());
  const check = withColours(run.check.trimEnd());
  const lines = [`${head}  ${event.outcome}: ${event.reason}\n`, verbose ? '' : indented(output)];
  // A requirement is its own check: it has been printed already.
  if (check && check !== output) lines.push(paint('dim', '    the check printed:\n'), indented(check));
  return lines.join('');
}

/** The rows of What can go wrong that match. */
function cures(manifest: Manifest, { started, tail, check }: Live, { outcome, reason }: RunFinished): string {
  const texts = [tail.text(40), outcome === 'check-failed' ? check : '', reason];
  return troublesOfRun(manifest, started.step, texts)
    .map(({ title, seen, means, todo }) => {
      const where = paint('dim', `(${title}, What can go wrong)`);
      return `  → ${plainText(seen)} ${where}\n${indented(`${plainText(means)}\n${plainText(todo)}`)}`;
    })
    .join('');
}

const indented = (body: string): string => (body ? `${body.replace(/^/gm, '    ')}\n` : '');

/** A line a chapter, its time below those of the steps. The lines add up to the run's time. */
function timesOf(times: ChapterTime[], tookMs: number, width: number): string {
  const column = width + '  '.length + SUBJECT_WIDTH;
  const restMs = times.reduce((rest, { durationMs }) => rest - durationMs, tookMs);
  const rest = restMs >= 1000 ? [{ chapter: 'between the chapters', durationMs: restMs }] : [];
  const lines = [...times, ...rest].map(
    ({ chapter, durationMs }) => `  ${chapter.padEnd(column)} ${paint('dim', duration(durationMs))}\n`,
  );
  return times.length > 0 ? `\n${lines.join('')}` : '';
}

/** On the page the machine's name is typed; here an option says the same. */
function allowanceOf(results: RunResult[]): string {
  const machines = results
    .filter(({ code }) => code === 'confirmation-missing')
    .map(({ subject }) => subject);
  if (machines.length === 0) return '';
  return `  → to allow these steps to destroy something, add --destroy ${[...new Set(machines)].join(' ')} to the same command\n`;
}

/** One JSON object a line: every event but the bytes, then the results. */
export function jsonReporter(): Reporter {
  const line = (value: unknown) => process.stdout.write(`${JSON.stringify(value)}\n`);
  return {
    event: event => {
      if (event.type !== 'run.output') line(event);
    },
    tell: text => void process.stderr.write(text),
    end: (results, left) => line({ type: 'results', results, ...(left && { interrupted: true }) }),
  };
}
