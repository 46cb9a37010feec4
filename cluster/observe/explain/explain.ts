/** Looks at a machine, and gives everything on it a reason from the book, or says that it has none. */

import { posix } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { readJournal } from '../../../runner/journal/read-journal.ts';
import { environmentOf } from '../../../runner/run/environment.ts';
import { filesOf, loadComponents } from '../../../software/component.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import { type Claims, claimsOn, expectedIn, isBelow, standingClaims } from './claims.ts';
import { comparedText, judgeFile, missingFiles } from './files.ts';
import { type Request, takeInventory } from './inventory.ts';
import type { ExplainedMachine, FileItem, Item } from './model/model.ts';
import { lookUp, matcher, type Notes, readNotes } from './notes.ts';
import { Origins } from './origins.ts';
import { judgePorts } from './ports.ts';
import { judgeProcesses } from './processes.ts';
import { addReadFiles, describeFiles } from './relations.ts';
import { GENERATED, ROOTS, type Scene } from './scene.ts';
import { explainLinks, UnitFiles } from './unit-files.ts';
import { judgeUnits } from './units.ts';
import { type Sources, versionsFor } from './versions.ts';

export interface Question extends Sources {
  machine: string;
  /** A path or a unit to include, even if the whole list would leave it out. */
  asked?: string | undefined;
}

export interface Answer {
  explained: ExplainedMachine;
  /** `asked`, or for a path, where that leads on the machine. */
  asked: string | undefined;
}

/** `look` takes the inventory, over ssh unless it's given. */
export async function explainMachine(
  question: Question,
  signal?: AbortSignal,
  look = (request: Request) =>
    takeInventory({ name: question.machine, configFile: question.paths.sshConfig }, request, signal),
): Promise<Answer> {
  const claims = claimsFor(question);
  const notes = readNotes();
  const inventory = await look(requestFor(claims, notes, question.asked));
  return {
    explained: judge(question, { claims, notes, inventory }),
    asked: inventory.asked ?? question.asked,
  };
}

function claimsFor(question: Question): Claims {
  const { machine, plan, paths } = question;
  const names = plan.machines.map(({ name }) => name);
  if (!names.includes(machine))
    throw new KfsError('usage', `the plan has no machine ${machine}`, {
      next: `begin with a machine (${names.join(', ')}), as in \`kfs explain ${names[0]} /etc/hosts\``,
    });
  const journal = readJournal(paths);
  try {
    return claimsOn(machine, versionsFor(machine, question, journal), question);
  } finally {
    journal.close();
  }
}

function requestFor(claims: Claims, notes: Notes, asked: string | undefined): Request {
  const expected = [...claims.files].map(([path, all]) => {
    const standing = standingClaims(all);
    const digests = [...new Set(standing.flatMap(claim => expectedIn(claim)?.sha256 ?? []))];
    return [path, { digests, text: comparedText(standing) }] as const;
  });
  const paths = [...claims.files.keys()];
  return {
    roots: [...ROOTS, ...GENERATED],
    // Elsewhere, a file may be on Ceph, where looking at it can block.
    paths: paths.filter(path => isBelow(path, ['/usr'])),
    directories: [
      ...ROOTS,
      ...GENERATED,
      ...directoriesOf([...paths, ...notes.created.map(({ path }) => path)]),
    ],
    expected: Object.fromEntries(expected),
    ...(asked?.startsWith('/') && { asked: posix.resolve(asked) }),
  };
}

const directoriesOf = (paths: string[]): Set<string> =>
  new Set(paths.flatMap(path => [...path.matchAll(/(?<=.)\//g)].map(({ index }) => path.slice(0, index))));

function judge(question: Question, known: Pick<Scene, 'claims' | 'notes' | 'inventory'>): ExplainedMachine {
  const { machine, manifest, plan, paths, asked } = question;
  const { notes, inventory } = known;
  const fits = matcher(environmentOf({ plan, rules: CLUSTER_RULES }, paths, { on: 'all' }, machine));
  const scene: Scene = { ...known, manifest, fits, origins: new Origins(manifest, inventory.packages) };
  const isParent = (path: string) => inventory.files.some(file => file.path.startsWith(`${path}/`));
  const seen = inventory.files.filter(({ type, path }) => type !== 'directory' || !isParent(path));
  const all = [...seen.map(file => judgeFile(file, scene)), ...missingFiles(scene)];
  const unitFiles = new UnitFiles(all);
  explainLinks(all, unitFiles, scene);
  const units = judgeUnits(unitFiles, scene, asked);

  // Debian has hundreds of unit files that nothing here uses.
  const used = new Set([...units.flatMap(({ uses = [] }) => uses), inventory.asked]);
  const isListed = ({ name, verdict }: FileItem) =>
    used.has(name) || !isBelow(name, verdict === 'image' ? ['/usr/lib/systemd/system'] : GENERATED);
  const files = all.filter(isListed).sort((a, b) => (a.name < b.name ? -1 : 1));
  describeFiles(files, binaries(), scene);
  addReadFiles(units, files);

  const items = new Map<string, Item>([...files, ...units].map(item => [item.name, item]));
  const processes = judgeProcesses(items, scene);
  const ports = judgePorts(items, processes, scene);
  const directories = [
    ...directoriesOf([...files.map(({ name }) => name), `${inventory.asked ?? ''}/`]),
  ].flatMap(path => {
    const purpose = lookUp(notes.directories, fits, path);
    return purpose ? [[path, purpose]] : [];
  });
  return {
    format: 1,
    machine,
    at: new Date().toISOString(),
    origins: scene.origins.list,
    directories: Object.fromEntries(directories),
    items: [
      ...files,
      ...ports,
      ...units,
      ...[...processes].sort(([a], [b]) => a - b).map(([, item]) => item),
    ],
  };
}

const binaries = (): Map<string, string> =>
  new Map(loadComponents().flatMap(component => filesOf(component).map(file => [file, component.about])));
