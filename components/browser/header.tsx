/** In the header and the contents: is the runner there, the way to a terminal, and the pages about this cluster. */
import { signal } from '@preact/signals';
import { Icon } from './icon.tsx';
import { linkState } from './runner.ts';
import type { LinkState } from './state.ts';
import { Button, useAnnounced } from './ui.tsx';

const WORDS: Record<LinkState, [string, string]> = {
  connecting: ['Connecting', 'Connecting to the runner.'],
  on: ['Connected', 'The runner is connected.'],
  waiting: [
    'Not connected',
    "The runner isn't responding. The page keeps trying to reach it. Running steps continue on their machines.",
  ],
  'token-wrong': ['Not connected', 'The runner has restarted. Open the URL that it printed last.'],
  outdated: ['Reload needed', 'This page is older than the runner. Reload the page.'],
  'no-runner': ['No runner', 'There is no runner at this address.'],
};

/** The reader's last call for the terminals: to show or hide them, or for one on a machine. */
export const dockCall = signal<{ machine?: string }>();
export function callDock(machine?: string): void {
  dockCall.value = { machine };
}

export function Connection({ isNarrow = false }) {
  const state = linkState.value;
  const [short, long] = WORDS[state];
  useAnnounced(state === 'connecting' || isNarrow ? undefined : long, state !== 'token-wrong');
  return (
    <kfs-link data-state={state} title={long} class={isNarrow ? 'kfs-narrow-only' : undefined}>
      <span class="kfs-dot" aria-hidden="true" />
      <span class="kfs-link-text">{short}</span>
      <Button look="quiet" title="Terminal (Ctrl+`)" act={callDock}>
        <Icon name="terminal" />
        <span class="kfs-wide-only">Terminal</span>
      </Button>
    </kfs-link>
  );
}

const PAGES = import.meta.env.KFS_CLUSTER
  ? ['Cluster', 'Machine', 'Progress', 'Plan', 'Certificates']
  : ['Progress'];

/** On a narrow screen, the header has no room for the connection, so it's here. */
export const Pages = () => (
  <nav class="kfs-pages" aria-label={import.meta.env.KFS_CLUSTER ? 'Your cluster' : 'Your runner'}>
    {PAGES.map(name => (
      <a
        href={`/${name.toLowerCase()}/`}
        aria-current={location.pathname === `/${name.toLowerCase()}/` ? 'page' : undefined}
      >
        {name}
      </a>
    ))}
    <Connection isNarrow />
  </nav>
);
