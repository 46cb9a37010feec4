/** The appendix about DHCP, as its reader follows it. Then the machine that assigns the addresses fails. */
import { readFileSync, writeFileSync } from 'node:fs';
import { until } from '../../base/until.ts';
import { type BookLab, UP } from './book-lab.ts';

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

/** The lab's router hands over in the middle. */
export async function assignAddresses(lab: BookLab, control: string[]): Promise<void> {
  const { plan } = lab.paths;
  const desk = `{ name: desk, mac: 02:00:00:77:00:02, address: ${lab.plan.network.workstation} }`;
  const added = `  devices: ${DEVICES}\n  reservations: [${desk}]`;
  const network = /^ {2}workstation: .*$/m;
  writeFileSync(plan, readFileSync(plan, 'utf8').replace(network, `$&\n${added}`));
  await lab.runBook('--from', 'dhcp-workstation', '--to', 'dhcp-server', '--prove');
  await lab.succeeds(UP);
  await lab.runBook('appendices/dhcp', '--prove');
  await continueElsewhere(lab, control);
}

/** Another machine answers while the one is off, and all do when it's back. */
async function continueElsewhere(lab: BookLab, control: string[]): Promise<void> {
  const holder = await until(() => holderAmong(lab, control), { timeout: MOVE_LIMIT_MS, pause: 5000 });
  const others = control.filter(name => name !== holder);
  const [other] = others;
  if (!holder || !other) throw new Error(`none of ${control.join(', ')} assigns addresses`);
  for (const name of others) await lab.root(PHONE_ARRIVES, name);
  const { api, domain } = lab.plan;
  const question = `ask-network ${api.address} ${PHONE.name}.${domain} ${PHONE.address}`;
  await lab.succeeds(['lab', 'power', holder, 'cut']);
  await lab.holds('the next server answers at once, and knows the devices', async () => {
    const end = Date.now() + TAKEOVER_LIMIT_MS;
    await lab.root(`timeout 60 sh -c 'until timeout 5 ${question}; do sleep 0.2; done'`, other);
    return Date.now() < end ? [] : [`later than ${TAKEOVER_LIMIT_MS / 1000} s`];
  });
  await lab.runBook(ANSWERS, '--on', other, '--force');
  await lab.powerOn(holder);
  await lab.runBook(ANSWERS, '--force');
}

async function holderAmong(lab: BookLab, control: string[]): Promise<string | undefined> {
  for (const name of control)
    if ((await lab.root('systemctl is-active dhcp.service || true', name)) === 'active') return name;
}
