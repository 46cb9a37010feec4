/** Things that are done to the lab of a test: by the test itself, or as the book prints them. */
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import type { BookLab } from '../book/book-lab.ts';
import type { Deed } from './deeds.ts';
import { bookIn } from './table.ts';

/** Something that is done: as root on the machine, or on the workstation, in the state directory. */
export type Act = { machine: string } | { workstation: string };

/** Stops a service, and starts a program that takes its port and hangs up on everybody, until the reader stops it. */
export const thief = (port: number, robbed: string): { make: Act; hands: Act } => ({
  make: {
    machine: `systemctl stop ${robbed}
systemd-run --quiet --collect --unit=thief perl -MIO::Socket::INET -e 'my $s = IO::Socket::INET->new(LocalPort => ${port}, ReuseAddr => 1, Listen => 9) or die; close $_ while $_ = $s->accept'
sleep 1; systemctl is-active thief.service`,
  },
  hands: { machine: 'systemctl stop thief.service' },
});

export const logOf = (service: string): Act => ({
  machine: `journalctl --unit=${service}.service --since=-2min --output=cat --no-pager`,
});

/** Returns what it has printed. The plan may be what is wrong, so no variable is asked of it. */
export async function act(lab: BookLab, what: Act): Promise<string> {
  if ('machine' in what) return lab.root(what.machine);
  const { root, plan, sshConfig } = lab.paths;
  const env = {
    ...{ KFS_STATE: root, KFS_PLAN: plan, KFS_SSH_CONFIG: sshConfig, KFS_BOOK: CHECKOUT },
    PATH: `${root}/bin:${CHECKOUT}:${process.env.PATH}`,
  };
  // Not on bash's standard input: an ssh in it would take what comes after for its own. That is a socket, for which
  // bash believes that it was called from another computer, and would read a person's settings.
  const { stdout, stderr } = await execa({
    cwd: root,
    env,
    input: '',
    stripFinalNewline: false,
  })`bash --norc -euo pipefail -c ${what.workstation}`;
  return stdout + stderr;
}

/** Does it as a reader does, and not as root. Returns what is wrong with it. */
export async function doAsPrinted(lab: BookLab, chapter: string, deed: Deed): Promise<string[]> {
  if ('section' in deed) {
    const steps = await stepsBelow(chapter, deed.section);
    if (steps.length === 0) return [`${chapter} has no steps below the heading "${deed.section}"`];
    const failed = await lab.problems('run', ...steps, '--force');
    return failed.map(output => `"${deed.section}" cannot be run again:\n${output}`);
  }
  const { command, on } = deed;
  // A command that looks at what is wrong may fail; one that is not there, or gets nowhere, is the table's fault.
  const orFault = '|| exit $(($? < 126 ? 0 : $?))';
  const workstation =
    on === 'machine'
      ? `ssh -F "$KFS_SSH_CONFIG" n1 bash -s <<'PRINTED' ${orFault}\n${command}\nPRINTED`
      : `{ ${command}; } ${orFault}`;
  return act(lab, { workstation }).then(
    () => [],
    (error: Error) => [`\`${command}\` cannot be run: ${error.message}`],
  );
}

export async function stepsBelow(chapter: string, title: string): Promise<string[]> {
  const { steps } = (await bookIn(CHECKOUT)).manifest;
  return steps
    .filter(step => step.chapter === chapter && step.heading.text === title && step.kind === 'step')
    .map(({ id }) => id);
}
