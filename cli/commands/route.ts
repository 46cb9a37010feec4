/** `kfs route`: lists the ways through the book, and chooses one. */
import type { Command } from 'commander';
import { compileBook } from '../../runner/book/compile.ts';
import { routeTime } from '../../runner/progress.ts';
import { chooseRoute, chosenRoute } from '../../runner/run/chosen-route.ts';
import { globals } from '../context.ts';
import { printResult } from '../terminal/result.ts';

const HELP = `
The route decides what kfs run and kfs status mean without a name, and where
Continue leads on the pages. You can change to a longer route at any time.
Nothing that you have done is lost. On any route, kfs run also sets up the
optional chapters that your plan names.`;

export function register(cli: Command): void {
  cli
    .command('route')
    .argument('[name]', 'the route to follow from now on')
    .addHelpText('after', HELP)
    .action(async (name: string | undefined, _flags: object, command: Command) => {
      const context = globals(command);
      const manifest = await compileBook(context.book);
      if (name !== undefined) chooseRoute(manifest, context.paths, name);
      const { routes = [] } = manifest;
      const chosen = chosenRoute(manifest, context.paths);
      const lines = routes.map(
        route =>
          `${route.name}${route === chosen ? ' (your route)' : ''}: ${routeTime(route)}\n  ${route.about}`,
      );
      const next = chosen ? 'To continue: kfs run' : 'To choose one: kfs route NAME';
      const text = routes.length > 0 ? [...lines, '', next].join('\n') : 'This book has no routes.';
      printResult(context, { chosen: chosen?.name ?? null, routes }, text);
    });
}
