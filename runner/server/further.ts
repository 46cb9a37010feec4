/** What a book's pages may ask beyond running its steps. Whoever starts the server supplies it. */
import type { z } from 'zod';
import { asked } from '../protocol/parse.ts';

export interface FurtherServices {
  questions: FurtherQuestion[];
  /** Further fields of the state that a page gets when it connects. */
  state(): object;
  /** `send` tells all pages of a change to that state. */
  subscribe(send: (message: { type: string }) => void): void;
  /** Throws if the machine is known to be off, so that nobody waits for ssh. */
  assertOn(machine: string): Promise<void>;
  close(): Promise<void>;
}

export interface FurtherQuestion {
  type: string;
  schema: z.ZodType;
  /** Gets only what `schema` has accepted. Returns the reply, or throws why there is none. */
  answer(ask: never): unknown;
}

export const question = <Fields extends z.ZodRawShape>(
  type: string,
  fields: Fields,
  answer: (ask: z.infer<z.ZodObject<Fields>>) => unknown,
): FurtherQuestion => ({ type, schema: asked(type, fields), answer });
