/** What the page Troubleshooting lists, and what the search compares a pasted message with. */

import { ALERT_KINDS, runsOnWorkstation } from '../../cluster/observe/health/alert-kinds.ts';
import type { Manifest, Trouble } from '../../runner/book/manifest.ts';

export interface Troubles {
  /** One for each kind of alert whose page the book has. */
  alerts: Trouble[];
  rows: Trouble[];
}

export function troublesIn({ chapters, troubles: rows = [] }: Manifest): Troubles {
  const pages = chapters.flatMap(chapter => chapter.pages.map(({ slug }) => slug));
  const alerts = [...ALERT_KINDS].map(([name, { means, canWait, command, page }]) => ({
    id: `alert-${name}`,
    page: page.path.split('/#')[0]!,
    title: 'Alerts',
    seen: [{ text: `BAD ${name === 'machine' ? 'machine-n2' : name}`, code: true }],
    means: [{ text: `${means} ${canWait ? 'It can wait until morning.' : 'This is urgent.'}` }],
    todo: [
      { text: `On the ${runsOnWorkstation(command) ? 'workstation' : 'machine'}, run ` },
      { text: command, code: true },
      { text: '. See ' },
      { text: page.title, href: `/${page.path}` },
      { text: '.' },
    ],
  }));
  return { alerts: alerts.filter(({ page }) => pages.includes(page)), rows };
}
