/** What the failure of a test means, how urgent that is, and the first command. */
import type { BookLink } from './model.ts';

export interface AlertKind {
  means: string;
  /** Whether the reader may leave it until the morning. */
  canWait: boolean;
  command: string;
  page: BookLink;
}

const kind =
  (canWait: boolean) =>
  (means: string, command: string, page: BookLink): AlertKind => ({ means, canWait, command, page });
export const [urgent, patient] = [kind(false), kind(true)];

export const log = (...units: string[]) => `sudo journalctl -e ${units.map(unit => `-u ${unit}`).join(' ')}`;

export const link = (title: string, page: string, anchor = 'what-can-go-wrong'): BookLink => ({
  title,
  path: `${page}/#${anchor}`,
});
