/**
 * Rules `step-check` and `check-step`: a step and an event have exactly one check, below them in their chapter; a
 * show and a gate have none. The event of a lesson or a drill may test its own result instead.
 */
import type { ReadFence } from '../attributes.ts';
import type { Finding } from '../finding.ts';

export function checkPairs(all: readonly ReadFence[]): Finding[] {
  return all.flatMap((one, index) => {
    const problem = one.kind === 'check' ? problemOfCheck(one, index, all) : problemOfStep(one, all);
    return problem ? [{ place: one.fence.place, ...problem }] : [];
  });
}

type Problem = Omit<Finding, 'place'>;

function problemOfStep({ id, kind, values }: ReadFence, all: readonly ReadFence[]): Problem | null {
  if (kind !== 'step' && kind !== 'event') return null;
  if (kind === 'event' && /lesson|drill/.test(String(values.get('optional')))) return null;
  if (all.some(other => other.kind === 'check' && other.id === id)) return null;
  return {
    rule: 'step-check',
    what: `${kind} \`${id}\` has no check`,
    why: 'nothing would prove that the step worked',
    mend: `add a \`\`\`sh check="${id}" fence below it`,
  };
}

function problemOfCheck(check: ReadFence, index: number, all: readonly ReadFence[]): Problem | null {
  const same = all.filter(other => other.id === check.id);
  const owner = same.find(other => other.kind !== 'check');
  const first = same.find(other => other.kind === 'check');
  if (!owner)
    return {
      rule: 'check-step',
      what: `check \`${check.id}\` has no step`,
      why: 'the runner would never run this check',
      mend: `add a step="${check.id}" above it, or remove the check`,
    };
  if (owner.kind === 'show' || owner.kind === 'gate')
    return {
      rule: 'check-step',
      what: `${owner.kind} \`${check.id}\` has a check`,
      why: owner.kind === 'gate' ? 'a gate is a check itself' : 'a show proves nothing',
      mend: 'remove the check, or turn the block into a step',
    };
  if (all.indexOf(owner) > index)
    return {
      rule: 'check-step',
      what: `check \`${check.id}\` is above its step`,
      why: 'the reader would see the check before the step',
      mend: 'move it below the step',
    };
  if (first === check) return null;
  return {
    rule: 'step-check',
    what: `a second check for \`${check.id}\``,
    why: 'the runner would run only one of them',
    mend: 'join them, because every line of a check must succeed',
  };
}
