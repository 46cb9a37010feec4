/** Unpacks Debian packages, with all that they depend on, into one archive: the root of a container image. */

import { APT_IN_TMP, anyRevision } from './builder/apt.ts';
import { type DebianRecipe, ROOT_FILE } from './component.ts';
import type { Work } from './work.ts';

/**
 * With an empty list of installed packages, apt fetches every dependency. No script of a package runs, so the only
 * users are those of base-passwd, if it's among the packages.
 */
const UNPACK = `
set -euf
packages=$1; shift
${APT_IN_TMP}
: > /tmp/installed
apt-get -qq update
apt-get -qq -o Dir::State::status=/tmp/installed install --download-only --no-install-recommends $packages
set +f
mkdir -p /out/root/usr/bin /out/root/usr/sbin /out/root/usr/lib /out/root/usr/lib64
cd /out/root
ln -s usr/bin usr/sbin usr/lib usr/lib64 .
for package in /tmp/apt/archives/*.deb; do
  dpkg-deb --show "$package" | tr '\\t' ' ' >> /out/packages.txt
  dpkg-deb --fsys-tarfile "$package" | tar --extract --keep-directory-symlink
done
for list in passwd group; do
  test ! -e "usr/share/base-passwd/$list.master" || cp "usr/share/base-passwd/$list.master" "etc/$list"
done
tar --create --file=/out/${ROOT_FILE} --sort=name --numeric-owner "$@" .
cd /
rm -rf /out/root
`;

export async function unpackDebianRoot(work: Work, recipe: DebianRecipe): Promise<void> {
  const { component, builder, draft, report, signal, log } = work;
  const { with: others = [], without = [] } = recipe.root ?? {};
  const tell = (done: number, text: string) => report({ phase: component.name, done, total: 100, text });
  const what = `fetching ${recipe.package} and its dependencies from Debian`;
  tell(0, what);
  const packages = [`${recipe.package}=${anyRevision(recipe.version)}`, ...others].join(' ');
  await builder.run(['sh', '-c', UNPACK, 'unpack', packages, ...without.map(path => `--exclude=./${path}`)], {
    binds: [{ from: draft, to: '/out' }],
    signal,
    onLine: log,
    what,
  });
  tell(100, `${recipe.package} ${recipe.version}`);
}
