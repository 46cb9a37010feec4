/**
 * Which of the built programs contain code with a known fault. govulncheck looks into the programs themselves, with the
 * newest data of the Go project. The data are a Go module, so the module proxy is all that is asked.
 */

import { existsSync } from 'node:fs';
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { count } from '../base/words.ts';
import type { Builder } from './builder/builder.ts';
import { type Component, programsOf } from './component.ts';
import { runWithGo } from './go-run.ts';
import { buildFolder } from './inputs.ts';

export interface Fault {
  /** `GO-2026-6603`: https://pkg.go.dev/vuln/ and this tells all about it. */
  id: string;
  summary: string;
  module: string;
  version: string;
  /** The first version without it, if there is one. */
  mended?: string;
}

export interface Suspect {
  name: string;
  version: string;
  faults: (Fault & { programs: string[] })[];
}

export interface Faults {
  /** The day of the data, as `2026-11-05`. */
  data: string;
  /** Every component that was looked at, also where nothing is known. */
  components: Suspect[];
}

const DATA = 'golang.org/x/vulndb';

/** `$1` is the folder with the data, what follows are the programs; of each a file says what was found. */
const LOOK = `
set -eu
data=$1; shift
go build -o /out/govulncheck golang.org/x/vuln/cmd/govulncheck
cd /tmp/built
for program; do
  /out/govulncheck -mode=binary -format=json -db="file://$data" "$program" > "/out/$(echo "$program" | tr / .)"
done
`;

/** Those of the components that are built from source, and have been. */
export const builtFromSource = (components: Component[]): Component[] =>
  components.filter(component => component.go && existsSync(buildFolder(component)));

export async function knownFaults(components: Component[], builder: Builder): Promise<Faults> {
  const built = builtFromSource(components);
  const asked = await runWithGo(builder, ['go', 'mod', 'download', '-json', `${DATA}@latest`], {
    what: 'fetching the vulnerability database',
  });
  const { Dir: folder, Version: version } = JSON.parse(asked) as { Dir: string; Version: string };
  await using out = await mkdtempDisposable(join(tmpdir(), 'kfs-faults-'));
  const programs = built.flatMap(one => programsOf(one).map(file => `${one.name}/${file}`));
  await runWithGo(builder, ['sh', '-c', LOOK, 'sh', join(folder, 'data/osv'), ...programs], {
    binds: [
      { from: join(import.meta.dirname, 'govulncheck'), to: '/src' },
      { from: out.path, to: '/out' },
      ...built.map(one => ({ from: buildFolder(one), to: `/tmp/built/${one.name}` })),
    ],
    cwd: '/src',
    what: 'searching the builds for known vulnerabilities',
  });
  const found = (component: Component) =>
    programsOf(component).map(async program => ({
      program,
      faults: parseFaults(await readFile(join(out.path, `${component.name}.${program}`), 'utf8')),
    }));
  const suspects = built.map(async component => ({
    name: component.name,
    version: component.version,
    faults: byFault(await Promise.all(found(component))),
  }));
  return { data: dayOf(version), components: await Promise.all(suspects) };
}

/** `v0.0.0-20261105234957-e22db6528018` → `2026-11-05`. */
const dayOf = (version: string): string => version.replace(/^.*?-(\d{4})(\d\d)(\d\d)\d{6}-.*$/, '$1-$2-$3');

interface Message {
  osv?: { id: string; summary: string };
  finding?: {
    osv: string;
    fixed_version?: string;
    trace: { module: string; version: string; function?: string }[];
  };
}

/**
 * Pure: the faults in what govulncheck prints, one after the other JSON objects. It also names what is wrong in modules
 * of which the program has other parts only; what counts is a faulty function that is in the program.
 */
export function parseFaults(text: string): Fault[] {
  const messages = JSON.parse(`[${text.trim().replace(/^\}\n\{$/gm, '},\n{')}]`) as Message[];
  const summaries = new Map(messages.flatMap(({ osv }) => (osv ? [[osv.id, osv.summary]] : [])));
  const faults = new Map<string, Fault>();
  for (const { finding } of messages) {
    const [place] = finding?.trace ?? [];
    if (!finding || !place?.function || faults.has(finding.osv)) continue;
    faults.set(finding.osv, {
      id: finding.osv,
      summary: summaries.get(finding.osv) ?? '',
      module: place.module,
      version: place.version.replace(/^v/, ''),
      ...(finding.fixed_version && { mended: finding.fixed_version.replace(/^v/, '') }),
    });
  }
  return [...faults.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

function byFault(programs: { program: string; faults: Fault[] }[]): Suspect['faults'] {
  const all = new Map<string, Suspect['faults'][number]>();
  for (const { program, faults } of programs)
    for (const fault of faults) {
      const known = all.get(fault.id) ?? { ...fault, programs: [] };
      known.programs.push(program);
      all.set(fault.id, known);
    }
  return [...all.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Pure. The licence of the data asks that its source is named. */
export function faultsInWords({ data, components }: Faults): string {
  const bad = components.filter(({ faults }) => faults.length > 0);
  const clean = components.filter(({ faults }) => faults.length === 0).map(({ name }) => name);
  const lines = bad.flatMap(({ name, version, faults }) => [
    `${name} ${version} has code with ${count(faults.length, 'known vulnerability', 'known vulnerabilities')}:`,
    ...faults.map(
      ({ id, module, version, mended, summary }) =>
        `  ${id}  ${module} ${version}, ${mended ? `fixed in ${mended}` : 'not fixed yet'}\n    ${summary}`,
    ),
  ]);
  if (clean.length > 0) lines.push(`no known vulnerabilities: ${clean.join(', ')}`);
  if (bad.length > 0) lines.push('for details of a vulnerability, add its name to https://pkg.go.dev/vuln/');
  lines.push(`(data: Go vulnerability database, go.dev/security/vuln, of ${data}; license CC BY 4.0)`);
  return `${lines.join('\n')}\n`;
}
