/** Rule `place`: a step says where it runs, and `for` is for steps of the workstation. */
import type { ReadFence } from '../attributes.ts';
import type { Finding } from '../finding.ts';

/** The roles of a book that names no hosts. A test compares them with the cluster's plan. */
const USUAL_ROLES = ['etcd', 'control', 'storage', 'node'];

export const placesOf = (roles = USUAL_ROLES): string[] => [
  'workstation',
  ...roles,
  'all',
  'first',
  'new',
  ...roles.map(role => `new ${role}`),
];

export function stepPlace({ fence, kind, id, values, placeOf }: ReadFence, roles?: string[]): Finding[] {
  if (kind === 'check') return [];
  const findings: Finding[] = [];
  const places = placesOf(roles);
  for (const name of ['on', 'for']) {
    const place = values.get(name);
    if (typeof place === 'string' && place.trim() !== '' && !places.includes(place))
      findings.push({
        place: placeOf(name),
        rule: 'place',
        what: `\`${name}\`: unknown role \`${place}\``,
        why: 'the step would run nowhere',
        mend: `use one of ${places.join(', ')}, or give a host that role under \`hosts\` in book.yaml`,
      });
  }
  if (!values.has('on'))
    findings.push({
      place: fence.place,
      rule: 'place',
      what: `\`${id}\` does not say where it runs`,
      why: "the runner can't guess it",
      mend: 'add on="…"',
    });
  if (values.has('for') && values.get('on') !== 'workstation')
    findings.push({
      place: placeOf('for'),
      rule: 'place',
      what: "this step has `for`, but doesn't run on the workstation",
      why: 'a step for a role runs on all its machines anyway',
      mend: 'remove `for`, or write on="workstation"',
    });
  if (values.get('for') === 'workstation')
    findings.push({
      place: placeOf('for'),
      rule: 'place',
      what: '`for` names the workstation',
      why: '`for` is only for machines',
      mend: 'name a role, or remove `for`',
    });
  return findings;
}
