/** The steps that migrate a cluster are in the appendix *Clusters of earlier editions*, each with `undoes`. */

/** The step before which `kfs upgrade` runs each of them. Those with the same one run in the appendix's order. */
export const MIGRATES_BEFORE: Record<string, string> = {
  'storage-older-volumes': 'scale-nodes',
  'scale-defaults-control': 'scale-spread',
  'scale-defaults-machines': 'scale-spread',
  'scale-defaults-cluster': 'scale-spread',
};
