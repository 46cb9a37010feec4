/** Gives a machine the address of the plan by its config, where the router knows nothing of it. */

export interface OwnAddress {
  /** With the length of the network's prefix: `10.77.0.12/24`. */
  address: string;
  router: string;
  dns: string[];
}

const DROP_IN = '/etc/systemd/network/90-dhcp.network.d/10-address.conf';

/** The address stays unused if another computer has it already. */
const text = ({ address, router, dns }: OwnAddress): string => `[Network]
DHCP=no
Gateway=${router}
${dns.map(server => `DNS=${server}\n`).join('')}
[Address]
Address=${address}
DuplicateAddressDetection=ipv4
`;

interface Config {
  storage?: { files?: object[] };
}

/** `config` is Ignition's JSON. */
export function withOwnAddress(config: string, own: OwnAddress): string {
  const parsed = JSON.parse(config) as Config;
  const source = `data:;base64,${Buffer.from(text(own)).toString('base64')}`;
  const file = { path: DROP_IN, mode: 0o644, contents: { source } };
  const { storage } = parsed;
  return JSON.stringify({ ...parsed, storage: { ...storage, files: [...(storage?.files ?? []), file] } });
}
