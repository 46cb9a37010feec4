/** The disks of a machine that describes itself over the network. Pure. */
import { formatSize } from '../../../base/words.ts';
import { chooseDisks, type FoundDisk } from '../../plan/choose-disks.ts';

/** The same form as a plan demands: whatever else a machine says of itself gets no further. */
const LINE =
  /^disk (\/dev(?:\/[A-Za-z0-9_][A-Za-z0-9_.:+@#=-]{0,99}){1,3}) (\d{1,18}) (\d{1,6}) (empty|used) ([01])( usb)?( failing)?$/;

/** From the lines that `describe.sh` sends. */
export const parseDisks = (text: string): FoundDisk[] =>
  text.split('\n').flatMap(line => {
    const [, path, size, sector, state, turns, usb, failing] = LINE.exec(line) ?? [];
    if (!path) return [];
    const numbers = { size: Number(size), sector: Number(sector) };
    const flags = { ...(usb && { removable: true }), ...(failing && { smart: 'failing' as const }) };
    return [{ path, ...numbers, empty: state === 'empty', turns: turns === '1', ...flags }];
  });

/** Nobody confirms anything in zero touch, so all disks must be empty. A text says why the machine can't join. */
export function chooseUnattended(disks: FoundDisk[]): ReturnType<typeof chooseDisks> {
  if (disks.every(({ empty }) => empty)) return chooseDisks(disks);
  const listed = disks.map(
    ({ path, size, empty }) => `${path}, ${formatSize(size)}, ${empty ? 'empty' : 'in use'}`,
  );
  return `it has a disk that isn't empty, so it may be somebody's PC (${listed.join('; ')})`;
}
