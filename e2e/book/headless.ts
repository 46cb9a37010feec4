/** The workstation's chapters, run headless from an empty state: once to prove their checks, once more to change nothing. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Suite } from '../harness/suite.ts';
import { runBook, sumOf } from './book-run.ts';

const TO_THE_PLAN = ['before', 'one-machine/prerequisites'];
const CHAPTERS = [...TO_THE_PLAN, 'one-machine/roots-of-trust'];

export const headlessSuite: Suite = {
  name: 'headless',
  about: 'the chapters of the workstation, for real, with --prove and then --twice',
  async run({ signal }) {
    const state = mkdtempSync(join(tmpdir(), 'kfs-headless-'));
    try {
      // The plan of the book's example is written only if its step is named.
      const planned = await runBook(state, [...TO_THE_PLAN, 'plan', '--prove'], signal);
      rehearse(join(state, 'cluster.yaml'));
      const trusted = await runBook(state, ['one-machine/roots-of-trust', '--prove'], signal);
      const second = await runBook(state, [...CHAPTERS, '--twice'], signal);
      return sumOf(planned, trusted, second);
    } finally {
      rmSync(state, { recursive: true, force: true });
    }
  },
};

/** With machines of a reader's own, somebody would have to carry the backup out of the house. */
const rehearse = (plan: string): void =>
  writeFileSync(plan, readFileSync(plan, 'utf8').replaceAll('power: manual', 'power: lab'));
