/** The project as an archive that unpacks to a checkout, for a published site that names no repository. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';

const LOCK = 'package-lock.json';

/** Writes `archive`, with all files below `folder`. `locked`: it has the file with which `npm start` installs. */
export async function packProject(
  root: string,
  folder: string,
  archive: string,
): Promise<{ locked: boolean }> {
  try {
    const files = (await filesOf(root)).filter(file => existsSync(join(root, file)));
    const anonymous = ['--owner=0', '--group=0', '--numeric-owner'];
    const below = `--transform=s,^,${folder}/,S`;
    await execa(
      'tar',
      ['--create', '--gzip', `--file=${archive}`, ...anonymous, below, '--null', '--files-from=-'],
      {
        cwd: root,
        input: files.join('\0'),
      },
    );
    return { locked: files.includes(LOCK) };
  } catch (cause) {
    throw new KfsError('refused', `the project in ${root} can't be packed: ${(cause as Error).message}`, {
      next: 'correct that, or set `repository` in content/book.yaml, so that the site needs no archive',
      cause,
    });
  }
}

const packed = z.tuple([z.object({ files: z.array(z.object({ path: z.string() })) })]);

/** In a git checkout, only tracked files: a state directory with keys may lie beside them. */
async function filesOf(root: string): Promise<string[]> {
  if (existsSync(join(root, '.git')))
    return (await execa('git', ['ls-files', '-z'], { cwd: root })).stdout.split('\0').filter(Boolean);
  const { stdout } = await execa('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], { cwd: root });
  const paths = packed.parse(JSON.parse(stdout))[0].files.map(({ path }) => path);
  // Without git, the top level tells the project's files from what the reader has put there.
  return [...paths.filter(path => OURS.test(path)), LOCK, '.gitignore', '.npmrc'];
}

const OURS =
  /^((\.ci|\.github|base|cli|cluster|components|content|e2e|lab|pages|public|runner|software|styles)\/|(kfs|LICENSE|(README|CONTRIBUTING|CHANGELOG|SECURITY)\.md|\.gitattributes|package\.json|biome\.json|tsconfig\.json|\w+\.config\.\w+)$)/;
