/** Brings a bundle to the cluster. One that didn't arrive whole is sent again the next time. */
import { shellWord } from '../../../base/shell-word.ts';
import { type Bundle, SHARED } from './bundles.ts';
import { LIMIT_MS, type Remote } from './remote.ts';

const markOf = ({ name }: Bundle, shared: string): string => `${shared}/.sent-${name}`;

export async function hasArrived(machine: Remote, bundle: Bundle, shared = SHARED): Promise<boolean> {
  return (await machine.run(`sudo cat ${markOf(bundle, shared)} 2>/dev/null || true`)).trim() === bundle.id;
}

export async function deliver(machine: Remote, bundle: Bundle, shared = SHARED): Promise<void> {
  const { into, id, files, list, linked, outdated = [] } = bundle;
  const place = `${shared}/${into}`;
  const store = into.includes('.tar')
    ? `sudo tee ${place} >/dev/null`
    : `sudo mkdir --parents ${place} && sudo tar --extract --directory=${place}`;
  // Flushed, because the list and the mark must not outlast the files when this machine fails.
  const storeAndFlush = `${store} && sudo sync --file-system ${shared}`;
  await machine.run(`sudo rm --force ${markOf(bundle, shared)}`);
  if (files.length > 0) await machine.send(files, storeAndFlush, LIMIT_MS.bundle, linked);
  // Only now: the other end can't tell that tar has failed here.
  if (list) await machine.send(list, storeAndFlush, LIMIT_MS.bundle, linked);
  await machine.run(`echo ${id} | sudo tee ${markOf(bundle, shared)} >/dev/null`);
  const old = outdated.map(file => shellWord(`${place}/${file}`));
  if (old.length > 0) await machine.run(`sudo rm --force ${old.join(' ')}`);
}
