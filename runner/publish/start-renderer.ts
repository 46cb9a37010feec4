/** Starts the build that `kfs start` serves from. It has no port: `components/build/resident.ts` responds over a pipe. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import type { RenderedPage, Renderer } from '../server/renderer.ts';
import { buildFolder, startAstro, withAstroLock } from './build-site.ts';

type Request = { type: 'page'; path: string } | { type: 'update'; edited: string[] } | { type: 'write' };
export type Question = Request & { id: number };
export type Answer = { id: number; value?: unknown; problem?: string };

/** Resolves when it can render pages. The signal ends it, then and later. */
export async function startRenderer(book: string, signal: AbortSignal): Promise<Renderer> {
  const aside = (await buildFolder()).path;
  const [out, assets] = [join(aside, 'site'), join(aside, 'assets')];
  const closing = new AbortController();
  const options = { book, base: '/', out, signal: AbortSignal.any([signal, closing.signal]) };
  let ended: Promise<unknown> = Promise.resolve();
  const close = async () => {
    closing.abort();
    await ended.catch(() => {});
    await rm(aside, { recursive: true, force: true });
  };

  // Once the bundle is built, Astro no longer reads what the lock protects.
  const { child } = await withAstroLock(async () => {
    const astro = await startAstro(options, join(aside, 'cache'), assets);
    ended = astro.ended.then(() => Promise.reject(new KfsError('interrupted', 'the build has ended')));
    await Promise.race([ended, astro.child.getOneMessage().catch(() => ended)]);
    return astro;
  }, options.signal).catch(async error => {
    await close();
    throw error;
  });

  const waiting = new Map<number, PromiseWithResolvers<unknown>>();
  let asked = 0;
  const listen = async () => {
    for await (const { id, value, problem } of child.getEachMessage() as AsyncIterable<Answer>)
      if (problem === undefined) waiting.get(id)?.resolve(value);
      else waiting.get(id)?.reject(new KfsError('book-invalid', problem));
    await ended;
  };
  listen().catch(error => {
    for (const answer of waiting.values()) answer.reject(error);
  });
  async function ask<T>(request: Request): Promise<T> {
    const [id, answer] = [++asked, Promise.withResolvers<unknown>()];
    waiting.set(id, answer);
    const sent = child.sendMessage({ ...request, id }).catch(() => ended);
    const [value] = await Promise.all([answer.promise, sent]).finally(() => waiting.delete(id));
    return value as T;
  }
  return {
    assets,
    page: path => ask<RenderedPage | undefined>({ type: 'page', path }),
    update: edited => ask<boolean>({ type: 'update', edited }),
    write: () => ask({ type: 'write' }).then(() => out),
    close,
  };
}
