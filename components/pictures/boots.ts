import type { Tracks } from './tracks.ts';

/** How a machine starts: to be installed, for the first time, and from then on. */
export const boots: Tracks = {
  title: 'The three ways a machine boots',
  tracks: [
    {
      name: 'Installation',
      stations: [
        { part: 'firmware', text: 'boots from the USB stick' },
        { part: 'boot loader', text: 'starts the kernel with the installer as its target' },
        {
          part: 'initial RAM disk',
          text: 'runs the installer, which writes the image and the config to the disk',
        },
        { part: 'off', text: 'You remove the stick and switch the machine on.' },
      ],
    },
    {
      name: 'First boot',
      stations: [
        { part: 'firmware', text: 'boots from the disk' },
        { part: 'boot loader', text: 'starts the kernel with `ignition.firstboot`' },
        { part: 'initial RAM disk', text: 'runs Ignition, which applies the config or stops the machine' },
        { part: 'systemd', text: 'starts the services, then deletes this boot entry and the config' },
      ],
    },
    {
      name: 'Every other boot',
      stations: [
        { part: 'firmware', text: 'boots from the disk' },
        { part: 'boot loader', text: 'starts the kernel without that parameter' },
        { part: 'initial RAM disk', text: 'mounts the root file system' },
        { part: 'systemd', text: 'mounts the other partitions and starts the services' },
      ],
    },
  ],
};
