/** A USB stick: an image file, or a stick of this host. It is there when it is plugged in, and may be gone later. */
import { stat } from 'node:fs/promises';
import { type ErrorCode, KfsError } from '../../base/errors.ts';

/** Throws when there is no stick for the machine in this place. */
export async function refuseNoStick(machine: string, file: string, code: ErrorCode): Promise<void> {
  const found = await stat(file).catch(() => undefined);
  if (found?.isBlockDevice() || (found?.isFile() && found.size > 0)) return;
  const what = found ? "isn't the image of a stick" : "doesn't exist";
  throw new KfsError(code, `the stick ${file} ${what}`, {
    next: `create the stick with kfs run os-stick, which writes os/stick.img in the state directory, and name that file: kfs lab stick ${machine} FILE (to remove the stick, leave out FILE)`,
  });
}
