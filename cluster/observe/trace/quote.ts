/** A line of evidence as it's shown. */
import type { Line } from './evidence.ts';
import type { Quote } from './model.ts';

const SOURCES: Record<Line['source'], string> = {
  kubectl: 'the output of kubectl',
  audit: 'the audit log',
  watch: 'a watch of the API',
  etcd: 'etcdctl get',
  containerd: 'the journal',
  systemd: 'the journal',
  route: 'ip monitor',
  nft: 'nft monitor',
  unit: 'systemctl is-active',
  dns: 'a DNS query',
  curl: 'curl',
  blind: 'ssh',
};

/** Nothing that can move a cursor or reverse the direction of writing. */
export const printable = (text: string): string =>
  text.replaceAll('\r\n', '\n').replace(/(?!\n)[\p{Cc}\p{Cf}]/gu, ' ');

export function quote({ source, machine, text }: Line, patterns: RegExp[]): Quote {
  const line = printable(text).trim();
  const found = patterns.flatMap(pattern => {
    const match = pattern.exec(line);
    return match ? [[match.index, match.index + match[0].length] as [number, number]] : [];
  });
  const marks: Quote['marks'] = [];
  for (const mark of found.sort(([a], [b]) => a - b))
    if (mark[0] >= (marks.at(-1)?.[1] ?? 0)) marks.push(mark);
  return { source: SOURCES[source], ...(machine && { machine }), line, marks };
}

/** Finds the first key of this name in a line of JSON, with its value, if that's no object or list. */
export const field = (name: string): RegExp =>
  new RegExp(`"${name.replaceAll('.', '\\.')}":("(\\\\.|[^"\\\\])*"|\\w+)`);
