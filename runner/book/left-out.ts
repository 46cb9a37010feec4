/** Which marked steps each operation leaves out. Without Node, because the pages count with it too. */
import type { Step } from './manifest.ts';

type Mark = 'drill' | 'lesson' | 'example' | 'asked' | 'undoes' | 'byHand';

/** Apart from this, the engine skips `asked` unless the step is named, and `example` once the examples are removed. */
const LEFT_OUT = {
  /** The shorter routes through the book. */
  route: ['drill', 'lesson'],
  /** The count of proven steps. */
  count: ['asked'],
  /** The reader's next steps, once the step is done somewhere: nobody has to repeat it on another machine. */
  repeat: ['drill', 'lesson', 'byHand'],
  /** A machine that joins. */
  join: ['drill', 'lesson', 'asked', 'byHand'],
  /** An upgrade, which runs the steps that have changed. */
  upgrade: ['drill', 'lesson', 'asked'],
  /** An upgrade, of the steps that have never run. */
  addition: ['drill', 'lesson', 'example', 'asked'],
  /** The empty cluster that a restore builds. */
  rebuild: ['drill', 'lesson', 'example', 'asked', 'undoes'],
} satisfies Record<string, Mark[]>;

export const leavesOut = (operation: keyof typeof LEFT_OUT, step: Pick<Step, Mark>): boolean =>
  LEFT_OUT[operation].some(mark => step[mark]);

/** A lesson, a drill, or an experiment with the examples. Once it's finished, a new text or plan is no reason to repeat it. */
export const onlyTeaches = ({ kind, lesson, drill, example }: Pick<Step, 'kind' | Mark>): boolean =>
  lesson === true || ((drill === true || example === true) && kind === 'event');
