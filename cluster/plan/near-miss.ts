/** Values that are nearly right. A message that only repeats the form would leave the reader looking for the difference. */
import { domainToASCII } from 'node:url';
import type { PlanPath } from './issue.ts';
import { planSchema } from './schema.ts';

type Correction = [advice: string, correct: (text: string) => string];

/** Only a host's name has an ASCII form. In a path, the same letters would name another directory. */
const HOST = /(?<=^|:\/\/|@)[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+(?=$|[:/])/gu;
const asciiHost = (host: string): string => (/\P{ASCII}/u.test(host) && domainToASCII(host)) || host;

/** They apply to every field, because a result counts only if its field accepts it. */
const CORRECTIONS: Correction[] = [
  ['remove the quotation marks', text => text.replace(/^[“”„‘’](.*)[“”‘’]$/, '$1')],
  ['use a plain hyphen', text => text.replace(/[‐‑–—−]| to |\.\.(?=\d)/g, '-')],
  ['remove the spaces', text => text.trim().replace(/\s*([-:/.@])\s*/g, '$1')],
  ['use lowercase for the scheme', text => text.replace(/^([a-z]+:)+/i, scheme => scheme.toLowerCase())],
  ['remove the slash at the end', text => text.replace(/\/+$/, '')],
  ['remove the dot at the end', text => text.replace(/\.$/, '')],
  ['write the name as DNS spells it', text => text.replace(HOST, asciiHost)],
  ['remove the prefix length', text => text.replace(/^([\d.]+)\/\d+$/, '$1')],
  ['write the last address in full', text => text.replace(/^((?:\d+\.){3})(\d+)-(\d+)$/, '$1$2-$1$3')],
  ['put the lower address first', text => text.replace(/^([\d.]+)-([\d.]+)$/, '$2-$1')],
  [
    'with a port, SFTP has this form',
    text => text.replace(/^(?:sftp|ssh):(?:\/\/)?([^:/]+):(\d+):(.+)$/, 'sftp://$1:$2/$3'),
  ],
  ['without a port, SFTP has this form', text => text.replace(/^sftp:\/\/([^:/]+):(?=\D)/, 'sftp:$1:')],
  [
    'begin with `sftp:`, where a second slash keeps the path from starting in the home directory',
    text => text.replace(/^ssh:(\/\/[^/]+)\/+/, 'sftp:$1//'),
  ],
  ['begin with `sftp:`', text => text.replace(/^ssh:(?!\/\/)|^(?=[\w.-]+@[\w.-]+:\D)/, 'sftp:')],
  ['begin with `rest:`', text => text.replace(/^(?=https?:)/, 'rest:')],
  ['add the scheme', text => text.replace(/^(rest:)?(?=[\w-]+\.[\w.-]+(:\d+)?\/)/, '$1https://')],
];

/** The next action for a text that its field has refused, if small corrections make it valid. */
export function correctionOf(data: unknown, path: PlanPath, value: string): string | undefined {
  const isValid = (text: string) =>
    !planSchema
      .safeParse(withValue(data, path, text))
      .error?.issues.some(issue => issue.path.join() === path.join());
  // Each attempt leads to further ones at the end of the list, so the one with the fewest corrections is found first.
  const attempts = [{ text: value, advice: [] as string[], next: 0 }];
  for (const { text, advice, next } of attempts) {
    if (advice.length > 0 && isValid(text)) return `${advice.join(', and ')}: \`${text}\``;
    for (const [index, [words, correct]] of CORRECTIONS.entries())
      if (index >= next && correct(text) !== text)
        attempts.push({ text: correct(text), advice: [...advice, words], next: index + 1 });
  }
  return undefined;
}

function withValue(data: unknown, [step, ...rest]: PlanPath, value: string): unknown {
  if (step === undefined) return value;
  const inner = withValue((data as Record<string | number, unknown>)[step], rest, value);
  return Array.isArray(data) ? data.with(step as number, inner) : { ...(data as object), [step]: inner };
}
