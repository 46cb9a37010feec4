/** `kfs software …` and `kfs mirror …`. */

import type { Command } from 'commander';
import { registerBuild } from './software/build.ts';
import { registerNews } from './software/news.ts';
import { registerPack } from './software/pack.ts';
import { registerTools } from './software/tools.ts';

export function register(cli: Command): void {
  const software = cli.command('software');
  registerBuild(software);
  registerNews(software);
  registerPack(software);
  registerTools(software);
}
