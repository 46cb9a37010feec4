/** Lists the machines whose joining gets no further: at which step, why, and since when. Empty while there are none. */
import type { StuckMachine } from '../../cluster/services/messages.ts';
import { ask, store, useAnswer } from './runner.ts';
import { stepHref } from './state.ts';
import { Button, withCode } from './ui.tsx';
import { moment } from './words.ts';

const POLL_MS = 3000;

export default function Stuck() {
  const { value, set } = useAnswer({ type: 'stuck' }, undefined, POLL_MS);
  if (!value?.machines.length) return null;
  return [
    <div role="alert">{value.machines.map(describe)}</div>,
    <Button act={async () => set(await ask({ type: 'stuck', retry: true }))}>Try again now</Button>,
  ];
}

function describe({ machine, kind, cell, reason, since, retryAt }: StuckMachine) {
  const time = moment(Date.parse(since));
  if (kind === 'stopped')
    return (
      <p>
        <strong>{machine} isn’t joining.</strong> You stopped its steps on {time}.
      </p>
    );
  return (
    <p>
      <strong>{machine} is stuck</strong>
      {cell && [' at ', <a href={stepHref(store.value, cell.step)}>{cell.step}</a>, ` (${cell.subject})`]}
      {withCode(` since ${time}: ${reason}.`)}
      {kind === 'failed' && retryAt && ` Next try: ${moment(Date.parse(retryAt))}.`}
    </p>
  );
}
