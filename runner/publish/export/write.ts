/** Writes exported scripts into a directory that may hold those of an earlier plan or book. */
import { existsSync, globSync, readFileSync, renameSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { replaceFile } from '../../../base/replace-file.ts';

export interface Exported {
  files: string[];
  /** Scripts of these chapters for hosts that have none now. They're kept, because a person may have edited them. */
  renamed: { from: string; to: string }[];
  /** Scripts of other chapters that differ from what an export would write now. */
  outdated: string[];
}

/** `scriptsIn` returns the scripts by host that belong in a chapter's directory, and none for an unknown directory. */
export function writeScripts(
  out: string,
  folders: string[],
  scriptsIn: (folder: string) => Map<string, string>,
): Exported {
  const result: Exported = { files: [], renamed: [], outdated: [] };
  const earlier = Map.groupBy(globSync('*/*.sh', { cwd: out }).sort(), file => dirname(file));
  for (const folder of new Set([...folders, ...earlier.keys()])) {
    const scripts = scriptsIn(folder);
    const isWanted = folders.includes(folder);
    for (const name of earlier.get(folder) ?? []) {
      const [file, host] = [join(out, name), basename(name, '.sh')];
      const text = exportedText(file, host);
      if (text === undefined || text === scripts.get(host)) continue;
      if (!isWanted) result.outdated.push(file);
      else if (!scripts.has(host)) {
        const to = `${file}.outdated`;
        renameSync(file, to);
        result.renamed.push({ from: file, to });
      }
    }
    for (const [host, script] of isWanted ? scripts : []) {
      const file = join(out, folder, `${host}.sh`);
      refuseForeign(file);
      replaceFile(file, script, 0o755 & ~process.umask(), { isFlushed: false });
      result.files.push(file);
    }
  }
  return result;
}

function refuseForeign(file: string): void {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (text === '' || text.includes('`kfs export`')) return;
  throw new KfsError('refused', `${file} exists, and isn't an exported script`, {
    next: 'move it away, or name another directory with --out',
  });
}

/** Undefined for a file that `kfs export` didn't write under this name, or that can't be read. */
function exportedText(file: string, host: string): string | undefined {
  try {
    const text = readFileSync(file, 'utf8');
    return text.includes('`kfs export`') && text.includes(`\nkfs_host='${host}'\n`) ? text : undefined;
  } catch {
    return undefined;
  }
}
