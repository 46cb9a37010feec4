/** What the builder is made of. A change here makes another builder: the digest of this list names its folder. */

export const RELEASE = 'trixie';
export const BACKPORTS = `${RELEASE}-backports`;

/** Source packages whose newer version in backports is wanted. Once backports is closed, the release's own will do. */
export const FROM_BACKPORTS = ['qemu', 'seabios', 'ipxe', 'edk2'];

/** Debian packages by what they are for. */
export const PACKAGES = {
  base: ['ca-certificates', 'git', 'patch', 'python3', 'rsync', 'xz-utils', 'zstd', 'cpio'],
  // This Go only fetches the pinned one.
  go: ['golang-go', 'gcc', 'libc6-dev', 'pkg-config', 'libblkid-dev'],
  kernel: ['make', 'flex', 'bison', 'bc', 'libelf-dev', 'kmod'],
  emulator: ['qemu-system-x86', 'qemu-utils', 'ipxe-qemu', 'ovmf', 'seabios'],
  image: [
    'mmdebstrap',
    'debian-archive-keyring',
    'mtools',
    'dosfstools',
    'e2fsprogs',
    'libarchive13t64', // lets mke2fs -d read a tar
    'fdisk',
    'gdisk',
    'grub-pc-bin',
    'grub-common',
    'systemd-boot-efi',
  ],
};

export const ALL_PACKAGES = Object.values(PACKAGES).flat();

/** The seed has these, besides Debian's essential packages: what makes the builder, and what the host may borrow. */
export const SEED_PACKAGES = [
  ...['mmdebstrap', 'apt', 'debian-archive-keyring', 'mount', 'mawk'],
  ...['curl', 'jq', 'openssl'],
  ...['iproute2', 'dnsmasq-base', 'nftables', 'slirp4netns', 'netcat-openbsd', 'mtools'],
];
