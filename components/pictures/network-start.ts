import { sequence } from './sequence.ts';

/** From the power button to the installed disk. */
export const networkStart = sequence({
  title: 'A machine with an empty disk boots over PXE',
  parts: ['router', 'new machine', 'workstation'],
  steps: [
    {
      from: 'router',
      to: 'new machine',
      label: 'address',
      text: "The firmware sends a DHCP request to the whole network. Your router answers with the machine's address.",
    },
    {
      from: 'workstation',
      to: 'new machine',
      label: 'file name',
      text: 'If the machine is armed, dnsmasq answers the same request, with the name of a boot loader.',
    },
    {
      from: 'workstation',
      to: 'new machine',
      label: 'boot loader',
      text: 'The firmware fetches that file from dnsmasq, by TFTP, and starts it.',
    },
    {
      from: 'workstation',
      to: 'new machine',
      label: 'kernel',
      text: 'The boot loader fetches the kernel and the initial RAM disk over HTTP. They contain the installer.',
    },
    {
      from: 'workstation',
      to: 'new machine',
      label: 'config',
      text: "The installer gets the machine's config over TLS, once. The machine is no longer armed.",
    },
    {
      from: 'workstation',
      to: 'new machine',
      label: 'image',
      text: 'The image comes from the mirror. The installer writes it to the disk, and verifies its digest.',
    },
    {
      at: 'new machine',
      label: 'reboot',
      text: 'The machine boots from its disk, and is reachable over ssh.',
    },
  ],
});
