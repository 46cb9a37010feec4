/** Rule `drill`: the runner may leave out drills and lessons, so nothing else depends on them. */
import type { Finding } from '../finding.ts';
import type { Manifest } from '../manifest.ts';

export const drillFindings = ({ steps }: Manifest): Finding[] =>
  steps.flatMap(step =>
    steps
      .filter(({ id }) => step.needs.includes(id))
      .filter(({ drill, lesson }) => !step.drill && (drill || (lesson && !step.lesson)))
      .map(({ id, drill }) => ({
        place: step.place,
        rule: 'drill',
        what: `\`${step.id}\` needs the ${drill ? 'drill' : 'lesson'} \`${id}\``,
        why: 'the runner may leave that one out',
        mend: 'remove the need, or mark both steps alike',
      })),
  );
