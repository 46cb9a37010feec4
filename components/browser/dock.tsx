/** The terminals at the foot of the page: a real shell on any machine of the plan, kept over reloads. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ShellInfo } from '../../runner/protocol/messages.ts';
import { dockCall } from './header.tsx';
import { Icon } from './icon.tsx';
import { ask, store } from './runner.ts';
import { subjectsOf } from './state.ts';
import { Button, mounted, Select, withCode } from './ui.tsx';
import { join, useScreen } from './use-screen.ts';

const ROWS = 16;
const OPEN = 'kfs.dock';
const SHELL = 'kfs.dock.shell';

/** The terminal that the reader has chosen. `takes`: it gets the keyboard. `began`: this page has just opened it. */
type Choice = { id: number; takes?: boolean; began?: boolean };

function Dock() {
  const { shells, server, link } = store.value;
  const [isOpen, setOpen] = useState(sessionStorage.getItem(OPEN) !== null);
  const [choice, choose] = useState<Choice>({ id: Number(sessionStorage.getItem(SHELL)) });
  const [wanted, setWanted] = useState('');
  const [opening, setOpening] = useState<{ problem?: string }>();
  const dock = useRef<HTMLElement>(null);
  const before = useRef<Element | null>(null);
  const subjects = subjectsOf(store.value);
  const machine = subjects.includes(wanted) ? wanted : 'workstation';
  // A new terminal is in the list before the answer says that it's ours.
  const isOpening = opening && !opening.problem;
  const shell = shells.find(({ id }) => id === choice.id) ?? (isOpening ? undefined : shells.at(-1));

  async function add(machine: string) {
    setOpening({});
    const answer = await ask({ type: 'shell.open', machine, size: { columns: 80, rows: ROWS } }, problem =>
      setOpening({ problem }),
    );
    if (!answer) return;
    setOpening(undefined);
    choose({ id: answer.shell, takes: true, began: true });
  }
  function hide() {
    setOpen(false);
    if (before.current instanceof HTMLElement) before.current.focus();
  }
  // Ctrl+` from anywhere: it comes, takes the keyboard, goes and gives it back.
  useLayoutEffect(() => {
    const call = dockCall.value;
    if (!call) return;
    const hasKeyboard = dock.current?.contains(document.activeElement);
    if (isOpen && !call.machine && (hasKeyboard || !shell)) return hide();
    if (!hasKeyboard) before.current = document.activeElement;
    setOpen(true);
    if (call.machine) setWanted(call.machine);
    const there = call.machine ? shells.findLast(one => one.machine === call.machine && !one.ended) : shell;
    if (there) choose({ id: there.id, takes: true });
    else if (link === 'on' && !isOpening) void add(call.machine ?? machine);
  }, [dockCall.value]);
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute('data-dock', isOpen);
    if (isOpen) sessionStorage.setItem(OPEN, 'open');
    else sessionStorage.removeItem(OPEN);
    sessionStorage.setItem(SHELL, String(choice.id));
  }, [isOpen, choice]);

  function tab(one: ShellInfo, at: number) {
    const same = shells.filter(({ machine }) => machine === one.machine);
    const name = same.length > 1 ? `${one.machine} ${same.indexOf(one) + 1}` : one.machine;
    const isShown = one === shell;
    const move = ({ key }: KeyboardEvent) => {
      const to = (at + ({ ArrowLeft: -1, ArrowRight: 1 }[key] ?? 0) + shells.length) % shells.length;
      if (to === at) return;
      choose({ id: shells[to]!.id });
      dock.current?.querySelectorAll<HTMLElement>('[role="tab"]')[to]?.focus();
    };
    const common = { type: 'button', tabindex: isShown ? 0 : -1 } as const;
    return (
      <span key={one.id} class="kfs-dock-tab" role="presentation" data-selected={isShown || undefined}>
        <button
          {...common}
          role="tab"
          aria-selected={isShown}
          onClick={() => choose({ id: one.id, takes: true })}
          onKeyDown={move}
        >
          {one.ended ? `${name} (ended)` : name}
        </button>
        <Button
          {...common}
          class="kfs-dock-close"
          aria-label={`Close the terminal on ${name}`}
          act={() => ask({ type: 'shell.close', shell: one.id })}
        >
          <Icon name="close" />
        </Button>
      </span>
    );
  }
  const note =
    opening?.problem ??
    (shell
      ? ''
      : 'Choose a machine and open a terminal on it. The terminal stays open when you go to another page.');
  return (
    <kfs-dock ref={dock} role="region" aria-label="Terminals" tabindex={-1} hidden={!isOpen}>
      <div class="kfs-dock-head">
        <div class="kfs-dock-tabs" role="tablist" aria-label="Terminals">
          {shells.map(tab)}
        </div>
        <Select label="Machine" value={machine} options={subjects} choose={setWanted} />
        <Button act={() => add(machine)}>New terminal</Button>
        <span class="kfs-dock-keys">
          <kbd>Ctrl</kbd> <kbd>`</kbd>
        </span>
        <Button look="quiet" title="Hide (Ctrl+`)" act={hide}>
          Hide
        </Button>
      </div>
      <p class="kfs-dock-empty" role="status" hidden={!note}>
        {withCode(note)}
      </p>
      {shell && isOpen && (
        <Shell
          key={`${server} ${shell.id}`}
          shell={shell}
          choice={shell.id === choice.id ? choice : undefined}
        />
      )}
    </kfs-dock>
  );
}

function Shell({ shell: { id, machine }, choice }: { shell: ShellInfo; choice?: Choice }) {
  const options = { label: `Terminal on ${machine}`, rows: ROWS, interactive: true, shell: true };
  const { holder, screen } = useScreen(options, (screen, element) => {
    screen.terminal.attachCustomKeyEventHandler(event => !(event.ctrlKey && event.key === '`'));
    const ended = () => screen.terminal.write('\r\n\x1b[2m[the shell has ended]\x1b[0m\r\n');
    return join(screen, element, { shell: id, began: choice?.began }, { ended });
  });
  useLayoutEffect(() => {
    if (choice?.takes) screen?.terminal.focus();
  }, [choice, screen]);
  return <div ref={holder} class="kfs-dock-body" role="tabpanel" aria-label="Terminal" />;
}

document.body.append(mounted(<Dock />));
