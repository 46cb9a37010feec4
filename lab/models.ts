/** Emulated computers of the kinds that readers have. The serial number of its system disk tells a machine's model. */

export interface Model {
  firmware: 'bios' | 'secure-boot';
  /** QEMU's devices. */
  card: string;
  controller: 'nvme' | 'megasas' | 'virtio-scsi-pci';
  serialOf(machine: string, index: number): string;
  hasSerialPort?: true;
  hasWatchdog?: true;
  /** A first card, without a cable. */
  hasSpareCard?: true;
  /** Its only disk comes with the partitions of Windows. */
  hadWindows?: true;
  /** The stick is one more disk of the controller. */
  lacksUsb?: true;
}

export const MODELS: Record<string, Model> = {
  'office-pc': {
    firmware: 'secure-boot',
    card: 'e1000e',
    controller: 'nvme',
    serialOf: (machine, index) => `OFFICE${index}-${machine.slice(0, 12)}`,
    hasWatchdog: true,
    hadWindows: true,
  },
  'old-server': {
    firmware: 'bios',
    card: 'igb',
    controller: 'megasas',
    serialOf: (machine, index) => `SERVER${index}-${machine.slice(0, 12)}`,
    hasSerialPort: true,
    hasSpareCard: true,
  },
  'proxmox-guest': {
    firmware: 'bios',
    card: 'virtio-net-pci',
    controller: 'virtio-scsi-pci',
    serialOf: (_machine, index) => `drive-scsi${index}`,
    hasSerialPort: true,
    lacksUsb: true,
  },
};

export const modelDisk = (model: Model, machine: string, index: number): string =>
  `/dev/disk/by-serial/${model.serialOf(machine, index)}`;

export const modelOf = ({ name, disk }: { name: string; disk: string }): Model | undefined =>
  Object.values(MODELS).find(model => modelDisk(model, name, 0) === disk);

/** For sfdisk. */
export const WINDOWS_PARTITIONS = `label: gpt
size=100MiB, type=C12A7328-F81F-11D2-BA4B-00A0C93EC93B, name="EFI system partition"
size=16MiB, type=E3C9E316-0B5C-4DB8-817D-F92DF00215AE, name="Microsoft reserved partition"
type=EBD0A0A2-B9E5-4433-87C0-68B6B72699C7, name="Basic data partition"`;
