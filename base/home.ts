/** `~/` at the beginning of a path, as a shell reads it. */
import { homedir } from 'node:os';

export const fromHome = (path: string): string => path.replace(/^~(?=\/|$)/, () => homedir());
