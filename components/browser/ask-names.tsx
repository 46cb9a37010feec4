/** The last question before something is destroyed: the machine's name, typed. */
import { useState } from 'preact/hooks';
import type { Replies } from '../../runner/protocol/messages.ts';
import { Button, mounted, VERBATIM } from './ui.tsx';

type Threats = Replies['series.preview']['destroying'];

/** The names as typed, or undefined when the reader thought better of it. */
export function askNames(threats: Threats): Promise<string[] | undefined> {
  const names = [...new Set(threats.map(({ subject }) => subject))];
  const form = <Question threats={threats} names={names} cancel={() => dialog.close()} />;
  const dialog = mounted(form, 'dialog', 'kfs-dialog') as HTMLDialogElement;
  dialog.setAttribute('aria-labelledby', 'kfs-destroys');
  document.body.append(dialog);
  dialog.showModal();
  return new Promise(done => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      done(dialog.returnValue === 'go' ? names : undefined);
    });
  });
}

function Question({ threats, names, cancel }: { threats: Threats; names: string[]; cancel(): void }) {
  const [typed, setTyped] = useState<Record<string, string>>({});
  return (
    <form method="dialog">
      <h2 id="kfs-destroys">You can't undo this</h2>
      <ul>
        {threats.map(({ step, subject, destroys }) => (
          <li>
            <code>{step}</code> destroys {destroys} on <strong>{subject}</strong>.
          </li>
        ))}
      </ul>
      {names.map(name => (
        <label>
          <span>
            Type <strong>{name}</strong> to go on
          </span>
          <input {...VERBATIM} onInput={event => setTyped({ ...typed, [name]: event.currentTarget.value })} />
        </label>
      ))}
      <p class="kfs-dialog-actions">
        <Button act={cancel}>Cancel</Button>
        <button
          type="submit"
          value="go"
          class="kfs-button danger"
          disabled={names.some(name => typed[name] !== name)}
        >
          Destroy and run
        </button>
      </p>
    </form>
  );
}
