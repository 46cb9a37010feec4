/** Durations: as the book writes them, and as people read them. */

const UNITS: [RegExp, number][] = [
  [/^(d|days?)$/, 86_400_000],
  [/^(h|hrs?|hours?)$/, 3_600_000],
  [/^(m|mins?|minutes?)$/, 60_000],
  [/^(s|secs?|seconds?)$/, 1000],
  [/^ms$/, 1],
];

/** A comma before three digits could separate thousands, so it isn't read as a decimal comma. */
const PART = /(\d{1,9}(?:\.\d+|,\d{1,2})?|\.\d+)\s*([a-z]+)\s*/gy;

/**
 * Numbers with units, the largest unit first: `30s`, `90min`, `1.5h`, `1h30m`, `1 hour 30 minutes`. Returns
 * milliseconds, or null when the text is no duration.
 */
export function parseDuration(text: string): number | null {
  const written = text.trim().toLowerCase();
  if (written === '' || written.replace(PART, '') !== '') return null;
  let total = 0;
  let previous = Infinity;
  for (const [, number = '', name = ''] of written.matchAll(PART)) {
    const unit = UNITS.find(([names]) => names.test(name))?.[1];
    if (unit === undefined || unit >= previous) return null;
    total += Number(number.replace(',', '.')) * unit;
    previous = unit;
  }
  return Math.round(total);
}

/** `340 ms`, `2.1 s`, `45 s`, `4 min 5 s`, `12 min`, `1 h 5 min`: the longer, the less exact. */
export function duration(milliseconds: number): string {
  if (milliseconds < 999.5) return `${Math.max(0, Math.round(milliseconds))} ms`;
  if (milliseconds < 9_950) return `${(milliseconds / 1000).toFixed(1)} s`;
  const seconds = Math.round(milliseconds / 1000);
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 600) return inTwo(seconds, 'min', 's');
  return inTwo(Math.round(seconds / 60), 'h', 'min');
}

/** For a page: no line ends between a number and its unit. */
export const unbroken = (milliseconds: number): string =>
  duration(milliseconds).replace(/(?<=\d) /g, '\u00a0');

/** In a unit and the sixtieth of it; what is nothing is left out. */
function inTwo(count: number, large: string, small: string): string {
  const parts = [
    { of: Math.floor(count / 60), unit: large },
    { of: count % 60, unit: small },
  ];
  return parts
    .filter(({ of }) => of > 0)
    .map(({ of, unit }) => `${of} ${unit}`)
    .join(' ');
}
