/**
 * Reads what follows the language word of a fence: `step="id" on="first" reboots`. Pure; it knows no attribute by
 * name. Columns count within the given text, from 0.
 */

export interface MetaAttribute {
  name: string;
  /** `true` for a bare word. */
  value: string | true;
  at: number;
}

export interface Meta {
  attributes: MetaAttribute[];
  /** What cannot be read, with its position. */
  problems: { what: string; at: number }[];
}

/** An attribute, or else any other word. */
const WORD = /([A-Za-z][\w-]*)(?:=(?:"([^"]*)"|'([^']*)'|([^\s"']+)))?(?=\s|$)|\S+/g;

export function parseMeta(text: string): Meta {
  const meta: Meta = { attributes: [], problems: [] };
  for (const { 0: word, 1: name, 2: double, 3: single, 4: bare, index: at } of text.matchAll(WORD))
    if (name) meta.attributes.push({ name, value: double ?? single ?? bare ?? true, at });
    else meta.problems.push({ what: `\`${word}\` isn't a valid attribute`, at });
  return meta;
}
