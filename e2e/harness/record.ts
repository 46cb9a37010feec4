/** The whole book takes too long for every change, so a changed step must bring the record of a passing run with it. */
import { compileBook } from '../../runner/book/compile.ts';
import { readBookRecord, unrecordedSteps } from '../../runner/publish/book-record.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { NOTHING, type Part, withFailures } from './suite.ts';

export const recordSuite: Part = {
  name: 'record',
  about: 'content/record.json has a passing run of the present text of every step and check',
  async run() {
    const failures = unrecordedSteps(await compileBook(CHECKOUT), readBookRecord(CHECKOUT)).map(
      ({ id, place }) =>
        `${place.file}:${place.line}: this text of ${id} has no passing run. Record one (kfs record accept --help), or mark the step notrun`,
    );
    for (const line of failures) process.stdout.write(`${line}\n`);
    return withFailures({ ...NOTHING, passed: Number(failures.length === 0) }, failures);
  },
};
