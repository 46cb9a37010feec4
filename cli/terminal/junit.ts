/** JUnit XML of a run: a suite a chapter, a case a step and subject. */
import { stepById } from '../../runner/book/order.ts';
import { isGood } from '../../runner/events.ts';
import type { Runner, RunResult } from '../../runner/run/runner.ts';
import { withoutColours } from './printed.ts';
import { TailBuffer } from './tail-buffer.ts';

/** `restored`: ids of steps that were not run, because nothing that they depend on has changed. */
export function junit(runner: Runner, results: RunResult[], restored: string[] = []): string {
  const suites = Map.groupBy(results, ({ step }) => stepById(runner.manifest(), step).chapter);
  const body = [...suites].map(([chapter, members]) => suite(runner, chapter, members)).join('');
  const first = restored.length > 0 ? skippedSuite(restored) : '';
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites${counts(results, restored.length)}>\n${first}${body}</testsuites>\n`;
}

function skippedSuite(restored: string[]): string {
  const cases = restored.map(
    step =>
      `    <testcase name="${xmlText(step)}"><skipped message="restored: nothing that it depends on has changed"/></testcase>\n`,
  );
  return `  <testsuite name="restored"${counts([], restored.length)}>\n${cases.join('')}  </testsuite>\n`;
}

function suite(runner: Runner, chapter: string, results: RunResult[]): string {
  const cases = results.map(result => testcase(runner, result)).join('');
  return `  <testsuite name="${xmlText(chapter)}"${counts(results)}>\n${cases}  </testsuite>\n`;
}

function testcase(runner: Runner, result: RunResult): string {
  const place = stepById(runner.manifest(), result.step).place;
  const seconds = (result.durationMs / 1000).toFixed(3);
  const open = `    <testcase name="${xmlText(`${result.step} on ${result.subject}`)}" classname="${xmlText(result.step)}" file="${xmlText(place.file)}" line="${place.line}" time="${seconds}"`;
  if (result.fromJournal)
    return `${open}><skipped message="done earlier, according to the journal"/></testcase>\n`;
  if (!isFailure(result)) return `${open}/>\n`;
  const output = endOfTranscript(runner, result.run);
  return `${open}>\n      <failure type="${result.outcome}" message="${xmlText(result.reason)}">${xmlText(output)}</failure>\n    </testcase>\n`;
}

function endOfTranscript(runner: Runner, run: string): string {
  const { total } = runner.transcript(run, 0, 0);
  const tail = new TailBuffer(16 * 1024);
  tail.push(runner.transcript(run, Math.max(0, total - 16 * 1024)).bytes);
  return withoutColours(tail.text(60));
}

const isFailure = ({ outcome }: RunResult) => !isGood(outcome);

function counts(results: RunResult[], restored = 0): string {
  const skipped = restored + results.filter(({ fromJournal }) => fromJournal).length;
  const failures = results.filter(isFailure).length;
  const seconds = results.reduce((sum, result) => sum + result.durationMs, 0) / 1000;
  const skips = skipped > 0 ? ` skipped="${skipped}"` : '';
  return ` tests="${results.length + restored}" failures="${failures}"${skips} time="${seconds.toFixed(3)}"`;
}

/** For text and attributes; drops the control characters that XML 1.0 forbids. */
function xmlText(text: string): string {
  return text
    .replace(/[^\t\n\r\x20-\uFFFD]/g, '')
    .replace(/[<>&"]/g, character => `&#${character.charCodeAt(0)};`);
}
