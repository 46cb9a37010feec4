/** Builds a program from the source of a Debian package, with the options that its component asks for. */

import { APT_IN_TMP, anyRevision } from './builder/apt.ts';
import type { DebianRecipe } from './component.ts';
import type { Work } from './work.ts';

/**
 * apt checks the archive's signature, and with it the digests of the source. Headers that the builder lacks are unpacked
 * aside: a builder with other packages would be another builder, with everything to be built anew. They link to the
 * libraries that are there.
 */
const BUILD = `
set -eu
version=$2 package=$1 headers=$3 options=$4; shift 4
${APT_IN_TMP}
sed 'p;s/^deb /deb-src /' /etc/apt/sources.list > /tmp/apt/sources.list
echo 'Dir::Etc::SourceList "/tmp/apt/sources.list";' >> /tmp/apt/apt.conf
apt-get -qq update
mkdir /tmp/source /tmp/headers
cd /tmp/headers
libraries=usr/lib/$(gcc -print-multiarch)
for header in $headers; do
  apt-get -qq download "$header"
  dpkg-deb --extract ./"$header"_*.deb .
done
for link in "$libraries"/*.so; do
  if [ -L "$link" ]; then ln -sf "/$libraries/$(readlink "$link")" "$link"; fi
done
cd /tmp/source
for offered in $(apt-cache showsrc --only-source "$package" | sed -n 's/^Version: //p' | sort -rV); do
  case $offered in $version) version=$offered; break ;; esac
done
if ! apt-get -qq source --download-only "$package=$version"; then
  echo "the archive has these; debian.version in component.yaml says which one is taken:" >&2
  apt-cache madison "$package" >&2
  exit 1
fi
echo "$package $version" > /out/packages.txt
tar --extract --strip-components=1 --file "$(echo ./*.orig.tar.*)"
tar --extract --file "$(echo ./*.debian.tar.*)"
if [ -e debian/patches/series ]; then
  grep -v '^#' debian/patches/series | while read -r patch; do patch -p1 -i "debian/patches/$patch"; done
fi
export CPPFLAGS="-I/tmp/headers/usr/include -I/tmp/headers/usr/include/$(gcc -print-multiarch)"
export LDFLAGS="-L/tmp/headers/$libraries"
./configure $options
make --jobs="$(nproc)"
while [ $# -gt 0 ]; do
  install -m 0755 ".$2" "/out/$1"; shift 2
done
`;

export async function buildDebianSource(work: Work, recipe: DebianRecipe): Promise<void> {
  const { component, builder, draft, report, signal, log } = work;
  const tell = (done: number, text: string) => report({ phase: component.name, done, total: 100, text });
  const { headers = [], options = [] } = recipe.source ?? {};
  tell(0, `building ${recipe.package} ${recipe.version}`);
  const words = [recipe.package, anyRevision(recipe.version), headers.join(' '), options.join(' ')];
  await builder.run(['sh', '-c', BUILD, 'build', ...words, ...Object.entries(recipe.files).flat()], {
    binds: [{ from: draft, to: '/out' }],
    signal,
    onLine: log,
    what: `building ${recipe.package} ${recipe.version} from Debian's source`,
  });
  tell(100, `${recipe.package} ${recipe.version}`);
}
