/** `kfs explain` on the lab's machines: nothing is unexplained, and what is planted is found, without its secret. */
import { randomBytes } from 'node:crypto';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BookLab } from './book-lab.ts';

const PORT = 18093;
const UNIT = 'planted.service';
/** Nothing runs it by itself, and systemd isn't told of the edit. */
const EDITED = '/etc/systemd/system/registry-fill.service';

async function findingsOn(lab: BookLab, ...words: string[]): Promise<string[]> {
  const { stdout, stderr, exitCode } = await lab.json('explain', ...words);
  const { items } = JSON.parse(stdout || '{}') as { items?: { name: string; standing: string }[] };
  if (!items || exitCode !== Math.min(items.length, 1))
    throw new Error(`kfs explain ended with ${exitCode}: ${stdout}${stderr}`);
  return items.map(({ name, standing }) => `${name} is ${standing}`);
}

/** Resolves with what the book can't account for, on any machine. */
export async function unexplained(lab: BookLab): Promise<string[]> {
  const wrong: string[] = [];
  for (const { name } of lab.plan.machines)
    wrong.push(...(await findingsOn(lab, name)).map(finding => `${name}: ${finding}`));
  return wrong;
}

/** Resolves with what went wrong. */
export async function plantedIsFound(lab: BookLab): Promise<string[]> {
  const machine = lab.plan.machines[0]!.name;
  const password = randomBytes(12).toString('hex');
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'kfs-explained-'));
  const before = await findingsOn(lab, machine);
  try {
    await lab.root(plant(password), machine);
    const recording = join(scratch.path, 'machine.json');
    const found = await findingsOn(lab, machine, '--record', recording);
    const expected = [
      '/etc/kfs/planted.conf is unexplained',
      '/opt/planted.crt is unexplained',
      `/etc/systemd/system/${UNIT} is unexplained`,
      `${EDITED} is changed`,
      `:${PORT}/tcp is unexplained`,
      `${UNIT} is unexplained`,
      'planted-transient.service is unexplained',
    ];
    const recorded = readFileSync(recording, 'utf8');
    return [
      ...expected.filter(one => !found.includes(one)).map(one => `it doesn't say that ${one}`),
      ...found.filter(one => ![...expected, ...before].includes(one)).map(one => `it also says that ${one}`),
      ...(recorded.includes(password) ? ['the planted password is in the recording'] : []),
      ...(recorded.includes('PRIVATE KEY-----') ? ['a private key is in the recording'] : []),
    ];
  } finally {
    await lab.root(UNDO, machine);
  }
}

const plant = (password: string): string => `set -e
cp --archive ${EDITED} /run/planted.original
sed --in-place '/^\\[Service\\]/a Environment=PASSWORD=${password}' ${EDITED}
echo 'password=${password}' > /etc/kfs/planted.conf
ln --symbolic /etc/ssh/ssh_host_ed25519_key /opt/planted.crt
cat > /etc/systemd/system/${UNIT} <<'EOF'
[Unit]
Description=${password}
[Service]
ExecStart=python3 -c "import socket, time; s = socket.create_server(('127.0.0.1', ${PORT})); time.sleep(3600)" ${password}
EOF
systemctl start ${UNIT}
systemd-run --quiet --collect --unit=planted-transient sh -c 'sleep 3600; : ${password}'
timeout 60 sh -c 'until ss --listening --tcp --numeric | grep --quiet :${PORT}; do sleep 1; done'
`;

const UNDO = `
systemctl stop ${UNIT} planted-transient.service
rm --force /etc/kfs/planted.conf /opt/planted.crt /etc/systemd/system/${UNIT}
test ! -e /run/planted.original || { cp --archive /run/planted.original ${EDITED} && rm /run/planted.original; }
`;
