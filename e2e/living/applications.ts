/** Slow: the chapter "Your applications" on one machine, and after the cluster has grown to three. */
import { inBookLab } from '../book/book-lab.ts';
import { CERTUTIL, CHROMIUM } from '../harness/packages.ts';
import type { Suite } from '../harness/suite.ts';
import { type Household, lacking, type Trials, tryInOrder } from './trials.ts';
import { addCategory, categories, loggedIn } from './visitor.ts';

const CHAPTER = 'living-with-it/applications';
const TITLE = 'From the browser';

export const TRIALS: Trials = {
  'one machine takes a backup': takeBackup,
  'the chapter runs up to its drills, and a second run changes nothing': runChapter,
  'Chromium logs in only if it has the anchor, and stores a category': store,
  'the category outlives the drills': runDrills,
  'the cluster grows to three machines, and the category outlives their drills': grow,
};

export const applicationsSuite: Suite = {
  name: 'applications',
  scope: 'full',
  minutes: 120,
  about: 'a browser stores something in Miniflux, which survives a power cut and comes back from the backup',
  needs: [CHROMIUM, CERTUTIL],
  run: inBookLab('applications', (lab, context) => tryInOrder(TRIALS, lab, context)),
};

async function takeBackup(household: Household): Promise<string[]> {
  await household.begin();
  await household.kfs('lab', 'backups');
  await household.kfs('run', '--from', 'backup-cluster', '--to', 'backup-status');
  await household.kfs('run', 'restore-claims', 'restore-volume-command', 'restore-claim-command');
  return household.changes();
}

async function runChapter(household: Household): Promise<string[]> {
  await household.kfs('lab', 'applications');
  const steps = ['--from', 'apps-cluster', '--to', 'apps-news-store'];
  await household.steps('run', ...steps, '--prove');
  await household.kfs('run', ...steps, '--twice');
  return household.changes();
}

async function store({ lab: { paths } }: Household): Promise<string[]> {
  const untrusted = await loggedIn(paths, categories, false).catch((error: Error) => error.message);
  await loggedIn(paths, page => addCategory(page, TITLE));
  return lacking(untrusted, /ERR_CERT_AUTHORITY_INVALID/);
}

async function runDrills(household: Household): Promise<string[]> {
  await household.steps('run', `${CHAPTER}-drills`, '--force');
  return lacking(await loggedIn(household.lab.paths, categories), new RegExp(TITLE));
}

async function grow(household: Household): Promise<string[]> {
  await household.kfs('plan', 'add', '2');
  await household.kfs('lab', 'up', '--closed', '--no-power');
  await household.kfs('run', '--to', 'scale-budgets', '--destroy', 'n2', 'n3');
  await household.kfs('run', '--from', 'backup-cluster', '--to', 'backup-status');
  await household.kfs('run', 'restore-claims', 'restore-volume-command', 'restore-claim-command');
  return [...(await runChapter(household)), ...(await runDrills(household))];
}
