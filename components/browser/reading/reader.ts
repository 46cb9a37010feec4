/** The reader's route: the runner's if there is one, and otherwise the one that the browser has saved. */
import { ways } from 'virtual:ways';
import { computed, signal } from '@preact/signals';
import { ask, store } from '../runner.ts';
import { routeOf } from '../standing.ts';
import { cellsOf } from '../state.ts';
import { BASE, canSave, save, saved } from './saved.ts';
import { continuation, stopsOf } from './way.ts';

export const hasRunner = signal(false);
export const canTick = computed(() => !hasRunner.value && canSave.value);
export const ticks = computed(() => (canTick.value ? saved.value.done : []));

export const route = computed(() =>
  ways.routes.find(({ name }) => name === (hasRunner.value ? store.value.route : saved.value.route)),
);

/** One string, so that the views below don't follow each message of the runner. */
const pagesWithWork = computed(() => {
  const state = store.value;
  const steps = routeOf(state)?.steps.flatMap(id => state.steps.get(id) ?? []) ?? [];
  const due = steps.filter(({ id, asked }) => !asked && cellsOf(state, id).length > 0);
  return [...new Set(due.map(({ page }) => page))].join();
});

/** The route's pages, or without a route all of them. */
export const stops = computed(() => {
  const whole = { name: '', title: '', pages: ways.pages.map(({ slug }) => slug) };
  return stopsOf(ways.pages, route.value ?? whole, pagesWithWork.value.split(','));
});

export const nextStop = () => continuation(stops.value, ticks.value, saved.value.last);

export const ticked = (some: { slug: string }[]) =>
  some.filter(({ slug }) => ticks.value.includes(slug)).length;

export const here = location.pathname.slice(BASE.length).replace(/\/?(index\.html)?$/, '');
const arrivedAt = `${here}/${location.hash}`;

/** This page's place on the route, or -1. Somebody who opens the ending's page at its top hasn't come to the end. */
export const place = computed(() =>
  stops.value.findIndex(({ slug, path, isEnding }) => (isEnding ? path === arrivedAt : slug === here)),
);

/** Resolves with whether the choice holds. */
export async function choose(name: string): Promise<boolean> {
  if (hasRunner.value) return (await ask({ type: 'route', name })) !== undefined;
  save(now => ({ route: name, last: now.route === name ? now.last : undefined }));
  return true;
}
