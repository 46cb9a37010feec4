/**
 * Loaded by every page. With a runner behind it, the page's steps come alive; without one it follows the
 * reader's route, and nothing is asked of anyone.
 */
import { effect } from '@preact/signals';
import { type FunctionComponent, render } from 'preact';
import { Chapter } from './chapter.tsx';
import { watchFolds } from './folds.tsx';
import { Connection, callDock, dockCall, Pages } from './header.tsx';
import { Notices } from './notices.tsx';
import { followReader } from './reading/page.tsx';
import { hasRunner } from './reading/reader.ts';
import { Ring } from './ring.tsx';
import { connect, linkState, store } from './runner.ts';
import { followSeries } from './series.tsx';
import { goingSteps } from './series-view.ts';
import { addControls } from './step.tsx';
import { dropToken, hasTokenInAddress, takeToken } from './token.ts';
import { mounted } from './ui.tsx';

/** Views that fill an empty element. Each is fetched only by the pages that have its element. */
const VIEWS: Record<string, () => Promise<{ default: FunctionComponent }>> = {
  'kfs-matrix': () => import('./matrix.tsx'),
  'kfs-overview': () => import('./overview.tsx'),
  'kfs-replay': () => import('./replay.tsx'),
  ...(import.meta.env.KFS_CLUSTER && {
    'kfs-certificates': () => import('./certificates.tsx'),
    'kfs-newcomers': () => import('./newcomers.tsx'),
    'kfs-plan': () => import('./plan.tsx'),
    'kfs-stuck': () => import('./stuck.tsx'),
  }),
};

const all = (selector: string) => document.querySelectorAll<HTMLElement>(selector);

function start(): void {
  // A new URL that differs only in its token doesn't load the page again.
  addEventListener('hashchange', () => hasTokenInAddress() && location.reload());
  const token = takeToken();
  const root = document.documentElement;
  hasRunner.value = token !== null;
  effect(() => {
    if (hasRunner.value) root.dataset.runner = 'on';
    else delete root.dataset.runner;
  });
  followReader();
  for (const host of all('kfs-continue'))
    void import('./cover.tsx').then(({ addProgress }) => addProgress(host));
  for (const host of all('kfs-routes [data-route]'))
    void import('./cover.tsx').then(({ addChoice }) => addChoice(host));
  if (!token) return;
  effect(() => {
    // Some other program has this address now: the page is a book again.
    if (linkState.value !== 'no-runner') return;
    dropToken(token);
    hasRunner.value = false;
  });
  connect(token);
  addViews(token);
  watchFolds();
  followSeries();
  // The steps' rows push down what the address points to.
  const stop = effect(() => {
    if (linkState.value !== 'on') return;
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    if (navigation?.type === 'navigate') requestAnimationFrame(() => all(':target')[0]?.scrollIntoView());
    stop();
  });
  const { title } = document;
  effect(() => {
    const [first] = goingSteps(store.value);
    document.title = first?.isCalling ? `${first.cell.step} is ${first.words} | ${title}` : title;
  });
  addEventListener('keydown', event => {
    if (event.key !== '`' || !event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    callDock();
  });
  effect(() => {
    if (dockCall.value || sessionStorage.getItem('kfs.dock')) void import('./dock.tsx');
  });
}

function addViews(token: string): void {
  for (const link of all('a[data-chapter]')) link.append(mounted(<Ring slug={link.dataset.chapter!} />));
  const page = all('a[data-chapter][aria-current="page"]')[0]?.dataset.chapter;
  const content = all('kfs-step')[0]?.closest('.sl-markdown-content');
  if (page) content?.prepend(mounted(<Chapter page={page} />, 'kfs-chapter', 'not-content'));
  all('header .right-group')[0]?.prepend(mounted(<Connection />));
  for (const contents of all('.book-contents')) contents.prepend(mounted(<Pages />));
  document.body.append(mounted(<Notices token={token} />));
  for (const step of all('kfs-step:not(kfs-exercise *)')) addControls(step);
  for (const host of all('kfs-exercise'))
    void import('./exercise.tsx').then(({ addPanel }) => addPanel(host));
  for (const [tag, load] of Object.entries(VIEWS))
    for (const host of all(tag)) void load().then(({ default: View }) => render(<View />, host));
}

start();
