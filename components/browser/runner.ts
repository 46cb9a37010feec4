/** This page's runner: its state as a signal, and the ways to ask it. */
import { computed, signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import type { AskType, Question, Replies } from '../../cluster/services/messages.ts';
import { announce } from './announce.ts';
import { Link, RefusedError } from './link.ts';
import { firstState, reduce } from './state.ts';
import { withNext } from './words.ts';

export const store = signal(
  firstState(document.querySelector<HTMLMetaElement>('meta[name="kfs-book"]')?.content ?? ''),
);
export const linkState = computed(() => store.value.link);
const book = computed(() => store.value.book);

let link: Link | undefined;

export function connect(token: string): void {
  link = new Link(
    token,
    message => {
      store.value = reduce(store.peek(), message);
    },
    state => {
      store.value = { ...store.peek(), link: state };
    },
  );
}

/** Only elements that were made because a runner answered call this. */
export function runner(): Link {
  if (!link) throw new Error('no runner');
  return link;
}

/** Asks, and says a refusal aloud; undefined then. */
export async function ask<T extends AskType>(
  question: Question<T>,
  say: (message: string) => void = announce,
): Promise<Replies[T] | undefined> {
  try {
    return await runner().ask(question);
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    say(withNext(error.message, error.next));
    return undefined;
  }
}

/**
 * The answer to a question that changes nothing. It's asked again when the question, the connection, the book, the plan,
 * or `again` changes, and after `pauseMs` while the page is visible. The last answer stays until the next one comes.
 */
export function useAnswer<T extends AskType>(
  question: Question<T> | undefined,
  again?: unknown,
  pauseMs?: number,
) {
  const [answer, setAnswer] = useState<{ value?: Replies[T]; at?: number; problem?: string }>({});
  const set = (value: Replies[T] | undefined) => value === undefined || setAnswer({ value, at: Date.now() });
  const isOn = linkState.value === 'on';
  useEffect(() => {
    if (!question || !isOn) return;
    let isCurrent = true;
    let timer: number | undefined;
    const say = (problem: string) => isCurrent && setAnswer(last => ({ ...last, problem }));
    const look = async () => {
      const value = pauseMs && document.hidden ? undefined : await ask(question, say);
      if (!isCurrent) return;
      set(value);
      if (pauseMs) timer = setTimeout(look, pauseMs);
    };
    void look();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [JSON.stringify(question), isOn, book.value, again, pauseMs]);
  return { ...answer, set };
}
