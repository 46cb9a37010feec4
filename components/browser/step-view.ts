/** What a step shows, from the runner's state alone. Pure. */
import { duration, unbroken } from '../../base/duration.ts';
import { isComplete } from '../../runner/events.ts';
import { noSubjectWords } from '../../runner/progress.ts';
import type { CellStatus, CellView, StepInfo } from '../../runner/protocol/messages.ts';
import { cellsOf, isPlanBroken, type State } from './state.ts';
import { ago, STATUS_WORDS, WHERE_MACHINES_ARE_NAMED } from './words.ts';

/** The order in which states need the reader. */
export const URGENCY: CellStatus[] = [
  'hands',
  'lost',
  'running',
  'failed',
  'interrupted',
  'drifted',
  'stale',
  'todo',
  'skipped',
  'done',
];

export const isGoing = ({ status }: CellView): boolean => ['running', 'lost', 'hands'].includes(status);
export const needsReader = ({ status, waits }: CellView): boolean => status === 'hands' || waits === 'input';

/** A state's shape and its name. */
export function lookOf({ status, waits }: CellView): { status: CellStatus; words: string } {
  if (waits === 'input') return { status: 'hands', words: 'waiting for input' };
  const shown = waits === 'machine' ? 'lost' : status;
  return { status: shown, words: STATUS_WORDS[shown] };
}

export type Row = ReturnType<typeof rowOf>;

/** `digest` is that of the text on the page. */
export function stepView(state: State, id: string, digest: string, now: number) {
  const step = state.steps.get(id);
  const cells = cellsOf(state, id);
  const open = cells.filter(cell => !isComplete(cell.status) && !isGoing(cell));
  const chapter = state.book?.chapters.find(({ slug }) => slug === step?.chapter)?.steps ?? [];
  const above = chapter.slice(0, chapter.indexOf(id)).flatMap(each => cellsOf(state, each));
  const rows = step ? cells.map(cell => rowOf(cell, step, now)) : [];
  return {
    rows,
    status: URGENCY.find(status => rows.some(row => row.status === status)) ?? 'none',
    notice: state.book ? noticeOf(state, step, digest) : '',
    canRun:
      state.link === 'on' &&
      step !== undefined &&
      digest.startsWith(step.digestPrefix) &&
      !isPlanBroken(state),
    /** What "Run on all" runs. */
    together: open.length > 1 && !step?.destroys ? open : [],
    canRunToHere: open.length > 0 && above.some(({ status }) => !isComplete(status)),
  };
}

function noticeOf(state: State, step: StepInfo | undefined, digest: string): string {
  if (!step) return 'The book has changed and no longer has this step. Reload the page.';
  if (!digest.startsWith(step.digestPrefix))
    return 'This step has changed in the book. Reload the page to see and run the new text.';
  if (cellsOf(state, step.id).length > 0) return '';
  return state.plan ? noSubjectWords(step) : `This step runs on machines. ${WHERE_MACHINES_ARE_NAMED}`;
}

function rowOf(cell: CellView, step: StepInfo, now: number) {
  const { status, refusal } = cell;
  const canRun = !isGoing(cell) && status !== 'skipped';
  return {
    cell,
    ...lookOf(cell),
    reason: refusal ? `It didn’t run: ${refusal}` : reasonOf(cell, now),
    run: canRun && (status === 'todo' ? 'Run' : 'Run again'),
    canCheck: canRun && status !== 'todo' && step.hasCheck,
    verdict: verdictOf(cell, step),
  };
}

export const modeOf = ({ status }: CellView) => (status === 'stale' || status === 'done' ? 'force' : 'run');

function reasonOf({ status, reason, waits, since, provenAt, durationMs }: CellView, now: number): string {
  if (waits === 'machine')
    return 'The machine doesn’t respond. Check its power and its cable. The runner reconnects by itself.';
  if (waits === 'input') return 'Type your answer in the terminal below.';
  if (since !== undefined) return `for ${duration(Math.max(1, Math.round((now - since) / 1000)) * 1000)}`;
  if (status === 'done' && provenAt !== undefined)
    return `${ago(provenAt, now)}${durationMs === undefined ? '' : `, took ${unbroken(durationMs)}`}`;
  return status === 'todo' ? '' : reason;
}

/** What has failed, at which line, and what to do next. */
function verdictOf({ failure, status, subject, reason }: CellView, { kind }: StepInfo) {
  if (!failure || failure.outcome === 'stopped') return undefined;
  const { run, outcome, printed } = failure;
  // Bash names the command that ended a script, as `line 3: test -s /etc/x`.
  const [, line, command = ''] = /(?:: | \()line (\d+): (.*?)\)?$/.exec(reason) ?? [];
  const how = `${line ? ` at line ${line}` : ''}${failure.status ? `, with exit status ${failure.status}` : ''}`;
  const verdict = (what: string, detail = '', next = 'Fix the cause, and click Run again.') => ({
    run,
    what,
    detail,
    next,
  });
  if (outcome === 'lost')
    return verdict(
      `The connection to ${subject} is lost.`,
      '',
      'Check its power and its cable. The runner reconnects by itself.',
    );
  if (outcome === 'interrupted')
    return verdict(`The script was interrupted on ${subject}.`, '', 'Click Run again.');
  if (outcome === 'timeout') return verdict(`The script didn’t end in time on ${subject}.`);
  if (kind === 'gate') return verdict(`The requirement isn’t met on ${subject}.`);
  if (outcome === 'failed') return verdict(`The script failed on ${subject}${how}.`, command);
  if (printed === undefined) return verdict(`The step isn’t proven on ${subject}.`);
  return status === 'drifted'
    ? verdict(
        `The check once passed on ${subject}, but now fails${how}.`,
        printed,
        'Click Run again to repair it.',
      )
    : verdict(`The script ran, but its check failed on ${subject}${how}.`, printed);
}

/** Whose output is unfolded. The reader's choice holds until there is other `news`. */
export interface Unfolded {
  subject?: string;
  news?: string;
  /** The runs that were under way when the reader chose. That they go on is no reason to show them. */
  passedOver?: (string | undefined)[];
}

/** The reader has asked for the output of `subject`, or for none. */
export const chosen = ({ news }: Unfolded, cells: CellView[], subject?: string): Unfolded => ({
  subject,
  news,
  passedOver: cells.filter(isGoing).map(({ run }) => run),
});

/** Output unfolds when its step asks, runs, or has failed, and stays when the step has passed. */
export function unfolded(before: Unfolded, cells: CellView[]): Unfolded {
  const live = cells.filter(({ output, run }) => output !== undefined && output === run);
  const asking = live.find(({ waits }) => waits === 'input');
  const going = live.find(isGoing);
  const lead = asking ?? going ?? live.find(({ failure }) => failure);
  const news = lead && `${lead.output} ${lead.status} ${lead.waits}`;
  if (news === before.news) return before;
  const stays = !lead || (!asking && going && before.passedOver?.includes(going.run));
  return { ...before, subject: stays ? before.subject : lead.subject, news };
}
