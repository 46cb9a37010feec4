/** The options of `kfs start`. */

/** Tried first, so that the address stays the same from day to day; any free one if it is taken. */
export const USUAL_PORT = 4150;

export interface StartOptions {
  port?: number;
  open: boolean;
  /** False: no lab is prepared. */
  lab: boolean;
}
