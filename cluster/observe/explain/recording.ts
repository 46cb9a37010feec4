/** The file that the page Machine shows without a runner. */
import type { ExplainedMachine, Item } from './model/model.ts';

/** One item on each line, so that a new recording makes a readable diff. Debian's texts would triple the size. */
export function recordingOf({ items, ...machine }: ExplainedMachine): string {
  const small = (item: Item): Item => {
    if (item.kind !== 'file' || item.text === undefined) return item;
    const { text: _text, ...rest } = item;
    return machine.origins[item.origin ?? -1]?.by === 'package' ? { ...rest, withheld: 'recording' } : item;
  };
  const lines = items.map(item => JSON.stringify(small(item)));
  return `${JSON.stringify(machine).slice(0, -1)},"items":[\n${lines.join(',\n')}\n]}\n`;
}
