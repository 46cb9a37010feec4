/** The disks of a machine that describes itself over the network. Pure. */
import type { FoundDisk } from '../../plan/choose-disks.ts';

/** The same form as a plan demands: whatever else a machine says of itself gets no further. */
const LINE =
  /^disk (\/dev(?:\/[A-Za-z0-9_][A-Za-z0-9_.:+@#=-]{0,99}){1,3}) (\d{1,18}) (\d{1,6}) (empty|used) ([01])$/;

/** From the lines that `describe.sh` sends. */
export const parseDisks = (text: string): FoundDisk[] =>
  text.split('\n').flatMap(line => {
    const [, path, size, sector, state, turns] = LINE.exec(line) ?? [];
    if (!path) return [];
    const numbers = { size: Number(size), sector: Number(sector) };
    return [{ path, ...numbers, empty: state === 'empty', turns: turns === '1' }];
  });
