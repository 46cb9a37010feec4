/** Fills a machine's fields in the plan's form from its report. The runner reads the report and chooses the disks. */
import { useId, useRef, useState } from 'preact/hooks';
import type { Replies } from '../../cluster/services/messages.ts';
import { MAX_MESSAGE } from '../../runner/protocol/messages.ts';
import { ask } from './runner.ts';
import { Button, VERBATIM, withCode } from './ui.tsx';

export function Report({ fill }: { fill(fields: Replies['plan.report']['fields']): void }) {
  const id = useId();
  const [file, erase] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  const [{ problem, notes }, setResult] = useState<{ problem?: string; notes?: string[] }>({});
  const say = (message: string) => setResult({ problem: message.charAt(0).toUpperCase() + message.slice(1) });
  async function read() {
    const chosen = file.current?.files?.[0];
    if (!chosen) return say('Choose the report first.');
    // A byte can take six in a message.
    if (chosen.size > MAX_MESSAGE / 8) return say('This file is too large for a report.');
    const text = await chosen.text().catch(() => undefined);
    if (text === undefined) return say('This file can’t be read. Choose it again.');
    const reply = await ask({ type: 'plan.report', text, erase: erase.current!.value }, say);
    if (!reply) return;
    setResult(reply);
    fill(reply.fields);
  }
  // Enter would save the plan.
  const readOnEnter = (event: KeyboardEvent) => event.key === 'Enter' && [event.preventDefault(), read()];
  return (
    <details class="kfs-fold kfs-report">
      <summary>Fill in from the machine’s report</summary>
      <div class="kfs-fields">
        <div class="kfs-field">
          <label for={`${id}-file`}>Report</label>
          <input ref={file} id={`${id}-file`} type="file" accept=".json" />
          <p class="kfs-help">
            A file from the reports directory on the USB stick that made the hardware report.
          </p>
        </div>
        <div class="kfs-field">
          <label for={id}>Serial numbers to erase</label>
          <input ref={erase} id={id} {...VERBATIM} onKeyDown={readOnEnter} />
          <p class="kfs-help">A disk that isn’t empty is used only if you type its number.</p>
        </div>
      </div>
      {problem && (
        <p class="kfs-problem" role="alert">
          {withCode(problem)}
        </p>
      )}
      <Button act={read}>Fill in</Button>
      {notes && (
        <ul class="kfs-help">
          {notes.map(note => (
            <li>{withCode(note)}</li>
          ))}
        </ul>
      )}
    </details>
  );
}
