/** What the pages know of the lab that is made ready behind the book, and their one word on it: try again. */

import { Refused } from '../../runner/server/refused.ts';
import type { LabPreparation, ServerMessage } from './messages.ts';

export class LabService {
  /** What a page that comes now is told. */
  now: LabPreparation | undefined;
  /** Begins anew; set by whoever prepares. */
  retry: (() => void) | undefined;
  /** To all pages, once there is a server. */
  send: ((message: ServerMessage) => void) | undefined;

  /** null: there is nothing to tell (any more). */
  show(lab: LabPreparation | null): void {
    this.now = lab === null || lab.state === 'ready' ? undefined : lab;
    this.send?.({ type: 'lab', lab });
  }

  again(): null {
    if (this.now?.state !== 'failed' || !this.retry) {
      throw new Refused('refused', 'No preparation of a lab has failed.');
    }
    this.retry();
    return null;
  }
}
