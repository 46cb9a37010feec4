/** The supervisor's line about the end of a job. */
import type { Ending, Process } from './machine.ts';

const FLAGS = ['asked', 'full', 'killed'];

/** Parses `end exited|timeout|stopped STATUS MS BYTES SHA256 . [NOTE …]` or `end interrupted BYTES [NOTE …]`. */
export function parseEnding(word: string): Ending {
  const [, how, ...rest] = word.split(' ');
  if (how === 'interrupted') return { how, bytes: Number(rest[0]), ...parseNotes(rest.slice(1)) };
  const [status, durationMs, bytes] = rest.slice(0, 3).map(Number);
  const sha256 = rest[3];
  if ((how === 'exited' || how === 'timeout' || how === 'stopped') && bytes !== undefined && sha256)
    return {
      how,
      status: status ?? 0,
      durationMs: durationMs ?? 0,
      bytes,
      sha256,
      ...parseNotes(rest.slice(5)),
    };
  throw new Error(`not the end of a job: ${word}`);
}

/** A note is a flag, or `NAME:PID`. */
function parseNotes(notes: string[]) {
  const left = notes.filter(note => note && !FLAGS.includes(note)).map(parseProcess);
  const flags = FLAGS.filter(flag => notes.includes(flag)).map(flag => [flag, true] as const);
  return { ...Object.fromEntries(flags), ...(left.length > 0 && { left }) };
}

function parseProcess(text: string): Process {
  const [name = '', pid] = text.split(':');
  return { name, pid: Number(pid) };
}
