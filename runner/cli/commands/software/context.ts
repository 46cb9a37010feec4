/** What the commands of `kfs software` are given by the program that has them. */
import type { Command } from 'commander';
import type { Report } from '../../../../software/builder/cache.ts';

export interface SoftwareContext {
  /** The mirror's folder in the state directory. */
  mirror: string;
  json: boolean;
  report: Report;
}

export type Context = (command: Command) => SoftwareContext;
