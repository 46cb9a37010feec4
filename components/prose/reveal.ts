/** Opens the folds around whatever a link or the browser's search leads to. */
function revealTarget(): void {
  const target = document.querySelector(':target');
  const fold = target?.closest<HTMLDetailsElement>('.kfs-folded');
  if (!fold || fold.open) return;
  fold.open = true;
  target?.scrollIntoView();
}

addEventListener('hashchange', revealTarget);
addEventListener('load', revealTarget);

// The search scrolls a folded line of code to show the match in it.
addEventListener(
  'scroll',
  ({ target }) => {
    if (!(target instanceof Element) || !target.matches('.repeated')) return;
    const toggle = target.parentElement?.querySelector('details');
    if (toggle) toggle.open = true;
  },
  { capture: true, passive: true },
);
