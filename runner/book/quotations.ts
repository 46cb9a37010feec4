/** How the message that a row of What can go wrong quotes is found in a text, and how much it says. */

/** A row quotes these to say where its message appears. */
const COMMAND = /^(sudo|kubectl|kfs|ceph|rbd|ctr|crane|systemctl|journalctl|kill)( (?!can['’]t)|$)/;
/** Any program prints these words, so a phrase that has no others points to no cause. */
const STOCK = new Set(
  `a address allowed already an answer bad be bind broken by can cannot close closed command connect connection container
  context could curl data denied device did didn directory disk does doesn down empty err error exceeded exit code failed
  file flag for forbidden found from has health host i in invalid is isn it left listen lost machine match method name no not o
  of ok on only open operation or out peer permission permitted pipe read refused reset route s space start status still
  stuck such system t tcp the timed timeout to unable unauthorized unknown use volume warn was with write`.split(
    /\s+/,
  ),
);
/** A longer phrase is one program's own, whatever its words. */
const MOST_STOCK_WORDS = 5;
export const FEWEST_LETTERS = 7;

/** A machine's name, an address, a count such as 0/1, and a number between words vary. Any other number is a code, such as a port. */
const VARYING = /(\bn\d\b|\b\d+(?:\.\d+){3}\b|\b\d+\/\d+\b|(?<= )\d+(?:\.\d+)?(?= ))/;

export const isCommand = (quoted: string): boolean => COMMAND.test(quoted);

export const lettersIn = (text: string): number => text.replace(/\P{L}/gu, '').length;

/** The letters of its words, without the stock words. */
export const tellingLettersIn = (text: string): number =>
  lettersIn((text.toLowerCase().match(/\p{L}+/gu) ?? []).filter(word => !STOCK.has(word)).join(''));

/** Whether it identifies a row alone. One word does only if it's a name, such as `OOMKilled` or `OSD_FULL`. */
export function isMessage(quoted: string, opensRow: boolean): boolean {
  // `NotFound` is two stock words, but `ContainerStatusUnknown` is a name.
  const words = quoted.replace(/\b([A-Z][a-z]+)(?=[A-Z][a-z]+\b)/g, '$1 ');
  const isStock = tellingLettersIn(words) === 0 && words.trim().split(' ').length <= MOST_STOCK_WORDS;
  if (isStock || lettersIn(quoted) < FEWEST_LETTERS) return false;
  return quoted.includes(' ') || /^\w+[A-Z_]\w*$/.test(quoted) || (opensRow && /\P{L}/u.test(quoted));
}

/** A terminal may have broken the line, a log may have escaped the quotation marks, and a phone may have changed them. */
export const normal = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[‘’]/g, "'")
    .replace(/[“”]|\\+"/g, '"')
    .replace(/\s+/g, ' ');

/**
 * Where a normalized text has the quotation's fixed words, as pairs of start and end. An ellipsis stands for
 * anything, but between quotation marks only for one name.
 */
export function placesOf(quoted: string, text: string): [number, number][] {
  const parts = normal(quoted)
    .split('…')
    .map(part => part.trim())
    .filter(Boolean);
  const gapBefore = (index: number) =>
    parts[index - 1]!.endsWith('"') && parts[index]!.startsWith('"') ? '[^"]{0,300}' : '.{0,300}?';
  const pattern = parts
    .map((part, index) => (index > 0 ? gapBefore(index) : '') + patternOf(part, lettersIn(quoted) > 0))
    .join('');
  return (new RegExp(pattern, 'd').exec(text)?.indices?.slice(1) ?? []) as [number, number][];
}

function patternOf(part: string, mayVary: boolean): string {
  const pieces = (mayVary ? part.split(VARYING) : [part]).map((piece, index) => {
    if (index % 2 === 1) return piece.startsWith('n') ? String.raw`[\w.-]{1,63}` : String.raw`\d[\d./]*`;
    return `(${piece.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')})`;
  });
  const edge = (character = '') => (/\w/.test(character) ? String.raw`\b` : '');
  return edge(part[0]) + pieces.join('') + edge(part.at(-1));
}
