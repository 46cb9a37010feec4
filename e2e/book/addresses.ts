/** The appendix about DHCP, as its reader follows it. Then the machine that assigns the addresses fails. */
import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadPlan } from '../../cluster/plan/load.ts';
import { Lab } from '../../lab/lab.ts';
import { statePaths } from '../../runner/state.ts';
import { type Counts, sumOf } from '../harness/suite.ts';
import { asRoot, powerOn } from './as-root.ts';
import { runBook, succeeds } from './book-run.ts';
import { holds } from './trial.ts';

/** Addresses of the lab's network that no machine of the plan has. */
const DEVICES = '10.77.0.100-10.77.0.199';

/** A device that gets its address before the failure. */
const PHONE = { name: 'phone', address: '10.77.0.150' };

/** Requests the phone's address, and waits until this machine's copy of the list has it. */
const PHONE_ARRIVES = `
python3 - <<'EOF'
import socket, struct
asking = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
asking.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
asking.bind(("", 68))
options = {53: b"\\3", 50: socket.inet_aton("${PHONE.address}"), 12: b"${PHONE.name}"}
request = struct.pack("!4BI2H16x6s202xI", 1, 1, 6, 0, 1, 0, 0x8000, b"\\2phone", 0x63825363)
request += b"".join(bytes([code, len(value)]) + value for code, value in options.items())
asking.sendto(request + b"\\xff", ("255.255.255.255", 67))
EOF
timeout 120 sh -c 'until grep --silent " ${PHONE.name} " /var/lib/dnsmasq/copy; do sleep 1; done'`;

/** Ceph pauses for longer after a failure, so a server that waits for Ceph is late. */
const TAKEOVER_LIMIT_MS = 20_000;

const ANSWERS = 'dhcp-answers';

/** The service moves with the API's address, and for a moment, no machine has it. */
const MOVE_LIMIT_MS = 2 * 60_000;
const LOOK_MS = 5000;

/** The lab's router hands over in the middle. */
export async function assignAddresses(
  state: string,
  control: string[],
  signal: AbortSignal,
): Promise<Counts> {
  const { plan } = statePaths(state);
  const desk = `{ name: desk, mac: 02:00:00:77:00:02, address: ${loadPlan(plan).network.workstation} }`;
  const added = `  devices: ${DEVICES}\n  reservations: [${desk}]`;
  const network = /^ {2}workstation: .*$/m;
  writeFileSync(plan, readFileSync(plan, 'utf8').replace(network, `$&\n${added}`));
  return sumOf(
    await runBook(state, ['--from', 'dhcp-workstation', '--to', 'dhcp-server', '--prove'], signal),
    await succeeds(state, ['lab', 'up', '--closed', '--no-power'], signal),
    await runBook(state, ['appendices/dhcp', '--prove'], signal),
    await continueElsewhere(state, control, signal),
  );
}

/** Another machine answers while the one is off, and all do when it's back. */
async function continueElsewhere(state: string, control: string[], signal: AbortSignal): Promise<Counts> {
  const { sshConfig, lab, plan } = statePaths(state);
  const holder = await holderAmong(sshConfig, control);
  const others = control.filter(name => name !== holder);
  const [other] = others;
  if (!holder || !other) throw new Error(`none of ${control.join(', ')} assigns addresses`);
  for (const name of others) await asRoot(sshConfig, name, PHONE_ARRIVES);
  const { api, domain } = loadPlan(plan);
  const question = `ask-network ${api.address} ${PHONE.name}.${domain} ${PHONE.address}`;
  const takesOver = async () => {
    const end = Date.now() + TAKEOVER_LIMIT_MS;
    await asRoot(sshConfig, other, `timeout 60 sh -c 'until timeout 5 ${question}; do sleep 0.2; done'`);
    return Date.now() < end ? [] : [`later than ${TAKEOVER_LIMIT_MS / 1000} s`];
  };
  const without = sumOf(
    await succeeds(state, ['lab', 'power', holder, 'cut'], signal),
    await holds('the next server answers at once, and knows the devices', signal, takesOver),
    await runBook(state, [ANSWERS, '--on', other, '--force'], signal),
  );
  await powerOn(new Lab(lab), sshConfig, holder);
  return sumOf(without, await runBook(state, [ANSWERS, '--force'], signal));
}

async function holderAmong(sshConfig: string, control: string[]): Promise<string | undefined> {
  for (const end = Date.now() + MOVE_LIMIT_MS; Date.now() < end; await sleep(LOOK_MS)) {
    for (const name of control) {
      const state = await asRoot(sshConfig, name, 'systemctl is-active dhcp.service || true');
      if (state.trim() === 'active') return name;
    }
  }
  return undefined;
}
