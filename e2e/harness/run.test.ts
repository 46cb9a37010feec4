import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';

test('without the right to install, one line names all missing packages before any suite runs', async () => {
  const script = `
    import { runSuites } from ${JSON.stringify(import.meta.resolve('./run.ts'))};
    await import(${JSON.stringify(import.meta.resolve('execa'))});
    if (process.getuid() === 0) process.setuid(65534);
    const suite = (name, ...packages) => ({
      name, scope: 'quick', about: '', run: () => console.log('ran'),
      needs: packages.map(one => ({ package: one, probe: '/absent', why: '' })),
    });
    await runSuites([suite('a'), suite('b', 'kfs-one'), suite('c', 'kfs-two')], {}, new AbortController().signal)
      .catch(error => console.log(error.next));`;
  const { stdout } = await execa(process.execPath, ['--input-type=module'], { input: script });
  assert.match(stdout, /^(installing .*\n)?.*kfs-one kfs-two$/);
});
