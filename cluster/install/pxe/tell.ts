/** Says how far a machine has come on its way from the firmware to the installer, in the machine's name. */

export interface Told {
  nameOf(mac: string): string | undefined;
  tell(line: string): void;
}

/** A machine without an answer asks again and again: it is told of once in this time. */
const REPEAT_MS = 60_000;

/** Firmware begins a transfer to learn how long the file is, and ends it. */
const ASKED_SIZE = /error 8 User aborted the transfer/;

const FILES: Record<string, string> = {
  'start.ipxe': 'has found us, and loads the installer',
  'grub.cfg': 'has found us, and loads the installer',
  initrd: 'is loading the initial RAM disk',
};

export function tellerOf({ nameOf, tell }: Told): {
  dnsmasq(line: string): void;
  file(mac: string, file: string, given: boolean): void;
} {
  const last = new Map<string, number>();
  const once = (text: string) => {
    if (Date.now() - (last.get(text) ?? 0) < REPEAT_MS) return;
    last.set(text, Date.now());
    tell(text);
  };
  const who = (mac: string) => nameOf(mac) ?? `a machine that isn't in the plan (${mac})`;
  const silent = (mac: string) => {
    const name = nameOf(mac);
    const arm = name ? ` (to install it: kfs install arm ${name})` : '';
    once(
      `${who(mac)} asked how to start from the network, and got no answer, so it starts from its disk${arm}`,
    );
  };
  return {
    /** `dnsmasq-dhcp[7]: PXE(br0) 52:54:00:77:00:11 proxy`; everything else that isn't a fault is no news. */
    dnsmasq: line => {
      const [, mac = '', how] = / PXE\(\S+\) (?:[\d.]+ )?([0-9a-f:]{17}) (\S+)/.exec(line) ?? [];
      if (how === 'proxy-ignored') silent(mac);
      else if (how) once(`${who(mac)} asked how to start from the network, and was told`);
      else if (/error|fail|cannot/i.test(line) && !ASKED_SIZE.test(line)) tell(line);
    },
    file: (mac, file, given) => {
      if (!given) silent(mac);
      else if (FILES[file]) once(`${who(mac)} ${FILES[file]}`);
    },
  };
}
