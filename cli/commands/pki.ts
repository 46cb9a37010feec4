/** `kfs pki`: makes, shows, renews, saves and restores the roots of trust; what makes them is loaded only then. */
import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import type { Command } from 'commander';
import { notAmong } from '../../base/errors.ts';
import { PARTS } from '../../cluster/pki/entry.ts';
import type { CertificateSummary } from '../../cluster/pki/summary.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { assertHere, handedOverSince } from '../../runner/journal/handover.ts';
import { globals, paint } from '../context.ts';
import { printResult } from '../terminal/result.ts';
import { table } from '../terminal/table.ts';
import { askPassphrase } from './pki/passphrase.ts';

const PARTS_HELP = `
Parts: ${PARTS.join(' ')}

The command leaves everything that is already right as it is, so you can run it
as often as you like.`;

const PASSPHRASE_HELP = `
The passphrase comes from --passphrase-file. Without this option, the command
asks for it on the terminal, or reads it from standard input if there's no
terminal.`;

const AFTER_RENEWAL = `
A running cluster still uses the old certificates. To replace them:
  kfs renew
`;

export function register(cli: Command): void {
  const pki = cli.command('pki');
  const making = (name: string, description: string, due: boolean) =>
    pki
      .command(name)
      .description(description)
      .argument('[part...]', 'only these parts (default: all)')
      .option('--machine <name>', 'only the files for this machine')
      .addHelpText('after', PARTS_HELP)
      .action((parts: string[], flags: MakeFlags, command: Command) => make(command, parts, flags, due));
  making(
    'init',
    "create missing keys and certificates, and replace certificates that don't match the plan",
    false,
  );
  making(
    'renew',
    'like init, and also replace certificates that have less than a third of their lifetime left (the keys stay)',
    true,
  ).option('--all', 'also replace the other certificates, except those of certificate authorities');
  pki
    .command('show')
    .description('list all certificates with their owner, purpose, and remaining days')
    .addHelpText(
      'after',
      "\nThe exit code is 1 if a certificate is due for renewal, has expired, or can't be\nread.",
    )
    .action(async (_flags: object, command: Command) => {
      const { paths, json } = globals(command);
      const { inventory } = await import('../../cluster/pki/inventory.ts');
      const certificates = inventory(paths.pki);
      printResult({ json }, certificates, toldCertificates(certificates), 2);
      process.exitCode = certificates.some(({ due }) => due) ? 1 : 0;
    });
  const option = ['--passphrase-file <file>', 'file whose first line is the passphrase'] as const;
  pki
    .command('backup')
    .description('save everything in one encrypted file, which any OpenSSL can open')
    .argument('<file>')
    .option(...option)
    .addHelpText(
      'after',
      `${PASSPHRASE_HELP} Only the first backup needs it. Later ones have the same passphrase,\nand are tested with it if you name its file.`,
    )
    .action(async (file: string, flags: PassphraseFlags, command: Command) => {
      const { paths, json } = globals(command);
      const { backup } = await import('../../cluster/pki/backup.ts');
      const { passphraseFile } = flags;
      const notes: string[] = [];
      const title = await backup(paths, file, isNew => askPassphrase(passphraseFile, isNew), {
        // The book's step still names the file after the reader has deleted it.
        hasPassphrase: passphraseFile !== undefined && existsSync(passphraseFile),
        note: line => notes.push(line),
      });
      if (handedOverSince(paths.journal) !== undefined)
        notes.push("It doesn't contain the keys that the cluster has created since kfs install away.");
      printResult({ json }, { file, title, notes }, [`${file}  ${title}`, ...notes], 2);
    });
  pki
    .command('restore')
    .description('restore a backup if there are no keys yet, or only some of its files')
    .argument('<file>')
    .option(...option)
    .option(
      '--only <path...>',
      'only these files, with their paths in the PKI directory, such as root/ca.key',
    )
    .addHelpText('after', PASSPHRASE_HELP)
    .action(async (file: string, flags: PassphraseFlags & { only?: string[] }, command: Command) => {
      const { paths, json } = globals(command);
      const ask = () => askPassphrase(flags.passphraseFile, false);
      const { restore } = await import('../../cluster/pki/restore.ts');
      const written = await restore(paths, file, flags.only ?? [], ask, line =>
        process.stderr.write(`${line}\n`),
      );
      const below = relative(process.cwd(), paths.root) || '.';
      printResult({ json }, written, `${written.length} files restored below ${below}`, 2);
    });
}

interface MakeFlags {
  machine?: string;
  all?: boolean;
}

interface PassphraseFlags {
  passphraseFile?: string;
}

async function make(command: Command, named: string[], flags: MakeFlags, due: boolean): Promise<void> {
  const { paths, json } = globals(command);
  assertHere(paths.journal);
  const plan = loadPlan(paths.plan);
  const parts = named.length > 0 ? named.map(part => known(part, PARTS)) : PARTS;
  const machines = plan.machines.map(({ name }) => name);
  if (flags.machine !== undefined) known(flags.machine, machines);
  const { init } = await import('../../cluster/pki/init.ts');
  const changes = init(plan, paths, { ...flags, parts, due });
  const lines = changes.map(({ file, why }) => `${file}  ${paint('dim', why)}`);
  printResult({ json }, changes, lines.join('\n') || 'nothing to do: all files exist and match the plan', 2);
  if (due && !json && changes.length > 0) process.stdout.write(AFTER_RENEWAL);
}

function known<Name extends string>(name: string, names: readonly Name[]): Name {
  if (names.includes(name as Name)) return name as Name;
  throw notAmong(`\`${name}\` doesn't exist`, names);
}

const toldCertificates = (certificates: CertificateSummary[]): string =>
  table(certificates.map(one => [one.file, state(one)])) ||
  'there are no certificates yet: create them with `kfs pki init`';

function state({ problem, notBefore, daysLeft, due, subject, usages, names }: CertificateSummary): string {
  if (problem) return paint('red', `can't be read: ${problem}`);
  if (new Date(notBefore) > new Date())
    return paint('red', `isn't valid before ${notBefore}: check the clock, then run \`kfs pki renew\``);
  const days = `${daysLeft} days`.padStart(10);
  const about = [subject, usages.join('+') || 'any purpose', names.join(' ')].filter(Boolean).join(' · ');
  return `${due ? paint(daysLeft < 0 ? 'red' : 'yellow', days) : days}  ${about}`;
}
