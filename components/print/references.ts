/** On paper, a link leads nowhere, so each one that leads into the book gets the number of its sheet. */

export function markReferences(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>(
    '.print-page .sl-markdown-content a[href^="#"]',
  )) {
    // The index has the terms, and a picture has no room.
    if (link.closest('.term, svg, .glossary, .kfs-meta, h1, h2, h3, h4')) continue;
    const reference = document.createElement('span');
    reference.className = 'print-reference';
    reference.dataset.of = decodeURIComponent(link.hash.slice(1));
    link.after(reference);
  }
}

export function numberReferences(sheets: Record<string, number>): void {
  for (const reference of document.querySelectorAll<HTMLElement>('.print-reference')) {
    const sheet = sheets[reference.dataset.of ?? ''];
    reference.textContent = sheet ? `(p.\u00a0${sheet})` : '';
  }
}
