/** Opens the folds around whatever a link or a search leads to. */
import { TROUBLE_ANCHOR } from '../../runner/book/troubles.ts';

const FOUND = 'kfs.found';

function revealTarget(): void {
  const target = document.querySelector(':target');
  const closed = 'details:not([open])';
  const folds = document.querySelectorAll<HTMLDetailsElement>(
    target?.id === TROUBLE_ANCHOR ? `${closed}[data-troubles]` : `${closed}:has(:target)`,
  );
  for (const fold of folds) fold.open = true;
  if (folds.length > 0) target?.scrollIntoView();
}

/** For a hit of the book's search, which may be on this page or on the next one. */
export function revealWords(words: string[]): void {
  openFoldsWith(words);
  try {
    sessionStorage.setItem(FOUND, JSON.stringify(words));
  } catch {}
}

function openFoldsWith(words: string[]): void {
  if (words.length === 0) return;
  for (const fold of document.querySelectorAll<HTMLDetailsElement>('.kfs-folded'))
    if (words.every(word => fold.textContent.includes(word))) fold.open = true;
}

addEventListener('hashchange', revealTarget);
addEventListener('load', () => {
  revealTarget();
  try {
    openFoldsWith(JSON.parse(sessionStorage.getItem(FOUND) ?? '[]'));
    sessionStorage.removeItem(FOUND);
  } catch {}
});

// The browser's search scrolls a folded line of code to show the match in it.
addEventListener(
  'scroll',
  ({ target }) => {
    if (!(target instanceof Element) || !target.matches('.repeated')) return;
    const toggle = target.parentElement?.querySelector('details');
    if (toggle) toggle.open = true;
  },
  { capture: true, passive: true },
);
