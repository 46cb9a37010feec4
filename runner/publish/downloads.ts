/** Files at the root of the site that its pages offer. */
export interface Downloads {
  pdf?: { file: string; bytes: number };
  /** An archive that unpacks to `folder`. Unless it's `locked`, the reader has to install its packages. */
  project?: { file: string; bytes: number; folder: string; locked: boolean };
}
