/** What the details show and no fault explains. A warning doesn't change the verdict. */

import { plain } from '../../../base/plain-line.ts';
import { count, listed } from '../../../base/words.ts';
import { STEPS } from '../../known-steps.ts';
import { cureOfTest, RENEW } from './cures.ts';
import type { Finding, MachineHealth, Part } from './model.ts';
import { PAGES } from './pages.ts';
import { withoutKeepalived } from './reserve.ts';
import type { Seen } from './seen.ts';

export function warningsOf(seen: Seen, machines: MachineHealth[], parts: Part[], faults: Finding[]) {
  const isMissing = machines.some(({ state }) => state === 'silent');
  // While a machine is missing, every part suffers, and the cure is the same.
  const ofParts = isMissing ? [] : parts.flatMap(part => warningOfPart(part, machines, faults));
  return [
    ...ofParts,
    ...machines.flatMap(warningOfNode),
    ...warningOfScaleOut(seen, machines),
    ...warningsOfTests(machines),
    ...warningsOfWorkstation(seen),
  ];
}

function warningOfPart({ id, state, lines }: Part, machines: MachineHealth[], faults: Finding[]): Finding[] {
  if (state !== 'attention') return [];
  const text = lines[0]!.replace(/\.$/, '');
  const having = (role: string) => machines.find(({ roles }) => roles.includes(role))?.name ?? 'a machine';
  const unless = (finding: Finding) => (faults.some(({ cure }) => cure === finding.cure) ? [] : [finding]);
  if (id === 'etcd') return unless({ text: `etcd: ${text}`, ...cureOfTest('etcd', having('etcd')) });
  if (id === 'ceph') return unless({ text: `Ceph: ${text}`, ...cureOfTest('ceph', having('etcd')) });
  if (id !== 'address') return [];
  const isShared = machines.filter(({ roles }) => roles.includes('control')).length > 1;
  const next = `On ${having('control')}, run \`${isShared ? 'systemctl status keepalived' : 'ip address'}\`.`;
  return [{ text, next, cure: isShared ? PAGES.address : PAGES.base }];
}

/** A reader can stop before that chapter, and the joins of earlier editions left it out. */
function warningOfScaleOut(seen: Seen, machines: MachineHealth[]): Finding[] {
  const control = machines.filter(
    ({ roles, node, joining }) => roles.includes('control') && node && !joining,
  );
  const lacks = withoutKeepalived(seen, control);
  if (control.length < 3 || lacks.length === 0 || !seen.workstation.built.has(STEPS.health.volumes))
    return [];
  const text = `The virtual IP can’t move to ${listed(lacks)}`;
  return [{ text, next: 'Run `kfs run --from scale-nodes --to scale-blocklist`.', cure: PAGES.address }];
}

/** These are meant, so their tests pass and send no alert. But they're easy to forget. */
function warningsOfTests(machines: MachineHealth[]): Finding[] {
  const rows = machines.flatMap(({ state, status }) => (state === 'answers' && status?.rows) || []);
  const said = (test: string, pattern: RegExp) =>
    rows.flatMap(({ name, text }) => (name === test && text.match(pattern)?.[0]) || []).slice(0, 1);
  return [
    ...said('gitops', /^suspended:.*/).map(text => ({
      text: `GitOps is ${text}`,
      next: 'On the workstation, run `gitops status`.',
      cure: PAGES.suspended,
    })),
    ...said('websites', /(not deployed yet|starting):.*/).map(text => ({
      text: `Sites ${text}`,
      ...cureOfTest('websites', ''),
    })),
  ];
}

const warningOfNode = ({ name, state, joining, node }: MachineHealth): Finding[] =>
  state === 'answers' && !joining && node && !node.ready
    ? [{ machine: name, text: `The node ${name} is ${node.status}`, ...cureOfTest('node', name) }]
    : [];

function warningsOfWorkstation({ workstation, workstationProblem, kubernetes }: Seen): Finding[] {
  const warnings: Finding[] = workstation.stuck.map(({ machine, kind, cell, reason }) => ({
    machine,
    text:
      kind === 'stopped'
        ? `${machine} isn’t joining, because you stopped its steps`
        : `${machine} is stuck${cell ? ` at ${cell.step}` : ''}: ${plain(reason)}`,
    next: 'Run `kfs install status`.',
    cure: PAGES.joining,
  }));
  if (kubernetes.problem) {
    const text = `No API server responds (${plain(kubernetes.problem.message)})`;
    warnings.push({
      text,
      next: 'On the workstation, run `kubectl get --raw /readyz`.',
      cure: PAGES.control,
    });
  }
  if (workstationProblem) {
    const text = `The state directory can’t be read: ${plain(workstationProblem.message)}`;
    warnings.push({ text, next: 'Run `kfs health`, which names the next action.', cure: PAGES.backup });
  }
  const unreadable = workstation.certificates.filter(({ problem }) => problem).map(({ file }) => file);
  if (unreadable.length > 0)
    warnings.push({
      text: `${listed(unreadable)} can’t be read`,
      next: 'Run `kfs pki show`.',
      cure: PAGES.backup,
    });
  const due = workstation.certificates.filter(({ due, problem }) => due && !problem).length;
  if (due > 0)
    warnings.push({ text: `${count(due, 'certificate is', 'certificates are')} due for renewal`, ...RENEW });
  if (workstation.keysBackup?.complete === false) {
    const next = 'Run `kfs run trust-backup --force`.';
    warnings.push({ text: 'The backup lacks your newest keys or certificates', next, cure: PAGES.backup });
  }
  return warnings;
}
