/** What `kfs install status` prints. */

import type { Arming } from '../../../cluster/install/arming.ts';
import { describeRequest, Requests } from '../../../cluster/install/requests.ts';
import { Postponed } from '../../../cluster/operate/join/postponed.ts';
import { Setbacks, setbackInWords } from '../../../cluster/operate/join/setbacks.ts';
import { printResult } from '../../terminal/result.ts';
import { armings, type InstallContext, welcomes } from './context.ts';

export async function printStatus(where: InstallContext): Promise<void> {
  const all = armings(where);
  const machines = await Promise.all(
    where.machines.map(async machine => ({ ...machine, ...(await all.of(machine)) })),
  );
  const welcome = await welcomes(where).now();
  const requests = await new Requests(where.folder).all();
  const postponed = await new Postponed(where.folder).of(machines.map(({ name }) => name));
  const onTheirWay = machines.filter(
    ({ name, mac, handed }) =>
      handed?.joins || mac in welcome.joining || postponed.some(({ subject }) => subject === name),
  );
  const stuck = new Setbacks(where.folder).of(onTheirWay.map(({ name }) => name));
  const lines = machines.map(({ name, mac, armed, handed }) => {
    const setback = stuck.find(({ machine }) => machine === name);
    const state = armed ? `armed until ${armed.until}` : handed ? progressOf(handed) : 'not armed';
    return `${name}  ${mac}  ${setback ? setbackInWords(setback) : state}`;
  });
  if (welcome.left > 0) lines.push(`${welcome.left} unknown machines may join until ${welcome.until}`);
  for (const { step, subject } of postponed)
    lines.push(`${step} runs on ${subject} when that machine is back`);
  lines.push(...requests.map(describeRequest));
  printResult(where, { machines, welcome, requests, postponed, stuck }, lines);
}

function progressOf({ joins }: Arming): string {
  if (joins === undefined) return 'has received its config';
  return joins ? 'has received its config, and is joining' : 'has joined the cluster';
}
