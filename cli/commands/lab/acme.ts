/** `kfs lab acme`: a public CA and a DNS provider for the lab. */
import { Argument, type Command } from 'commander';
import { ACME_STATES, type AcmeState, setAcme } from '../../../cluster/in-lab/acme.ts';
import { globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';
import { reporter } from './print.ts';

const WORDS: Record<AcmeState, string> = {
  on: 'Pebble and Knot are on',
  off: 'Pebble and Knot are off',
  refusing: 'Pebble is on, and Knot refuses all updates',
};

export function registerAcme(lab: Command): void {
  lab
    .command('acme')
    .description(
      'run Pebble as a public CA and Knot as a DNS provider, and add them to a plan that names no others',
    )
    .addArgument(
      new Argument('[state]', 'with `refusing`, the DNS provider rejects the credentials')
        .choices(ACME_STATES)
        .default('on'),
    )
    .action(async (state: AcmeState, _options, command: Command) => {
      const context = globals(command);
      const status = await setAcme(context.paths, state, reporter(context.json));
      const use = status.inPlan
        ? `the plan names them in applications.public, for the domain ${status.value.domain}`
        : 'to use them, remove applications.public from the plan and pki/acme from your keys, and run `kfs lab acme`';
      printResult(context, status, `${WORDS[state]}\n${use}`);
    });
}
