import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import project from '../package.json' with { type: 'json' };
import { testFolder } from '../software/testing/folder.ts';
import bootstrap from './bootstrap/package.json' with { type: 'json' };

test('the packages are installed with the Node on which they will run', () => {
  assert.deepEqual(bootstrap.optionalDependencies, project.optionalDependencies);
});

test('a package without its native part is noticed', t => {
  const modules = testFolder(t);
  const status = () =>
    spawnSync(process.execPath, [join(import.meta.dirname, 'native-parts.ts'), modules]).status;
  const native = `@a/${process.platform}-${process.arch}`;
  mkdirSync(join(modules, '@a/b'), { recursive: true });
  const optionalDependencies = { [`${native}-gnu`]: '1', [`${native}-musl`]: '1', fsevents: '1' };
  writeFileSync(join(modules, '@a/b/package.json'), JSON.stringify({ optionalDependencies }));
  assert.equal(status(), 1);
  mkdirSync(join(modules, `${native}-gnu`));
  assert.equal(status(), 0);
});
