import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { tempFolder } from './temp-folder.ts';

export function setVariable(t: TestContext, name: string, value: string): void {
  const before = process.env[name];
  process.env[name] = value;
  t.after(() => {
    if (before === undefined) delete process.env[name];
    else process.env[name] = before;
  });
}

/** Returns what writes a bash script that takes the place of a program on the PATH. */
export function standIns(t: TestContext): (name: string, script: string) => void {
  const folder = tempFolder(t);
  setVariable(t, 'PATH', `${folder}:${process.env.PATH}`);
  return (name, script) => writeFileSync(join(folder, name), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
}
