/** What all views share. */
import { signal } from '@preact/signals';
import { type ComponentChild, type ComponentChildren, type HTMLAttributes, type JSX, render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { announce } from './announce.ts';

declare module 'preact' {
  namespace JSX {
    interface IntrinsicElements extends Record<`kfs-${string}`, HTMLAttributes<HTMLElement>> {}
  }
}

/** The time, for what counts seconds. */
export const clock = signal(Date.now());
setInterval(() => {
  clock.value = Date.now();
}, 1000);

/** A new element with a view inside. Without a tag, it has no box of its own. */
export function mounted(view: ComponentChild, tag?: string, className = ''): HTMLElement {
  const element = Object.assign(document.createElement(tag ?? 'span'), {
    className: tag ? className : 'kfs-view',
  });
  render(view, element);
  return element;
}

/**
 * The keyboard of a button that goes is left on what holds it, never on another button: the next key may be an answer to
 * a program, or the second half of a double press.
 */
const passFocusOn = (button: HTMLElement | null) => () => {
  if (button === document.activeElement)
    button?.parentElement?.closest<HTMLElement>('[tabindex="-1"]')?.focus({ preventScroll: true });
};

type ButtonProps = Omit<JSX.IntrinsicElements['button'], 'role'> & { look?: string; act: () => unknown };

/** Acts once for a double click, and not again while its work goes on. */
export function Button({ look = '', act, ...rest }: ButtonProps) {
  const [isBusy, setBusy] = useState(false);
  const press = async ({ detail }: MouseEvent) => {
    if (isBusy || detail > 1) return;
    setBusy(true);
    await Promise.resolve(act()).finally(() => setBusy(false));
  };
  // `disabled` would take the keyboard away from a busy button.
  return (
    <button
      type="button"
      class={`kfs-button ${look}`}
      ref={passFocusOn}
      aria-disabled={isBusy}
      onClick={press}
      {...rest}
    />
  );
}

/** A message of the runner, with what it has between backticks as code. */
export const withCode = (text: string): ComponentChildren =>
  text.split(/`([^`]*)`/).map((piece, index) => (index % 2 === 1 ? <code>{piece}</code> : piece));

/** Each option is its value, or its value and its label. */
export function Select(props: {
  label: string;
  value: string;
  options: (string | string[])[];
  choose(value: string): void;
}) {
  const options = props.options.map(option => [option].flat());
  return (
    <select
      aria-label={props.label}
      value={props.value}
      onChange={event => props.choose(event.currentTarget.value)}
    >
      {options.map(([value, label = value]) => (
        <option value={value}>{label}</option>
      ))}
    </select>
  );
}

/** Terms and their values. Those without a value are left out. */
export const Facts = ({ of, look = 'kfs-facts' }: { of: Record<string, ComponentChild>; look?: string }) => (
  <dl class={look}>
    {Object.entries(of).map(([term, value]) => value && [<dt>{withCode(term)}</dt>, <dd>{value}</dd>])}
  </dl>
);

/** Tells a screen reader when these words change, but not what they were at first. */
export function useAnnounced(words: string | undefined, isSeen = false): void {
  const before = useRef(words);
  useLayoutEffect(() => {
    if (words && before.current !== undefined && words !== before.current)
      announce(words.replaceAll('`', ''), isSeen);
    before.current = words;
  }, [words]);
}

/** For a text field that takes names, which no browser should correct. */
export const VERBATIM = {
  type: 'text',
  autocomplete: 'off',
  autocapitalize: 'off',
  spellcheck: false,
} as const;

/** The address's fragment. */
export const hash = signal(location.hash);
addEventListener('hashchange', () => {
  hash.value = location.hash;
});
