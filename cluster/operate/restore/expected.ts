/** What a restore can bring back. It's noted, because the cluster may have another repository by the end. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { readJsonIfIntact, replaceJson } from '../../../base/json-file.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { chooseBackup, contentSchema, contentsOf, type Repository } from '../backup/catalog.ts';
import type { Restored } from './report.ts';

const schema = z.object({ volumes: z.array(contentSchema), since: z.coerce.date() });

/** Asks the repository only the first time. */
export async function expectedOf(paths: StatePaths, repository: Repository, id: string): Promise<Restored> {
  const file = join(paths.restoring, `${id}.json`);
  let noted = readJsonIfIntact(file, schema);
  if (!noted) {
    const backup = await chooseBackup(repository, id);
    noted = { volumes: await contentsOf(repository, backup), since: new Date(backup.time) };
    replaceJson(file, noted);
  }
  return { ...noted, lost: lostFiles(paths) };
}

/** From the logs of the step `restore-volumes`. */
function lostFiles({ restoring }: StatePaths): string[] {
  const logs = globSync('logs/*', { cwd: restoring }).map(name =>
    readFileSync(join(restoring, name), 'utf8'),
  );
  return [...new Set(logs.join('\n').match(/(?<=^lost: ).*?(?=: |$)/gm))];
}
