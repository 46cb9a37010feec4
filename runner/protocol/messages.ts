/**
 * What page and server say to each other. THIS FILE IS IMPORTED IN BOTH SERVER- AND BROWSER-SIDE CODE: types
 * and constants only. The server parses what it receives (`parse.ts`); the page trusts its own server.
 *
 * The page sends ids, digests, input bytes, and sizes, and never shell text. Every message
 * with a `request` number is answered once, by `reply` or by `refused`.
 */

import type { ErrorCode } from '../../base/errors.ts';
import type { Span, StepKind, Trouble } from '../book/manifest.ts';
import type { JournalEvent, Outcome } from '../events.ts';
import type { BriefCells } from './brief-cells.ts';
import type { ClientMessage } from './parse.ts';
import type { BookInfo, CellView, PlanInfo, RunInfo, SeriesInfo, ShellInfo, SiteInfo } from './views.ts';

export type { Cell, CellStatus, JournalEvent, Outcome, RunMode } from '../events.ts';
export type * from './views.ts';
export type { ClientMessage, Span, StepKind, Trouble };

/** Raised when an older page could not understand the server, or the other way round. */
export const VERSION = 2;

/** What a book page offers at the WebSocket handshake, beside `token.<hex>`. */
export const SUBPROTOCOL = 'kfs.v1';
export const TOKEN_PREFIX = 'token.';
/** Where the WebSocket is, and below it what can be fetched with the token. */
export const SOCKET_PATH = '/api/socket';
export const HELLO_PATH = '/api/hello';
export const RUNS_PATH = '/api/runs/';

/** Bytes of one stream that may be on their way, not yet acknowledged by the page. */
export const WINDOW = 1024 * 1024;
/** The page acknowledges after so many bytes. */
export const ACK_EVERY = 64 * 1024;
/** Largest message that the page may send. */
export const MAX_MESSAGE = 256 * 1024;

/** Close codes of the application, 4000 and up. */
export const CLOSE = { version: 4000, malformed: 4001, slow: 4002, stopping: 4003 } as const;

/** Why something was not done. Names are permanent. */
export type Refusal =
  | ErrorCode
  | 'bad-message'
  | 'bad-version'
  | 'run-unknown'
  | 'subject-unknown'
  | 'stream-unknown'
  | 'shell-unknown'
  | 'too-many'
  | 'busy'
  | 'plan-changed'
  | 'failed';

/** Refusals of the handshake and of HTTP, in the JSON body of a 4xx answer. */
export type AccessRefusal =
  | 'host-foreign'
  | 'origin-foreign'
  | 'token-missing'
  | 'token-wrong'
  | 'method'
  | 'not-found'
  | 'version'
  | 'too-many';

export interface Size {
  columns: number;
  rows: number;
}

/** What `reply.value` holds, by the type that was asked. */
export interface Replies {
  run: { run: string; outcome: Outcome; reason: string };
  series: { id: number };
  'series.check': { id: number };
  'series.preview': { destroying: { step: string; subject: string; destroys: string }[] };
  'series.stop': null;
  stop: null;
  hands: null;
  accept: null;
  values: { values: Record<string, string> };
  attach: { stream: number; offset: number };
  'attach.shell': { stream: number; offset: number };
  'shell.open': { shell: number };
  'shell.close': null;
  'run.info': RunInfo;
  'run.troubles': { troubles: Trouble[] };
  route: null;
  runs: { runs: RunInfo[] };
  ping: null;
}
export type Ask = Extract<ClientMessage, { request: number }>;
export type AskType = Ask['type'];
/** A request before it has its number. */
export type Question<T extends AskType> = Omit<Extract<Ask, { type: T }>, 'request'> & { type: T };

/** All that hangs on the book and the plan. */
export interface BookState {
  book: BookInfo;
  /** null while there is no plan. */
  plan: PlanInfo | null;
  /** Why the plan cannot be used, when its file is there. */
  planProblem: string | null;
  route: string | null;
  cells: (CellView | BriefCells)[];
}

/** All that the runner knows. A page gets it whole when it connects, and then each change. */
export interface RunnerState extends BookState {
  /** New at each start of the runner. */
  server: string;
  series: SeriesInfo | null;
  shells: ShellInfo[];
  site: SiteInfo | null;
}

export type ServerMessage =
  | ({ type: 'welcome'; version: typeof VERSION } & RunnerState)
  | ({ type: 'book' } & BookState)
  | { type: 'cells'; cells: CellView[] }
  | { type: 'event'; event: JournalEvent; cell?: CellView }
  | { type: 'series'; series: SeriesInfo | null }
  | { type: 'shells'; shells: ShellInfo[] }
  | { type: 'site'; site: SiteInfo }
  | { type: 'ended'; stream: number; offset: number }
  | { type: 'reply'; request: number; value: unknown }
  | { type: 'refused'; request?: number; reason: Refusal; message: string; next?: string };
