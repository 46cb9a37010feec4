import type { BookLab } from '../book/book-lab.ts';

export interface InUse {
  /** `etcd.service 2379`, or the file that a program was given when it started. */
  what: string;
  /** Days until the certificate ends, by this computer's clock. */
  daysLeft: number;
}

/** Services with a certificate of `kfs pki`, by the port at which they show it. */
const SERVICES = {
  'etcd.service': [2379, 2380],
  'kube-apiserver.service': [6443],
  'registry.service': [5000],
};

/** Programs get copies from systemd when they start: what is in the copy is what they use. */
const SCRIPT = `
show() { printf '%s\\t%s\\n' "$1" "$(openssl x509 -noout -enddate | cut --delimiter== --fields=2)"; }
shown() {
  openssl s_client -connect "$2" < /dev/null 2> /dev/null | show "$1"
}
${Object.entries(SERVICES)
  .flatMap(([unit, ports]) => ports.map(port => `shown '${unit} ${port}' "$address:${port}"`))
  .join('\n')}
shown metrics-server "$metrics:443"
find /run/credentials -name '*.crt' ! -name '*ca.crt' ! -name anchor.crt | while read -r file; do
  show "$file" < "$file"
done`;

export async function certificatesInUse(lab: BookLab): Promise<InUse[]> {
  const [machine] = lab.plan.machines;
  const metrics = await lab.kubectl(
    ...['get', 'service', 'metrics-server', '--namespace=kube-system', '--output=jsonpath={.spec.clusterIP}'],
  );
  const places = `address=${machine!.address}\nmetrics=${metrics}\n`;
  return parseDates(await lab.root(places + SCRIPT), new Date());
}

/** Lines of a name, a tab and a date as openssl writes it; a server that showed nothing has no date. */
export const parseDates = (text: string, now: Date): InUse[] =>
  text
    .trimEnd()
    .split('\n')
    .map(line => line.split('\t'))
    .map(([what = '', date = '']) => ({
      what,
      daysLeft: Math.floor((Date.parse(date) - now.getTime()) / (24 * 60 * 60 * 1000)),
    }));
