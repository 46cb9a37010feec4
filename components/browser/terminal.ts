/**
 * xterm, loaded when the first output is looked at. Everything a step prints ends here and nowhere else: escape
 * sequences are the terminal's business, HTML in them is text.
 */
import { FitAddon } from '@xterm/addon-fit';
import { WebLinksAddon } from '@xterm/addon-web-links';
import { Terminal } from '@xterm/xterm';
import cssUrl from '@xterm/xterm/css/xterm.css?url';
import type { Size } from '../../runner/protocol/messages.ts';

export interface Screen {
  readonly terminal: Terminal;
  /** Columns and rows to what the panel holds, where it can be measured; returns them. */
  fit(): Size;
  /** It takes no more keys, and Tab passes by. */
  closeInput(): void;
  /** Nothing is drawn any more: no cursor, and no more rows than are in use, at any width. Returns those. */
  settle(): number;
  dispose(): void;
}

export interface ScreenOptions {
  /** What a screen reader calls it. */
  label: string;
  rows: number;
  /** Takes input; else it is for reading only and Tab passes by. */
  interactive: boolean;
  /** Behind it is a shell, which draws its line again when the width changes. Nobody does that for a step's output. */
  shell?: boolean;
}

let style: Promise<void> | undefined;

export async function openScreen(holder: HTMLElement, options: ScreenOptions): Promise<Screen> {
  style ??= loadStyle();
  // Columns are measured in the font that will be drawn.
  await Promise.all([style, document.fonts.load(`13px ${css('--mono', 'monospace')}`)]);
  const terminal = new Terminal({
    rows: options.rows,
    cursorBlink: options.interactive && !matchMedia('(prefers-reduced-motion: reduce)').matches,
    cursorInactiveStyle: 'none',
    disableStdin: !options.interactive,
    fontFamily: css('--mono', 'monospace'),
    fontSize: 13,
    lineHeight: 1.25,
    scrollback: 10_000,
    reflowCursorLine: !options.shell,
    screenReaderMode: false,
    theme: theme(),
    // A step's output may ask for the clipboard or a title: neither is given.
    windowOptions: {},
  });
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  terminal.loadAddon(new WebLinksAddon(openSafely));
  terminal.open(holder);
  name(terminal, options);
  const themed = new MutationObserver(() => {
    terminal.options.theme = theme();
  });
  themed.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
  /** The last cut of a settled screen. A cut counts lines, so the width must stay until it is made. */
  let settled: Promise<void> | undefined;
  return {
    terminal,
    fit: () => {
      // Behind a closed tab of the page nothing has a width: it keeps the one it had.
      const proposed = fit.proposeDimensions()?.cols ?? Number.NaN;
      const columns = Number.isInteger(proposed) ? Math.max(20, proposed) : terminal.cols;
      if (!settled) terminal.resize(columns, terminal.rows);
      settled &&= settled.then(() => {
        if (columns === terminal.cols || !holder.isConnected) return;
        terminal.resize(columns, terminal.rows);
        return cut(terminal, options.rows);
      });
      return { columns, rows: terminal.rows };
    },
    closeInput: () => {
      terminal.options.disableStdin = true;
      readOnly(terminal);
    },
    settle: () => {
      const { baseY, cursorY } = terminal.buffer.active;
      terminal.write('\x1b[?25l');
      settled ??= cut(terminal, options.rows);
      return Math.max(linesInUse(terminal), baseY + cursorY);
    },
    dispose: () => {
      themed.disconnect();
      terminal.dispose();
    },
  };
}

function linesInUse({ buffer }: Terminal): number {
  let used = buffer.active.length;
  while (used > 0 && buffer.active.getLine(used - 1)?.translateToString(true) === '') used--;
  return used;
}

/** As many rows as are in use, up to `most`; the last ones are shown. */
function cut(terminal: Terminal, most: number): Promise<void> {
  const used = linesInUse(terminal);
  const rows = Math.min(most, Math.max(1, used));
  // From the last line that is in use, so that cutting the screen takes the empty ones below and not the first.
  const row = Math.max(0, used - 1 - terminal.buffer.active.baseY);
  return new Promise(done =>
    terminal.write(`\x1b[${row + 1};1H`, () => {
      terminal.resize(terminal.cols, rows);
      done();
    }),
  );
}

function name(terminal: Terminal, { label, interactive }: ScreenOptions): void {
  const { textarea } = terminal;
  if (!textarea) return;
  textarea.setAttribute('aria-label', label);
  if (!interactive) readOnly(terminal);
}

/** Copied with the mouse; typed into, no: Tab passes by. */
function readOnly({ textarea, element }: Terminal): void {
  if (!textarea) return;
  textarea.tabIndex = -1;
  textarea.readOnly = true;
  element?.querySelector('.xterm-viewport')?.setAttribute('tabindex', '-1');
}

/** A link that a step printed: opened apart from us, and only if it is one. */
function openSafely(_event: MouseEvent, address: string): void {
  if (/^https?:\/\//i.test(address)) open(address, '_blank', 'noopener,noreferrer');
}

function loadStyle(): Promise<void> {
  const link = document.createElement('link');
  link.rel = 'stylesheet';
  link.href = cssUrl;
  document.head.append(link);
  return new Promise(done => {
    link.onload = () => done();
    link.onerror = () => done();
  });
}

const css = (name: string, otherwise: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(name).trim() || otherwise;

const dark = (): boolean => document.documentElement.dataset.theme !== 'light';

/** Paper and ink of the page, and sixteen colours that are readable on either paper. */
function theme() {
  const ground = {
    background: css('--sunk', '#111'),
    foreground: css('--ink', '#ddd'),
    cursor: css('--accent', '#888'),
  };
  const selectionBackground = dark() ? '#2f5560' : '#bcd9de';
  return { ...ground, selectionBackground, ...(dark() ? DARK : LIGHT) };
}

const DARK = {
  ...{
    black: '#1a2225',
    red: '#ff97a6',
    green: '#7fcf97',
    yellow: '#e8b95a',
    blue: '#8ab8f0',
    magenta: '#d3a6e8',
  },
  ...{
    cyan: '#82c8d3',
    white: '#d3d9d6',
    brightBlack: '#8d999b',
    brightRed: '#ffb3be',
    brightGreen: '#a3e0b5',
  },
  ...{ brightYellow: '#f3d08a', brightBlue: '#b0d0f7', brightMagenta: '#e4c5f2', brightCyan: '#b3e1e8' },
  brightWhite: '#f2f4f1',
};
const LIGHT = {
  ...{
    black: '#20292c',
    red: '#a3122f',
    green: '#1d6b3a',
    yellow: '#7d5200',
    blue: '#1f4fa0',
    magenta: '#7a2f8f',
  },
  ...{
    cyan: '#0b5a67',
    white: '#626e71',
    brightBlack: '#626e71',
    brightRed: '#c01a3a',
    brightGreen: '#24804a',
  },
  ...{ brightYellow: '#8f5e00', brightBlue: '#2a62c0', brightMagenta: '#9440aa', brightCyan: '#0f7182' },
  brightWhite: '#20292c',
};
