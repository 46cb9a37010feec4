/** What the commands share that bring back one application's data. */
import { type Command, InvalidArgumentError } from 'commander';
import { bookKubectl } from '../../../cluster/kubernetes/kubectl.ts';
import { BackupPrograms } from '../../../cluster/operate/backup/programs.ts';
import { suspendFluxFor } from '../../../cluster/operate/undo/flux.ts';
import { NamespaceApi } from '../../../cluster/operate/undo/namespace-api.ts';
import { findTrash } from '../../../cluster/operate/undo/trash.ts';
import { loadPlan } from '../../../cluster/plan/load.ts';
import { globals } from '../../context.ts';

const LABEL = '[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?';

export function namespaceName(text: string): string {
  if (new RegExp(`^${LABEL}$`).test(text)) return text;
  throw new InvalidArgumentError("A namespace's name has lowercase letters, digits, and hyphens.");
}

/** The namespace and the name in `NAMESPACE/NAME`. */
export const partsOf = (text: string): [string, string] | undefined =>
  new RegExp(`^${LABEL}/[a-z0-9][-.a-z0-9]*$`).test(text) ? (text.split('/') as [string, string]) : undefined;

/** With `--json`, the progress goes to standard error. */
export function openUndo(command: Command, signal: AbortSignal) {
  const context = globals(command);
  const { paths } = context;
  const plan = loadPlan(paths.plan);
  const tell = (line: string) => void (context.json ? process.stderr : process.stdout).write(`${line}\n`);
  return {
    ...{ context, plan, tell },
    api: (namespace: string) => new NamespaceApi(namespace, { kubectl: bookKubectl(paths), tell, signal }),
    trash: () => findTrash(plan, paths, signal),
    programs: () => new BackupPrograms(paths, { tell, signal }),
    suspendFluxFor: (namespace: string) => suspendFluxFor(namespace, plan, paths, tell),
  };
}
