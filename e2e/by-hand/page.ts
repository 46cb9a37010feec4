/** The commands of the page *Running the steps by hand*, by their titles. A reader by hand has nothing else. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';

const PAGE = 'content/docs/before/by-hand.mdx';

/** With the machine's name in place of the page's example. */
export function commands(title: string, machine = 'n1'): string {
  const blocks = readFileSync(join(CHECKOUT, PAGE), 'utf8').matchAll(
    /^```sh title="(.+)"\n([\s\S]*?)^```$/gm,
  );
  const text = [...blocks].find(block => block[1] === title)?.[2];
  if (text === undefined) throw new Error(`${PAGE} has no commands with the title "${title}"`);
  return text.replaceAll(/\bn1\b/g, machine);
}
