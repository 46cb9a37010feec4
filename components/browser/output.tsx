/** The output of one run: live while it runs, with a line to type into it, and kept when done. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Size } from '../../runner/protocol/messages.ts';
import { promptWanted } from './series.tsx';
import { join, useScreen } from './use-screen.ts';

const ROWS = 12;
/** What is shown of a run that is joined late; the transcript has all of it. */
const LAST = 512 * 1024;

/** Before xterm is there: what it will hold, for the size that a program is told with its first byte. */
export function likelySize(holder: HTMLElement): Size {
  const context = document.createElement('canvas').getContext('2d');
  if (context)
    context.font = `13px ${getComputedStyle(document.documentElement).getPropertyValue('--mono') || 'monospace'}`;
  const width = context?.measureText('mmmmmmmmmm').width ?? 78;
  const columns = Math.floor((holder.clientWidth - 40) / (width / 10));
  return { columns: Math.min(250, Math.max(20, columns)), rows: ROWS };
}

/** `began`: this page has started the run, so its terminal answers from the first byte on. */
export function Output({
  step,
  run,
  isLive,
  began,
}: {
  step: string;
  run: string;
  isLive: boolean;
  began?: boolean;
}) {
  const [isSilent, setSilent] = useState(false);
  const label = `Output of ${step}`;
  const { holder, screen } = useScreen({ label, rows: ROWS, interactive: isLive }, (screen, element) => {
    const { terminal } = screen;
    // Tab goes on in the page, as from any field; a program that draws the whole screen has it for itself.
    terminal.attachCustomKeyEventHandler(
      ({ key }) => key !== 'Tab' || terminal.buffer.active.type !== 'normal',
    );
    const ended = () => {
      // A terminal keeps every key to itself, also when nobody reads them.
      screen.closeInput();
      if (element.contains(document.activeElement)) element.focus({ preventScroll: true });
      terminal.write('', () => element.isConnected && setSilent(screen.settle() === 0));
    };
    return join(screen, element, { run, last: LAST, began }, { ended });
  });
  const isWanted = promptWanted.value === step;
  useLayoutEffect(() => {
    if (!isWanted || !screen) return;
    promptWanted.value = undefined;
    if (!isLive) return;
    screen.terminal.focus();
    holder.current?.scrollIntoView({ block: 'nearest' });
  }, [isWanted, screen]);
  const state = screen ? isSilent && 'silent' : 'loading';
  return (
    <div ref={holder} class="kfs-live" role="group" aria-label={label} tabindex={-1} data-state={state} />
  );
}
