/** The route that the reader has chosen. The pages and the terminal share it through the state directory. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { replaceFile } from '../../base/replace-file.ts';
import type { Manifest, Route } from '../book/manifest.ts';
import { routeNamed } from '../book/routes.ts';
import type { StatePaths } from '../state.ts';

/** Undefined means the whole book, also if this edition no longer has the route. */
export function chosenRoute({ routes }: Manifest, paths: StatePaths): Route | undefined {
  const name = existsSync(paths.route) ? readFileSync(paths.route, 'utf8').trim() : undefined;
  return routes?.find(route => route.name === name);
}

export function chooseRoute(manifest: Manifest, paths: StatePaths, name: string): Route {
  const route = routeNamed(manifest, name);
  mkdirSync(paths.root, { recursive: true, mode: 0o700 });
  replaceFile(paths.route, `${name}\n`);
  return route;
}
