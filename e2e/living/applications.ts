/** Slow: the chapter "Your applications" on one machine, and with `--full` after the cluster has grown to three. */
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { lacking } from '../book/trial.ts';
import { CERTUTIL, CHROMIUM } from '../harness/packages.ts';
import type { Suite } from '../harness/suite.ts';
import { browserVerifies, credentialsStayHidden, failedRenewalAlertsOnce } from './public-certificates.ts';
import { pullsPublicImage } from './public-pull.ts';
import { secondPerson } from './second-person.ts';
import { type TestCluster, type Trials, tryInOrder } from './trials.ts';
import { addCategory, categories, loggedIn } from './visitor.ts';

const UP_TO_THE_DRILLS = ['--from', 'apps-cluster', '--to', 'apps-news-store'];
const CONFORMANCE = ['apps-conformance-start', 'apps-conformance', 'apps-conformance-end'];
const TITLE = 'From the browser';

/** curl's options for a door that learns of a change a moment after the API does. */
const PATIENTLY = ['--retry', '10', '--retry-delay', '2', '--retry-all-errors'];

const TRIALS: Trials = {
  'one machine takes a backup': begin,
  'the chapter runs up to its drills, and a second run changes nothing': runChapter,
  'Chromium logs in only if it has the anchor, and stores a category': store,
  'the category outlives the drills': runDrills,
  'a new site takes a line in the plan, a route, and one run': addSite,
  'the door serves the renewed certificate of the sites, and a machine reports its end': renew,
  'the cluster gets a public domain, and Chromium verifies its certificate': addPublicDomain,
  'a failed renewal raises one alert, and no log has the credentials': failRenewal,
  'a node pulls from a registry with a public CA, tokens, and redirects': pullsPublicImage,
  'a second person stays in one namespace, and loses the access for good': ({ state, signal }) =>
    secondPerson(state, signal),
  'Traefik passes the conformance tests for HTTP': conform,
};

const ON_THREE: Trials = {
  'the cluster grows to three machines, and a second run changes nothing': grow,
  'the category outlives the drills of three machines': runDrills,
};

export const applicationsSuite: Suite = {
  name: 'applications',
  scope: 'full',
  minutes: 60,
  about: 'a browser stores something in Miniflux, which survives a power cut and comes back from the backup',
  needs: [CHROMIUM, CERTUTIL],
  run: tryInOrder('applications', ({ full }) => ({ ...TRIALS, ...(full && ON_THREE) })),
};

async function begin(cluster: TestCluster): Promise<string[]> {
  await cluster.begin();
  await cluster.kfs('lab', 'backups');
  await setUpBackups(cluster);
  return cluster.changes();
}

async function setUpBackups(cluster: TestCluster): Promise<void> {
  await cluster.kfs('run', '--from', 'backup-cluster', '--to', 'backup-status');
  await cluster.kfs('run', 'restore-claims', 'restore-volume-command', 'restore-claim-command');
}

async function runChapter(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('lab', 'applications');
  await cluster.steps('run', ...UP_TO_THE_DRILLS, '--prove');
  await cluster.kfs('run', ...UP_TO_THE_DRILLS, '--twice');
  return cluster.changes();
}

async function store({ paths }: TestCluster): Promise<string[]> {
  const untrusted = await loggedIn(paths, categories, false).catch((error: Error) => error.message);
  await loggedIn(paths, page => addCategory(page, TITLE));
  return lacking(untrusted, /ERR_CERT_AUTHORITY_INVALID/);
}

async function runDrills(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('run', 'living-with-it/applications-drills', 'apps-drill-restore', '--force');
  return lacking(await loggedIn(cluster.paths, categories), new RegExp(TITLE));
}

async function addSite(cluster: TestCluster): Promise<string[]> {
  const { domain, applications } = cluster.plan;
  const sites = [...applications!.sites, { name: 'again', namespace: 'hello' }];
  setInPlan(cluster.paths.plan, ['applications', 'sites'], sites);
  const rule = `--rule=again.${domain}/*=hello:80`;
  await cluster.kubectl('create', 'ingress', 'again', '--namespace=hello', rule);
  await cluster.kfs('run', '--stale');
  await cluster.kfs('run', 'apps-names-answer', '--force');
  return lacking(await cluster.program('visit', ['again', ...PATIENTLY]), /your own image/);
}

async function renew(cluster: TestCluster): Promise<string[]> {
  const before = await servedFingerprint(cluster);
  await cluster.steps('renew');
  const issued = new X509Certificate(readFileSync(join(cluster.paths.pki, 'cluster/sites.crt')));
  const served = await servedFingerprint(cluster);
  return [
    ...lacking(await cluster.root('kfs-status || true'), /^ok +sites .*expires on/m),
    ...(served !== before && served === issued.fingerprint256 ? [] : ['the door serves an old certificate']),
    ...(await cluster.whenWell('health')),
  ];
}

async function servedFingerprint(cluster: TestCluster): Promise<string> {
  const told = await cluster.program('visit', ['front-door', '--write-out', '%{certs}']);
  return new X509Certificate(told.slice(told.indexOf('-----BEGIN'))).fingerprint256;
}

async function addPublicDomain(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('lab', 'acme');
  await cluster.kfs('run', '--stale');
  await cluster.steps('run', 'living-with-it/public-certificates', '--prove');
  return browserVerifies(cluster);
}

async function failRenewal(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('lab', 'alerts');
  await cluster.kfs('run', '--from', 'alerts-access', '--to', 'alerts-timer');
  return [...(await failedRenewalAlertsOnce(cluster)), ...(await credentialsStayHidden(cluster))];
}

async function conform(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('run', ...CONFORMANCE);
  return cluster.changes();
}

async function grow(cluster: TestCluster): Promise<string[]> {
  await cluster.grow('2');
  await cluster.kfs('run', '--from', 'scale-nodes', '--to', 'scale-spread');
  await setUpBackups(cluster);
  await cluster.steps('run', ...UP_TO_THE_DRILLS);
  await cluster.kfs('run', ...UP_TO_THE_DRILLS, '--twice');
  return lacking(await loggedIn(cluster.paths, categories), new RegExp(TITLE));
}
