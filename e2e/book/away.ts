/**
 * Blank machines that join while no runner works on the workstation, and while one of the cluster's machines is off: nobody
 * does more than press their buttons.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../base/until.ts';
import { untilServed } from '../../cluster/operate/handover/in-cluster.ts';
import type { BookLab } from './book-lab.ts';
import { JOIN_LIMIT_MS, timedFromPowerOn } from './power-on.ts';

const LOOK_MS = 30_000;

interface Status {
  machines: { name: string; handed?: { joins?: boolean } }[];
  postponed: { subject: string }[];
}

/** Both are in the lab; the plan has the first, and the second describes itself. `off` is a control machine. */
export async function joinWhileAway(lab: BookLab, names: [string, string], off: string): Promise<void> {
  const [armed, unknown] = names;
  await lab.succeeds(['plan', 'remove', unknown, '--plan-only']);
  await lab.succeeds(['install', 'arm', armed, '--join']);
  await lab.succeeds(['install', 'welcome', '1', '--for', '24h']);
  await lab.succeeds(['install', 'away']);
  await lab.succeeds(['lab', 'power', off, 'cut']);
  // A blank machine that gets no answer from the network stays off, and the shared files pause after the cut.
  await reports(lab, `the cluster answers without ${off}`, () => true);
  await untilServed(lab.paths);
  await timedFromPowerOn(lab, names, async () => {
    await reports(lab, `${names.join(' and ')} have joined without ${off}`, ({ machines }) =>
      names.every(name => machines.some(one => one.name === name && one.handed?.joins === false)),
    );
    await lab.succeeds(['lab', 'power', off, 'on']);
    await reports(lab, `${off} has caught up`, ({ postponed }) => postponed.length === 0);
    await lab.holds(`${off} would approve the certificates of ${names.join(' and ')}`, async () => {
      const known = (await lab.root('cat /etc/kubernetes/nodes', off)).split(/\s+/);
      return names.filter(name => !known.includes(name)).map(name => `it doesn't know ${name}`);
    });
    await lab.succeeds(['install', 'back']);
  });
}

/** One test: the cluster reports it within the time for joining. */
function reports(lab: BookLab, what: string, holds: (status: Status) => boolean): Promise<void> {
  const look = async () => {
    await sleep(LOOK_MS, undefined, { signal: lab.signal });
    // The services move from machine to machine, so that now and then nobody answers.
    const { failed, stdout } = await lab.json('install', 'status');
    return !failed && holds(JSON.parse(stdout));
  };
  return lab.holds(what, async () =>
    (await until(look, { timeout: JOIN_LIMIT_MS })) ? [] : ['not in time'],
  );
}
