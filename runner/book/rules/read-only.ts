/**
 * Rule `read-only`: a show changes nothing outside a temporary directory of its own. Commands hide in functions and in
 * the arguments of ssh, so the rule reads lines, and not the shell's syntax.
 *
 * Rule `own-namespace`: outside the lab, a lesson or a drill deletes only namespaces that can't be the reader's.
 */
import type { Finding } from '../finding.ts';
import type { Step } from '../manifest.ts';

const CHANGES = [
  /\b(kubectl|here)( --\S+)* (annotate|apply|cordon|create|debug|delete|drain|expose|label|patch|replace|rollout (restart|undo)|run|scale|set|taint)\b/,
  /\bkubectl exec .*-- (rm|mv|touch|dd)\b/,
  /\bhelm (install|upgrade|uninstall|rollback)\b/,
  /\bsystemctl (--\S+ )*(start|stop|restart|reload|kill|enable|disable|mask)\b|\bsystemd-run\b/,
  /\bgit (-C \S+ )?(commit|push|revert|rm)\b|\bgitops (sync|suspend|resume)\b/,
  /etcdctl (put|del)\b/,
  /\b(rados|rbd|ctr|runc|crane|lego|ip) .*\b(add|create|delete|import|push|put|remove|rm|run)\b/,
  /\b(sudo|backup-machine) (--\S+ )*(install|ln|mkdir|mount|mv|rm|tee|touch)\b|\bsetxattr\b/,
  /\bkfs (backup now|restore|renew|upgrade|pki init|lab (?!exec))/,
  /--request (DELETE|PATCH|POST|PUT)\b|--data(-binary)? /,
];

const linesOf = ({ text, place }: Step) =>
  text.split('\n').map((line, index) => ({ line, place: { ...place, line: place.line + 1 + index } }));

export function changesInShow(step: Step): Finding[] {
  const found = linesOf(step).find(
    ({ line }) => !line.includes('--dry-run') && CHANGES.some(change => change.test(line)),
  );
  if (step.kind !== 'show' || !found) return [];
  return [
    {
      place: found.place,
      rule: 'read-only',
      what: `the read-only step \`${step.id}\` changes something`,
      why: 'the page promises that it is harmless',
      mend: `write event="${step.id}", with optional="lesson" or "drill"`,
    },
  ];
}

export const foreignNamespaces = (step: Step): Finding[] =>
  linesOf(step).flatMap(({ line, place }) => {
    const name = /\bdelete (?:--\S+ )*(?:namespaces?|ns)[ /](\S+)/.exec(line)?.[1];
    if (!(step.lesson || step.drill) || step.labOnly || name === undefined || name.startsWith('kfs-'))
      return [];
    return {
      place,
      rule: 'own-namespace',
      what: `\`${step.id}\` deletes the namespace \`${name}\``,
      why: 'the reader may have a namespace of that name',
      mend: 'give it a name that begins with `kfs-`',
    };
  });
