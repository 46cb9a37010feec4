/** `kfs explain` in a terminal. Every name from the machine passes through `printable`. */
import {
  commandsFor,
  type Fact,
  factsOf,
  linesOf,
  printable,
  summaryOf,
} from '../../cluster/observe/explain/model/details.ts';
import {
  type ExplainedMachine,
  type FileItem,
  findingsOf,
  type Item,
  isAccountedFor,
  standingOf,
  VERDICTS,
  WITHHELD,
} from '../../cluster/observe/explain/model/model.ts';
import { paint } from '../context.ts';
import { table } from './table.ts';

/** Unchanged lines that are shown around a difference. */
const CONTEXT = 2;

function standingText(item: Item): string {
  const standing = standingOf(item);
  if (standing === 'not compared') return paint('dim', `– ${standing}`);
  return isAccountedFor(item) ? paint('green', `✔ ${standing}`) : paint('red', `✘ ${standing}`);
}

export function findingsText(machine: ExplainedMachine): string {
  const findings = findingsOf(machine);
  const { headline, counts } = summaryOf(machine);
  if (findings.length === 0) return `${paint('green', `✔ ${headline}`)}\n${counts}\n`;
  const rows = findings.map(item => [
    standingText(item),
    item.kind,
    printable(item.name),
    paint('dim', hint(item, machine)),
  ]);
  const next = `For the details of one, run: kfs explain ${machine.machine} NAME`;
  return `${table(rows)}\n${paint('red', headline)}\n${counts}\n${next}\n`;
}

function hint(item: Item, { origins }: ExplainedMachine): string {
  const origin = origins[item.origin ?? -1];
  if (item.kind === 'port') return printable(item.holders.at(-1) ?? 'the kernel');
  if (item.kind === 'unit') return printable(item.state);
  if (origin) return printable(origin.by === 'image' ? 'from the image' : `from ${origin.name}`);
  return (item.kind === 'file' && item.modified?.slice(0, 10)) || '';
}

export function directoryText(prefix: string, files: Item[], machine: ExplainedMachine): string {
  const purpose = machine.directories[prefix.slice(0, -1)];
  const rows = files.map(item => [
    standingText(item),
    printable(item.name.slice(prefix.length)),
    paint('dim', hint(item, machine)),
  ]);
  return `${paint('bold', printable(prefix))}\n${purpose ? `${purpose}\n` : ''}\n${table(rows)}`;
}

export function itemText(item: Item, machine: ExplainedMachine): string {
  const facts = factsOf(item, machine);
  const page = machine.origins[item.origin ?? -1]?.href;
  if (page) facts.splice(1, 0, { label: 'Page', values: [{ text: `/${page}` }] });
  const parts = [
    `${paint('bold', printable(item.name))}\n${item.purpose ? `${printable(item.purpose)}\n` : ''}`,
    `${standingText(item)}  ${VERDICTS[item.verdict][1]}\n`,
    factsText(facts),
    item.kind === 'file' ? contentsText(item) : '',
    factsText(commandsFor(item, machine)),
  ];
  return parts.filter(Boolean).join('\n');
}

const factsText = (facts: Fact[]): string =>
  table(
    facts.flatMap(({ label, values }) =>
      values.map(({ text }, at) => [paint('dim', at === 0 ? label : ''), text]),
    ),
  );

function contentsText(file: FileItem): string {
  const fields = Object.entries(file.certificate ?? {});
  if (fields.length > 0) return table(fields.map(([label, text]) => [paint('dim', label), printable(text)]));
  if (file.text === undefined) return file.withheld ? `${WITHHELD[file.withheld]}\n` : '';
  const lines = linesOf(file);
  if (!file.edits) return lines.map(({ text }) => `${paint('dim', '│')} ${text}\n`).join('');
  const isNear = (at: number) =>
    lines.slice(Math.max(0, at - CONTEXT), at + CONTEXT + 1).some(({ change }) => change);
  const shown = lines.flatMap(({ text, change }, at) => {
    if (change) return change === 'removed' ? paint('red', `- ${text}`) : paint('green', `+ (${text})`);
    return isNear(at) ? `  ${text}` : at === 0 || isNear(at - 1) ? paint('dim', '  …') : [];
  });
  return `${shown.join('\n')}\n`;
}

/** An item that stands by itself: with its origin in place of the index, and with the page's facts. */
export const itemJson = (item: Item, machine: ExplainedMachine) => ({
  ...item,
  standing: standingOf(item),
  reason: VERDICTS[item.verdict][1],
  origin: machine.origins[item.origin ?? -1],
  usedBy: machine.items.filter(({ uses }) => uses?.includes(item.name)).map(({ name }) => name),
});
