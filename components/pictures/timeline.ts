/** What happens during which seconds after an event. Texts may hold `code` in backticks. */
export interface Timeline {
  /** What the picture shows: its name for screen readers. */
  title: string;
  caption?: string;
  phases: readonly Phase[];
}

export interface Phase {
  /** In seconds. A phase without `to` lasts beyond the end of the picture. */
  from: number;
  to?: number;
  /** On the bar: a word or two. */
  name: string;
  text: string;
  /** It belongs to the machine that fails, and has a color of its own. */
  failing?: boolean;
}

const STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600];
const MOST_TICKS = 6;

/** Round numbers of seconds, from 0 to the first one that isn't less than `longest`. */
export function ticksUpTo(longest: number): number[] {
  const step =
    STEPS.find(each => longest <= each * MOST_TICKS) ?? Math.ceil(longest / MOST_TICKS / 600) * 600;
  return Array.from({ length: Math.max(1, Math.ceil(longest / step)) + 1 }, (_, index) => index * step);
}

/** The axis reaches beyond the beginning of an open phase, so that its bar can be seen. */
export const ticksOf = ({ phases }: Timeline): number[] =>
  ticksUpTo(Math.max(...phases.map(({ from, to }) => to ?? from * 1.1)));

export const secondsOf = ({ from, to }: Phase): string =>
  to === undefined ? `from ${from}\u00a0s` : to === from ? `at ${from}\u00a0s` : `${from} to ${to}\u00a0s`;
