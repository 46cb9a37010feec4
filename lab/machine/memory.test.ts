import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';
import { namespacesDenied, unshareProgram } from '../../software/builder/namespaces.ts';
import { SharedMemory, unusable } from './memory.ts';

const NAMESPACES = ['--user', '--map-root-user', '--mount'];
const skip = namespacesDenied(NAMESPACES)?.why;

/** Evaluates `code` where /dev/shm is a new file system with these mount options. */
async function withMount(options: string, code: string): Promise<unknown> {
  const script = `
    import { writeFileSync } from 'node:fs';
    import { SharedMemory, unusable } from ${JSON.stringify(import.meta.resolve('./memory.ts'))};
    const memory = new SharedMemory();
    const start = (name, mib) => memory.reserve(name, mib) ?? 'disk';
    console.log(JSON.stringify((() => { ${code} })()));`;
  const mount = `mount -t tmpfs -o ${options} none /dev/shm && exec "$0" --input-type=module`;
  const { stdout } = await execa(unshareProgram(), [...NAMESPACES, 'sh', '-c', mount, process.execPath], {
    input: script,
  });
  return JSON.parse(stdout);
}

test('machines that start together share the space, and one that restarts gets its part again', {
  skip,
}, async () => {
  const folders = await withMount(
    'size=10M',
    `const together = ['n1', 'n2', 'n3'].map(name => start(name, 4));
     writeFileSync('/dev/shm/n1', Buffer.alloc(4 * 2 ** 20));
     const restarted = start('n2', 4);
     memory.release('n2');
     return [...together, restarted, start('n3', 4)];`,
  );
  assert.deepEqual(folders, ['/dev/shm', '/dev/shm', 'disk', '/dev/shm', '/dev/shm']);
});

test('with noexec on /dev/shm, the memory is on disk', { skip }, async () => {
  assert.deepEqual(await withMount('noexec', `return [start('n1', 1), unusable('/dev/shm')];`), [
    'disk',
    'is mounted with noexec',
  ]);
});

test('without /dev/shm, the memory is on disk', () => {
  assert.equal(new SharedMemory('/nowhere').reserve('n1', 1), undefined);
  assert.equal(unusable('/nowhere'), "doesn't exist");
});
