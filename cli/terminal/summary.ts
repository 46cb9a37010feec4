/** The last lines of a run, or of `kfs check`. */
import { duration } from '../../base/duration.ts';
import { count } from '../../base/words.ts';
import { isGood } from '../../runner/events.ts';
import type { RunResult } from '../../runner/run/runner.ts';

/** `left`: the reader has interrupted it. */
export function runSummary(results: RunResult[], tookMs: number, left: boolean): string {
  const now = results.filter(({ fromJournal }) => !fromJournal);
  const earlier = results.length - now.length;
  const counts = [...Map.groupBy(now, ({ outcome }) => outcome)].map(
    ([outcome, its]) => `${its.length} ${outcome}`,
  );
  const work = `${counts.join(', ')} in ${duration(tookMs)}`;
  if (left) return `\nInterrupted before the end${now.length > 0 ? `, after ${work}` : ''}.\n`;
  const known = `${count(earlier, 'step')} ${earlier === 1 ? 'was' : 'were'} done earlier, according to the journal.`;
  if (earlier === 0) return `\n${now.length > 0 ? work : 'nothing to run'}\n`;
  if (now.length > 0) return `\n${work}\n${known}\n`;
  return `Nothing to do: ${known}\n  → kfs check tests whether that still holds\n`;
}

/** `total`: how many checks were to run. */
export function checkSummary(results: RunResult[], tookMs: number, left: boolean, total: number): string {
  const passed = results.filter(({ outcome }) => isGood(outcome)).length;
  const failed = results.filter(({ outcome }) => outcome === 'check-failed').length;
  const unknown = (left ? Math.max(total, results.length) : results.length) - passed - failed;
  const counts = [
    failed > 0 && `${failed} failed`,
    `${passed} passed`,
    unknown > 0 && `${unknown} not checked`,
  ].filter(Boolean);
  const time = duration(tookMs);
  if (left) return `Interrupted after ${time}, so the result is incomplete: ${counts.join(', ')}.\n`;
  if (results.length === 0) return 'Nothing to check: none of these steps is done and has a check.\n';
  if (passed === results.length) return `${count(passed, 'check')} passed in ${time}. Nothing has drifted.\n`;
  const repair =
    failed > 0 ? '  → kfs run repairs the steps that have drifted, and kfs run --dry-run lists them\n' : '';
  return `\n${count(results.length, 'check')} in ${time}: ${counts.join(', ')}.\n${repair}`;
}
