/** Rules `restarts` and `turn`: a step declares what it restarts, and restarts what others depend on only in a turn. */
import { matchesGlob } from 'node:path';
import type { Finding } from '../finding.ts';
import type { Manifest, Step } from '../manifest.ts';

export function turnFindings({ steps, health }: Manifest): Finding[] {
  const shared = health.flatMap(({ services }) => services);
  const restarted = steps.flatMap(({ restarts = [] }) => restarts);
  return [
    // Without health tests, no restart needs a turn.
    ...(health.length > 0 ? steps.flatMap(undeclared) : []),
    ...steps.flatMap(step => [...outsideTurn(step, shared), ...brokenTurn(step, steps)]),
    ...health
      .filter(({ services }) => services.length === 0 || !services.every(name => restarted.includes(name)))
      .map(({ place }) => ({
        place,
        rule: 'turn',
        what: 'this health test is for a service that no step restarts',
        why: 'the runner would never use it for that service',
        mend: 'write health="SERVICE" with names from the `restarts` of steps',
      })),
  ];
}

const undeclared = ({ id, text, place, restarts = [] }: Step): Finding[] =>
  restartedBy(text)
    .filter(unit => !unit.includes('$') && !restarts.some(name => matchesGlob(name, unit)))
    .map(unit => ({
      place,
      rule: 'restarts',
      what: `\`${id}\` restarts or stops ${unit} without declaring it`,
      why: 'the runner announces and guards only what a step declares',
      mend: `add the service to restarts="…"`,
    }));

function outsideTurn(step: Step, shared: string[]): Finding[] {
  const [service] = step.reboots ? shared : shared.filter(name => step.restarts?.includes(name));
  const choosesItsMachine = step.drill && (step.for ?? step.on) === 'workstation';
  if (step.turn !== undefined || service === undefined || choosesItsMachine || step.asked) return [];
  return [
    {
      place: step.place,
      rule: 'turn',
      what: `\`${step.id}\` interrupts ${service} outside a turn`,
      why: 'it could do so on all machines at once, or while another machine is unhealthy',
      mend: 'add `inturn`, and `installs` if its first run interrupts nothing',
    },
  ];
}

function brokenTurn(step: Step, steps: Step[]): Finding[] {
  const first = steps.find(({ turn }) => turn === step.turn);
  if (step.turn === undefined || first === step || steps[steps.indexOf(step) - 1]?.turn === step.turn)
    return [];
  return [
    {
      place: step.place,
      rule: 'turn',
      what: `another step comes between \`${step.id}\` and the rest of the turn \`${step.turn}\``,
      why: 'a machine does all steps of a turn before the next machine begins',
      mend: 'move the steps together, or give this turn another name',
    },
  ];
}

/** The services that a step's text restarts or stops, without what tells one instance from another. */
export function restartedBy(text: string): string[] {
  const commands = text.matchAll(/(?<![/\w])systemctl +(?:try-restart|restart|stop) +([^\n;&|]+)/g);
  const units = [...commands]
    .flatMap(([, names]) => names!.split(/\s+/))
    .map(name => name.replace(/['"]/g, ''));
  const names = units
    .filter(unit => unit !== '' && !unit.startsWith('-'))
    .map(unit =>
      unit
        .replace(/@.*/, '')
        .replace(/\.(service|target|socket)$/, '')
        .replace(/(?<=\w)\*$/, ''),
    );
  return [...new Set(names)];
}
