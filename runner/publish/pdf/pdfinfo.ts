/** What `pdfinfo` says about a printed book. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { findProgram } from '../../../base/host-packages.ts';

/** The sheet of each place that a link leads to, by its id, which Chromium writes as a URL has it; the first is 1. */
export async function sheetsOf(pdf: string): Promise<Record<string, number>> {
  const places = (await pdfinfo('-dests', pdf)).matchAll(/^\s*(\d+)\s+\[.*?\]\s+"(.*)"$/gm);
  return Object.fromEntries([...places].map(([, sheet, name]) => [decodeURIComponent(name!), Number(sheet)]));
}

export const countPages = async (pdf: string): Promise<number> =>
  Number(/^Pages:\s+(\d+)$/m.exec(await pdfinfo(pdf))?.[1]);

async function pdfinfo(...args: string[]): Promise<string> {
  const limits = { maxBuffer: 64 * 1024 * 1024 };
  return (await promisify(execFile)(findProgram('pdfinfo') ?? 'pdfinfo', args, limits)).stdout;
}
