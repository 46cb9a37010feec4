/** Lets machines join the plan that nobody has described, for an hour. */
import { useState } from 'preact/hooks';
import { ask, store, useAnswer } from './runner.ts';
import { Button } from './ui.tsx';

const POLL_MS = 3000;
const SERVE = 'kfs install serve --boot';

export default function Newcomers() {
  const { plan, book } = store.value;
  const [count, setCount] = useState('1');
  const { value, set } = useAnswer({ type: 'newcomers' }, undefined, POLL_MS);
  const { left = 0, until = 0, serving } = value ?? {};
  const welcome = async (count: number) => set(await ask({ type: 'newcomers', count }));
  const time = new Date(until).toLocaleTimeString(undefined, { timeStyle: 'short' });
  const machines = left === 1 ? '1 machine' : `${left} machines`;
  const open = serving
    ? `${machines} may still join until ${time}.`
    : `No machine can join yet, because “${SERVE}” isn’t running. When you start it, ${machines} may join until ${time}.`;
  return (
    <section class="kfs-section" aria-label="New machines">
      <h2>New machines</h2>
      <p class="kfs-help">
        New machines can add themselves to the plan when they boot over PXE. Each gets the next name and
        address, and the cluster uses its empty disks. Your workstation must be running <code>{SERVE}</code>.
      </p>
      <form class="kfs-field" onSubmit={event => [event.preventDefault(), welcome(Number(count))]}>
        <label for="kfs-newcomers">How many machines?</label>
        <div class="kfs-buttons" tabindex={-1}>
          <input
            id="kfs-newcomers"
            type="number"
            min={1}
            max={99}
            required
            value={count}
            onInput={event => setCount(event.currentTarget.value)}
          />
          <button type="submit" class="kfs-button" disabled={!plan}>
            Let them join for an hour
          </button>
          {left > 0 && <Button act={() => welcome(0)}>Stop accepting machines</Button>}
        </div>
      </form>
      <p role="status" class={left > 0 && !serving ? 'kfs-warning' : ''}>
        {left > 0 ? open : book && !plan && 'Machines can join as soon as you have saved a plan.'}
      </p>
    </section>
  );
}
