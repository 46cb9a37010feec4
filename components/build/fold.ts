/** What most readers needn't read is folded to one line, which says what it does or when it applies. */
import { isForSeveral } from '../../runner/book/conditions.ts';
import type { Step } from '../../runner/book/manifest.ts';
import { element, type PageNode, text } from './nodes.ts';
import { pieces } from './pieces.ts';

/** The attributes of `<Fold>`. */
export interface Fold {
  title: string;
  /** Follows "Only if". It names a situation that the plan can't tell. */
  when?: string;
  /** Its steps are needed, but teach nothing. With a runner, its line runs them. */
  support?: boolean;
}

const SEVERAL = 'your cluster has several machines';

/** Follows "Only if". Undefined for a step that every cluster needs. */
const conditionOf = (step: Step): string | undefined => (isForSeveral(step) ? SEVERAL : undefined);

/** On a page about several machines, such steps are the common case. */
export const foldsByItself = (step: Step, page: readonly Step[]): boolean =>
  conditionOf(step) !== undefined && page.filter(conditionOf).length * 2 < page.length;

/** `data-by-plan` tells `components/browser/folds.tsx` to open it if the plan has machines for its steps. */
export function foldElement(fold: Fold, steps: readonly Step[], content: PageNode[]): PageNode {
  const { title, when, support } = fold;
  const [shared, ...others] = new Set(steps.map(conditionOf));
  const condition = when ?? (others.length === 0 ? shared : undefined);
  // A reader who pastes the steps must not take a fold without a condition for an aside.
  const note = condition ? `Only if ${condition}` : requiredWords(steps);
  if (support) return element('div', { class: 'kfs-support' }, [details({}, title, note, content)]);
  return details(condition === SEVERAL && !when ? { 'data-by-plan': '' } : {}, title, note, content);
}

/** A table What can go wrong. A link to its heading opens it. */
export const troublesElement = (table: PageNode, rows: number): PageNode =>
  details({ 'data-troubles': '' }, rows === 1 ? 'One problem' : `${rows} problems`, '', [table]);

const details = (data: Record<string, string>, title: string, note: string, content: PageNode[]): PageNode =>
  element('details', { class: 'kfs-folded', ...data }, [
    element('summary', {}, [
      element('span', { class: 'kfs-folded-title' }, inline(title)),
      ...(note ? [text(' '), element('span', { class: 'kfs-folded-when' }, inline(note))] : []),
    ]),
    ...content,
  ]);

function requiredWords(steps: readonly Step[]): string {
  const { length } = steps.filter(step => step.kind !== 'show' && !step.asked && !step.lesson && !step.drill);
  return length === 0 ? '' : length === 1 ? 'One step to run' : `${length} steps to run`;
}

const inline = (words: string): PageNode[] =>
  pieces(words).map(piece => ({ type: piece.code ? 'inlineCode' : 'text', value: piece.text }));
