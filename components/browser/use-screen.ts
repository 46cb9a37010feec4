/** An xterm inside a view. It lives as long as its component, so give that a `key` for each thing it shows. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Follow, Followed, Viewer } from './follow.ts';
import { connectKeyboard } from './keyboard.ts';
import { runner } from './runner.ts';
import type { Screen, ScreenOptions } from './terminal.ts';

/** `start` fills the screen, and returns what ends that. */
export function useScreen(
  options: ScreenOptions,
  start: (screen: Screen, holder: HTMLElement) => () => void,
) {
  const holder = useRef<HTMLDivElement>(null);
  const [screen, setScreen] = useState<Screen>();
  useLayoutEffect(() => {
    const element = holder.current!;
    let isGone = false;
    let end: (() => void) | undefined;
    void import('./terminal.ts').then(async ({ openScreen }) => {
      const opened = await openScreen(element, options);
      if (isGone) return opened.dispose();
      const stop = start(opened, element);
      end = () => [stop(), opened.dispose()];
      setScreen(opened);
    });
    return () => {
      isGone = true;
      end?.();
    };
  }, []);
  return { holder, screen };
}

/** Joins a screen to a run or a shell: output, keys, and size. Returns what ends that. */
export function join(
  screen: Screen,
  holder: HTMLElement,
  what: Followed,
  viewer: Omit<Viewer, 'write' | 'failed'> = {},
) {
  const { terminal } = screen;
  const follow: Follow = runner().follow(what, {
    write: (bytes, done, gap) => {
      if (gap) terminal.reset();
      terminal.write(bytes, done);
    },
    failed: message => terminal.write(`\x1b[2m${message}\x1b[0m`),
    ...viewer,
  });
  connectKeyboard(terminal, () => follow);
  const fit = () => {
    const size = screen.fit();
    if (!terminal.options.disableStdin) follow.resize(size);
  };
  fit();
  const resized = new ResizeObserver(fit);
  resized.observe(holder);
  return () => [resized.disconnect(), follow.close()];
}
