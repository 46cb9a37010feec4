/** What `pdfinfo` says about a printed book. */

import { execa } from 'execa';
import { findProgram } from '../../../base/host-packages.ts';

/** The sheet of each place that a link leads to, by its id, which Chromium writes as a URL has it; the first is 1. */
export async function sheetsOf(pdf: string): Promise<Record<string, number>> {
  const places = (await pdfinfo('-dests', pdf)).matchAll(/^\s*(\d+)\s+\[.*?\]\s+"(.*)"$/gm);
  return Object.fromEntries([...places].map(([, sheet, name]) => [decodeURIComponent(name!), Number(sheet)]));
}

export const countPages = async (pdf: string): Promise<number> =>
  Number(/^Pages:\s+(\d+)$/m.exec(await pdfinfo(pdf))?.[1]);

async function pdfinfo(...args: string[]): Promise<string> {
  return (await execa(findProgram('pdfinfo') ?? 'pdfinfo', args)).stdout;
}
