/** What concerns every page: a changed book, a broken plan, a restarted runner, and the lab that is being prepared. */
import { signal } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { duration } from '../../base/duration.ts';
import type { LabPreparation } from '../../cluster/services/messages.ts';
import { ask, store } from './runner.ts';
import { isPageOld, isPlanBroken, type State } from './state.ts';
import { storedToken } from './token.ts';
import { Button, useAnnounced, withCode } from './ui.tsx';

const START = import.meta.env.KFS_CLUSTER ? 'npm start' : 'kfs start --book .';

const newestToken = signal(storedToken());
addEventListener('storage', () => {
  newestToken.value = storedToken();
});

/** An author's page shows an edit by itself, but no step changes under the pointer, and nothing that is typed gets lost. */
function showsEdit(state: State): boolean {
  const isBusy = document.querySelector('dialog[open], :is(input, textarea, select):focus') !== null;
  const path = decodeURI(location.pathname).replace(/\/?$/, '/');
  return state.site?.edited?.includes(path) === true && !isPageOld(state) && !isBusy;
}

/** Any other reload is left to the reader, who may be in the middle of something. */
function noticeOf(state: State, token: string): [label: string, words: string, reload?: boolean] | undefined {
  const { link, site, planProblem } = state;
  const [runner, book] = ['The runner has restarted', 'The book has changed'];
  if (link === 'token-wrong')
    return (newestToken.value ?? token) === token
      ? [
          runner,
          `${runner}, and your progress is safe. Open the URL that it printed last, or type \`${START}\` to see that URL again.`,
        ]
      : [runner, `${runner}, and another tab has its new URL. Reload this page to connect.`, true];
  if (planProblem)
    return [
      'The plan has a problem',
      `The plan has a problem, so no step can run${isPlanBroken(state) ? '' : ' on its machines'}. ${planProblem}`,
    ];
  if (site?.state === 'building') return [book, `${book}, and the runner is building its pages.`];
  if (site?.state === 'failed') return [book, `The runner couldn't build the pages. ${site.message}`];
  if (site?.state === 'broken')
    return [book, `The book has an error, so you still see the last working version. ${site.message}`];
  return site || isPageOld(state) ? [book, 'The new pages are ready.', true] : undefined;
}

export function Notices({ token }: { token: string }) {
  const { lab, link, site } = store.value;
  const reloads = useMemo(() => showsEdit(store.value), [site]);
  useLayoutEffect(() => {
    if (reloads) location.reload();
  }, [site]);
  const [label, words = '', reload] = (!reloads && noticeOf(store.value, token)) || [];
  useAnnounced(words);
  useAnnounced(import.meta.env.KFS_CLUSTER && lab ? labWords(lab) : '');
  return (
    <>
      {label && (
        <section class={`kfs-site-notice ${link === 'token-wrong' ? 'restarted' : ''}`} aria-label={label}>
          <p>{withCode(words)}</p>
          {reload && (
            <Button look="primary" act={() => location.reload()}>
              Reload
            </Button>
          )}
        </section>
      )}
      {import.meta.env.KFS_CLUSTER && lab && <Lab key={lab.state} lab={lab} />}
    </>
  );
}

/** The failure that the reader has put away. */
const PUT_AWAY = 'kfs.lab';
const FAREWELL_MS = 12_000;

function labWords(lab: LabPreparation): string {
  if (lab.state === 'working')
    return 'The runner is preparing a lab machine. You can read the book meanwhile.';
  if (lab.state === 'ready') return lab.text;
  return `${lab.impossible ? "This computer can't run a lab" : "The lab couldn't be prepared"}: ${lab.message}`;
}

function Lab({ lab }: { lab: LabPreparation }) {
  // That a computer can't is told once. What has failed is told again at the runner's next start.
  const news =
    lab.state === 'failed' ? `${lab.impossible ? '' : `${store.value.server} `}${lab.message}` : lab.state;
  const [putAway, setPutAway] = useState(localStorage.getItem(PUT_AWAY));
  useEffect(() => {
    if (lab.state === 'ready') setTimeout(() => setPutAway(news), FAREWELL_MS);
  }, []);
  if (putAway === news) return null;
  const hide = () => [localStorage.setItem(PUT_AWAY, news), setPutAway(news)];
  return (
    <section class="kfs-lab-notice" aria-label="The lab" data-state={lab.state}>
      {lab.state === 'working' ? (
        <>
          <p>
            {`Preparing a lab machine · ${lab.percent}\u00a0%`}
            {lab.leftMs !== undefined && ` · about ${duration(lab.leftMs)} left`}
          </p>
          <progress max={100} value={lab.percent} aria-label="Preparation of the lab" />
          <p class="kfs-lab-detail">{lab.text ? `${lab.what}: ${lab.text}` : lab.what}</p>
        </>
      ) : (
        <p>{labWords(lab)}</p>
      )}
      {lab.state === 'failed' && (
        <>
          {lab.next && <p>What you can do: {lab.next}</p>}
          {lab.impossible && (
            <p>
              Without a lab, you can read the book and run all steps for the workstation. With your own
              machines in the plan, everything works.
            </p>
          )}
          <p class="kfs-lab-actions">
            <Button look="primary" act={() => ask({ type: 'lab.retry' })}>
              Try again
            </Button>
            <Button look="quiet" act={hide}>
              Hide
            </Button>
          </p>
        </>
      )}
    </section>
  );
}
