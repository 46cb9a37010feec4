/** `kfs software …` and `kfs mirror …`. */

import type { Command } from 'commander';
import { registerBuild } from './software/build.ts';
import { registerMirror } from './software/mirror.ts';
import { registerNews } from './software/news.ts';
import { registerTools } from './software/tools.ts';

export function register(program: Command): void {
  const software = program
    .command('software')
    .description("build the cluster's programs from source, and verify them");
  registerBuild(software);
  registerNews(software);
  registerTools(software);
  registerMirror(program);
}
