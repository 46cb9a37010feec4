/**
 * What a machine's firmware starts first: programs that Debian has made and, for UEFI, signed. shim is signed by
 * Microsoft, which firmware trusts, and starts a second program that Debian has signed, so Secure Boot can stay on:
 * systemd-boot on a disk or a stick, GRUB over the network. A machine without UEFI gets GRUB from its disk, which
 * bios.sh puts there, and iPXE over the network.
 */
import { mkdir } from 'node:fs/promises';
import { APT_IN_TMP } from '../builder/apt.ts';
import { ensureBuilder } from '../builder/builder.ts';
import { cached, cacheFolder, digestOf, type Report } from '../builder/cache.ts';
import { debianMirror, explainSecurityArchive, imageSources } from '../builder/mirror.ts';
import { RELEASE } from '../builder/packages.ts';

//#region from
/** shim looks for the second program under the name `grubx64.efi`, on a disk too. */
export const LOADERS = {
  'shimx64.efi': { package: 'shim-signed', file: '/usr/lib/shim/shimx64.efi.signed' },
  // If an earlier Linux has left a request to enroll a key, shim stops unless it finds this program, MokManager.
  'mmx64.efi': { package: 'shim-helpers-amd64-signed', file: '/usr/lib/shim/mmx64.efi.signed' },
  'grubx64.efi': {
    package: 'grub-efi-amd64-signed',
    file: '/usr/lib/grub/x86_64-efi-signed/grubnetx64.efi.signed',
  },
  'undionly.kpxe': { package: 'ipxe', file: '/usr/lib/ipxe/undionly.kpxe' },
  'systemd-bootx64.efi': {
    package: 'systemd-boot-efi-amd64-signed',
    file: '/usr/lib/systemd/boot/efi/systemd-bootx64.efi.signed',
  },
} as const;
//#endregion

/** Those that are handed out over the network. */
export const NETWORK_LOADERS = ['shimx64.efi', 'mmx64.efi', 'grubx64.efi', 'undionly.kpxe'] as const;

/** apt checks the archive's signature; the packages are unpacked, and no script of theirs runs. */
const FETCH = `
set -eu
${APT_IN_TMP}
echo "$SOURCES" > /tmp/apt/sources.list
echo 'Dir::Etc::SourceList "/tmp/apt/sources.list";' >> "$APT_CONFIG"
apt-get -qq update --error-on=any
mkdir /tmp/packages
cd /tmp/packages
while [ $# -gt 0 ]; do
  apt-get -qq download "$2"
  dpkg-deb --show "$2"_*.deb | tr '\\t' ' ' >> /out/packages.txt
  dpkg-deb --extract "$2"_*.deb root
  install -m 0644 "root$3" "/out/$1"; shift 3
done
`;

/** Returns the folder with the programs; fetches them first if they aren't in the cache (about a minute), or if `fresh`. */
export function ensureLoaders(
  report: Report = () => {},
  signal?: AbortSignal,
  fresh?: boolean,
): Promise<string> {
  const words = Object.entries(LOADERS).flatMap(([name, from]) => [name, from.package, from.file]);
  return cached({
    path: cacheFolder('boot-loaders', digestOf(RELEASE, FETCH, ...words)),
    what: "Debian's boot loaders",
    fresh,
    space: 2 ** 28,
    report,
    signal,
    make: async draft => {
      const builder = await ensureBuilder(report, signal);
      const tell = (done: number) =>
        report({ phase: 'loaders', done, total: 1, text: "fetching Debian's boot loaders" });
      tell(0);
      const binds = [{ from: draft, to: '/out' }];
      await mkdir(draft, { recursive: true });
      const mirror = await debianMirror();
      const env = { SOURCES: imageSources(mirror) };
      const options = { binds, env, signal, what: "fetching Debian's boot loaders" };
      await builder
        .run(['sh', '-c', FETCH, 'fetch', ...words], options)
        .catch(explainSecurityArchive(mirror));
      tell(1);
    },
  });
}
