/** Run by `unpack.sh` with a `node_modules`. Fails if npm has left out a package's native part for this platform. */
import { existsSync, globSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

const modules = process.argv[2]!;
const require = createRequire(import.meta.url);

function isComplete(manifest: string): boolean {
  const { optionalDependencies = {} } = require(manifest) as { optionalDependencies?: object };
  const native = Object.keys(optionalDependencies).filter(name =>
    name.includes(`${process.platform}-${process.arch}`),
  );
  const places = [modules, join(dirname(manifest), 'node_modules')];
  return native.length === 0 || native.some(name => places.some(place => existsSync(join(place, name))));
}

const manifests = globSync(['*', '@*/*'], { cwd: modules }).map(name => join(modules, name, 'package.json'));
process.exitCode = manifests.filter(existsSync).every(isComplete) ? 0 : 1;
