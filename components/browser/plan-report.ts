/** Fills a machine's fields in the plan's form from its report. The runner reads the report and chooses the disks. */
import { MAX_MESSAGE, type Replies } from '../../runner/protocol/messages.ts';
import { freshId, h, show, withCode } from './dom.ts';
import { ask } from './runner.ts';

export function reportFields(fill: (reply: Replies['plan.report']) => Promise<void>): HTMLElement {
  const file = h('input', { id: freshId('report'), type: 'file', accept: '.json' });
  const erase = h('input', { id: freshId('erase'), type: 'text', spellcheck: 'false', autocomplete: 'off' });
  const problem = h('p', { class: 'kfs-problem', role: 'alert', hidden: true });
  const say = (message: string) => {
    problem.replaceChildren(...withCode(message.charAt(0).toUpperCase() + message.slice(1)));
    show(problem, true);
  };
  const read = async () => {
    const chosen = file.files?.[0];
    if (!chosen) return say('Choose the report first.');
    // A byte can take six in a message.
    if (chosen.size > MAX_MESSAGE / 8) return say('This file is too large for a report.');
    const text = await chosen.text().catch(() => undefined);
    if (text === undefined) return say('This file can’t be read. Choose it again.');
    const reply = await ask({ type: 'plan.report', text, erase: erase.value }, say);
    if (reply) await fill(reply);
  };
  erase.addEventListener('keydown', event => {
    if (event.key !== 'Enter') return;
    // Enter would save the plan.
    event.preventDefault();
    void read();
  });
  return h(
    'details',
    { class: 'kfs-fold kfs-report' },
    h('summary', {}, 'Fill in from the machine’s report'),
    h(
      'div',
      { class: 'kfs-fields' },
      labelled(
        file,
        'Report',
        'A file from the reports directory on the USB stick that made the hardware report.',
      ),
      labelled(
        erase,
        'Serial numbers to erase',
        'A disk that isn’t empty is used only if you type its number.',
      ),
    ),
    problem,
    h('button', { type: 'button', class: 'kfs-button', onclick: () => void read() }, 'Fill in'),
  );
}

/** Why the runner has chosen these disks. */
export const diskNotes = (notes: string[]): HTMLElement =>
  h('ul', { class: 'kfs-help' }, ...notes.map(note => h('li', {}, ...withCode(note))));

const labelled = (input: HTMLInputElement, label: string, help: string): HTMLElement =>
  h(
    'div',
    { class: 'kfs-field' },
    h('label', { for: input.id }, label),
    input,
    h('p', { class: 'kfs-help' }, help),
  );
