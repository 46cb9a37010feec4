/** `kfs pki`: makes, shows, renews, saves and restores the roots of trust; what makes them is loaded only then. */
import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { PARTS, type Part } from '../../cluster/pki/entry.ts';
import type { Change, Options } from '../../cluster/pki/init.ts';
import type { CertificateSummary } from '../../cluster/pki/summary.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { assertHere, handedOverSince } from '../../runner/journal/handover.ts';
import { globals, paint } from '../context.ts';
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
  registerMaking(pki);
  registerShowing(pki);
  registerSaving(pki);
}

function registerMaking(pki: Command): void {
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
}

interface MakeFlags {
  machine?: string;
  all?: boolean;
}

async function make(command: Command, parts: string[], flags: MakeFlags, due: boolean): Promise<void> {
  const { paths, json } = globals(command);
  assertHere(paths.journal);
  const plan = loadPlan(paths.plan);
  const options: Options = { due, all: flags.all ?? false };
  if (parts.length > 0) options.parts = parts.map(knownPart);
  if (flags.machine !== undefined)
    options.machine = known(
      flags.machine,
      plan.machines.map(({ name }) => name),
    );
  const { init } = await import('../../cluster/pki/init.ts');
  const changes = init(plan, paths, options);
  print(json, changes, toldChanges(changes));
  if (due && !json && changes.length > 0) process.stdout.write(AFTER_RENEWAL);
}

const knownPart = (name: string): Part => known(name, [...PARTS]) as Part;

function known(name: string, names: string[]): string {
  if (names.includes(name)) return name;
  throw new KfsError('usage', `\`${name}\` doesn't exist`, {
    next: `name one of these: ${names.join(', ')}`,
  });
}

function toldChanges(changes: Change[]): string {
  if (changes.length === 0) return 'nothing to do: all files exist and match the plan\n';
  return changes.map(({ file, why }) => `${file}  ${paint('dim', why)}\n`).join('');
}

function registerShowing(pki: Command): void {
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
      print(json, certificates, toldCertificates(certificates));
      process.exitCode = certificates.some(({ due }) => due) ? 1 : 0;
    });
}

function toldCertificates(certificates: CertificateSummary[]): string {
  if (certificates.length === 0) return 'there are no certificates yet: create them with `kfs pki init`\n';
  const width = Math.max(...certificates.map(({ file }) => file.length));
  return certificates
    .map(certificate => `${certificate.file.padEnd(width)}  ${state(certificate)}\n`)
    .join('');
}

function state({ problem, notBefore, daysLeft, due, subject, usages, names }: CertificateSummary): string {
  if (problem) return paint('red', `can't be read: ${problem}`);
  if (new Date(notBefore) > new Date())
    return paint('red', `isn't valid before ${notBefore}: check the clock, then run \`kfs pki renew\``);
  const days = `${daysLeft} days`.padStart(10);
  const about = [subject, usages.join('+') || 'any purpose', names.join(' ')].filter(Boolean).join(' · ');
  return `${due ? paint(daysLeft < 0 ? 'red' : 'yellow', days) : days}  ${about}`;
}

interface PassphraseFlags {
  passphraseFile?: string;
}

function registerSaving(pki: Command): void {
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
      print(json, { file, title, notes }, `${[`${file}  ${title}`, ...notes].join('\n')}\n`);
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
      print(
        json,
        written,
        `${written.length} files restored below ${relative(process.cwd(), paths.root) || '.'}\n`,
      );
    });
}

function print(json: boolean, data: unknown, text: string): void {
  process.stdout.write(json ? `${JSON.stringify(data, null, 2)}\n` : text);
}
