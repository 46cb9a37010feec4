import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { before, describe, test } from 'node:test';
import { findProgram } from '../../base/host-packages.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { decideBoot } from './boot.ts';
import { espOffset, parseEntry } from './loader.ts';

const network = {
  ...{ domain: 'kfs.test', subnet: '127.0.9.0/24', router: '127.0.9.1', workstation: '127.0.9.2' },
  ...{ mirrorPort: 8080, hosts: {} },
};
const machine = { name: 'n1', mac: '52:54:00:00:00:01', address: '127.0.9.11', disk: '/dev/ubda', data: [] };

describe('what a machine boots', () => {
  const folder = tempFolder();
  const context = {
    machine,
    network,
    disk: join(folder, 'disk'),
    scratch: join(folder, 'scratch'),
    loader: true,
  };
  before(() => writeFile(context.disk, '').then(() => truncate(context.disk, 64 * 2 ** 20)));

  const image = async (boot: object) => {
    await writeFile(join(folder, 'boot.json'), JSON.stringify(boot));
    return { ...context, image: folder };
  };

  test('an empty disk without an installer is refused with what to do', async () => {
    await assert.rejects(decideBoot(context), {
      code: 'lab-failed',
      message: /n1 has nothing to boot/,
      next: /kfs run os-stick.*kfs lab stick n1 FILE.*kfs install arm n1.*kfs --state DIR lab up --image test/,
    });
  });

  test('with firmware, an empty disk leads on to the network', async () => {
    assert.deepEqual(await decideBoot({ ...context, loader: false }), { from: 'network', args: '' });
  });

  test('the folder of the image that the book makes has nothing for an empty disk either', async () => {
    await assert.rejects(decideBoot(await image({})), { next: /kfs lab stick n1/ });
  });

  test('an empty disk boots the installer, told who and where it is', async () => {
    const args = 'inst.dev={disk} inst.image={mirror}/os.raw.zst name={name} mac={mac} keep={unknown}';
    const boot = await decideBoot(await image({ install: { kernel: 'vmlinuz', initrd: 'initrd', args } }));
    assert.equal(boot.from, 'installer');
    assert.equal(boot.initrd, join(folder, 'initrd'));
    assert.equal(
      boot.args,
      'inst.dev=/dev/ubda inst.image=http://127.0.9.2:8080/os.raw.zst name=n1 mac=52:54:00:00:00:01 keep={unknown}',
    );
  });

  test('a machine with firmware leaves a stick to its firmware, whatever is on the disk', async () => {
    const withStick = { ...context, disk: '/nowhere', stick: context.disk, loader: false };
    assert.deepEqual(await decideBoot(withStick), { from: 'stick', args: '' });
  });

  test('a stick whose file is gone by the power-on is named, with what to do', async () => {
    for (const loader of [true, false])
      await assert.rejects(decideBoot({ ...context, stick: '/gone/stick.img', loader }), {
        code: 'lab-failed',
        message: "the stick /gone/stick.img doesn't exist",
        next: /create the stick with kfs run os-stick.*kfs lab stick n1 FILE.*leave out FILE/,
      });
  });

  test('a damaged boot.json is an error of the image', async () => {
    await writeFile(join(folder, 'boot.json'), '{');
    await assert.rejects(decideBoot({ ...context, image: folder }), { code: 'image-failed' });
  });

  test('an installed disk boots by its own first loader entry, with its own initrd', async () => {
    await installed(context.disk);
    assert.equal(await espOffset(context.disk), 2 * 2 ** 20);
    const boot = await decideBoot(await image({ install: { args: '' } }));
    assert.equal(boot.from, 'disk');
    assert.equal(boot.args, 'root=LABEL=root ignition.firstboot');
    assert.equal(await readFile(boot.initrd!, 'utf8'), 'the initrd');
    const firmware = await decideBoot({ ...context, loader: false });
    assert.deepEqual(firmware, { from: 'disk', args: '' });

    await installed(context.disk, 'trial+2.conf');
    const starts = [];
    for (let start = 0; start < 4; start++) starts.push((await decideBoot(context)).args);
    assert.deepEqual(starts, [boot.args, boot.args, 'root=LABEL=root', 'root=LABEL=root'], 'it counts tries');
  });

  test('a disk that was not installed to the end says so, and a stick that was not made to the end', async () => {
    const handle = join(folder, 'half');
    await writeFile(handle, 'something');
    await truncate(handle, 2 ** 22);
    await assert.rejects(decideBoot({ ...context, disk: handle }), {
      code: 'lab-failed',
      message: /no EFI system partition/,
      next: /kfs lab wipe n1/,
    });
    await assert.rejects(decideBoot({ ...context, stick: handle }), {
      code: 'lab-failed',
      message: /half.* no EFI system partition/,
      next: /kfs run os-stick --force/,
    });
  });
});

test('a loader entry is read as written', () => {
  const text = '# c\ntitle  Debian\nsort-key\t1\nlinux /vmlinuz\ninitrd /initrd\noptions a=b c  \n';
  assert.deepEqual(parseEntry(text), { sortKey: '1', initrd: '/initrd', options: 'a=b c' });
});

/** A GPT with a small EFI system partition that holds two entries, as the image makes it. */
async function installed(disk: string, first = '0-firstboot.conf'): Promise<void> {
  const esp = `${disk}.esp`;
  const run = (program: string, args: string[], input?: string) =>
    execFileSync(findProgram(program)!, args, { input: input ?? '', stdio: ['pipe', 'ignore', 'ignore'] });
  run('sfdisk', ['-q', disk], 'label: gpt\nstart=2048, size=2048\nstart=4096, size=65536, type=U\n');
  await writeFile(esp, '');
  await truncate(esp, 32 * 2 ** 20);
  run('mkfs.vfat', [esp]);
  run('mmd', ['-i', esp, '::/loader', '::/loader/entries']);
  const put = async (path: string, text: string) => {
    await writeFile(`${disk}.part`, text);
    run('mcopy', ['-i', esp, `${disk}.part`, `::${path}`]);
  };
  await put('/initrd', 'the initrd');
  await put('/loader/entries/1-debian.conf', 'sort-key 1\ninitrd /initrd\noptions root=LABEL=root\n');
  await put(
    `/loader/entries/${first}`,
    'sort-key 0\ninitrd /initrd\noptions root=LABEL=root ignition.firstboot\n',
  );
  run('dd', [`if=${esp}`, `of=${disk}`, 'bs=1M', 'seek=2', 'conv=notrunc']);
}
