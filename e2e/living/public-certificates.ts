/** Proofs for a lab in which the chapters on public certificates and on alerts have run. Each resolves with what is wrong. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { setAcme } from '../../cluster/in-lab/acme.ts';
import type { BookLab } from '../book/book-lab.ts';
import { lacking } from '../book/trial.ts';
import { newMessages } from './messages.ts';
import { visitPublic } from './visitor.ts';

const DAY_MS = 86_400_000;

/** In the reader's shell. */
const shell = ({ paths, signal }: BookLab, script: string, input = '') =>
  execa('bash', ['-ec', `. "$0"\n${script}`, paths.env], {
    input,
    all: true,
    reject: false,
    cancelSignal: signal,
  });

/** `hello` has an Ingress, and `news` an HTTPRoute. */
export async function browserVerifies({ paths }: BookLab): Promise<string[]> {
  const text = (site: string, trusts = true) =>
    visitPublic(paths, site, page => page.innerText('body'), trusts);
  return [
    ...lacking(await text('hello'), /your own image/),
    ...lacking(await text('news'), /Password/),
    ...lacking(
      await text('hello', false).catch((error: Error) => error.message),
      /ERR_CERT_AUTHORITY_INVALID/,
    ),
  ];
}

/** A certificate of 45 days has ten left, and the provider refuses the key. Then it accepts the key again. */
export async function failedRenewalAlertsOnce(lab: BookLab): Promise<string[]> {
  const day = (days: number) => `${new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 19)}Z`;
  const lego = (options = '') => shell(lab, `acme-now ${options}`);
  const { told, awaitTitle } = await newMessages(
    lab,
    ({ title, message }) => /acme|BAD.* certificates/.test(title) || /acme-system/.test(message),
  );

  const aged = await lego(`--renew-force --not-before=${day(-35)} --not-after=${day(10)}`);
  if (aged.failed) return [`lego got no old certificate:\n${aged.all}`];
  await setAcme(lab.paths, 'refusing');
  const refused = await lego();
  await awaitTitle(/BAD.* acme/).finally(() => setAcme(lab.paths, 'on'));
  const renewed = await lego();
  await awaitTitle(/well again.* acme/);
  const messages = (await told()).filter(({ title }) => !title.includes('still not well'));
  return [
    ...(refused.failed ? lacking(refused.all, /dnsupdate: /) : ['lego renewed without the provider']),
    ...(renewed.failed ? [`lego didn't renew:\n${renewed.all}`] : []),
    ...(messages.length === 2 ? [] : [`not one alert and one recovery: ${JSON.stringify(messages)}`]),
    ...lacking(messages[0]?.message ?? '', new RegExp(`overdue: .* expires on ${day(10).slice(0, 10)}`)),
    ...lacking(messages[1]?.title ?? '', /well again.* acme/),
  ];
}

/** The key travels on standard input, so that the search itself leaves no trace. */
export async function credentialsStayHidden(lab: BookLab): Promise<string[]> {
  const credentials = readFileSync(join(lab.paths.pki, 'acme/credentials'), 'utf8');
  const key = /^DNSUPDATE_TSIG_SECRET=(.+)$/m.exec(credentials)![1]!;
  const needles = `${key}\n${btoa(credentials).slice(100, 200)}\n`;
  const search = 'grep --fixed-strings --files-with-matches --recursive --file=-';
  const on = (name: string, command: string) =>
    `ssh -F "$KFS_SSH_CONFIG" ${name} "sudo bash -c '${command}'"`;
  const places = [
    `${search} "$KFS_STATE"/{journal,jobs,cluster.env} "$KFS_PLAN"`,
    `${search} <(kubectl get cronjobs,jobs,pods,configmaps,events --namespace=acme-system --output=yaml)`,
    `${search} <(kubectl get secrets --namespace=front-door --output=yaml)`,
    ...lab.plan.machines.map(({ name }) => on(name, `${search} /etc /var/log <(journalctl --since=-1day)`)),
  ];
  const wrong: string[] = [];
  if ((await shell(lab, `${search} "$KFS_PKI/acme"`, needles)).failed) wrong.push('the search finds nothing');
  for (const place of places) {
    const { exitCode, all } = await shell(lab, place, needles);
    if (exitCode !== 1 || all !== '') wrong.push(`${place}: ${all}`);
  }
  return wrong;
}
