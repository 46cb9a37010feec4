/** The plan as its form shows and edits it. The browser imports this file, so it has only types. */

/**
 * One change of the plan in the form. null removes the field or the item. An item of a list is named as in
 * `PlanView.items`, never by its position. A name that begins with `+` adds an item.
 */
export interface PlanEdit {
  path: (string | { item: string })[];
  value: PlanValue | null;
}
export type PlanValue = string | number | boolean | PlanValue[] | { [key: string]: PlanValue };
export interface PlanProblem {
  /** Path of the field it is about; empty for the file as a whole. */
  path: (string | number)[];
  line: number;
  column: number;
  message: string;
  next: string;
}
/** What the form needs to know of a field, from the plan's JSON Schema. */
export interface PlanSchema {
  description?: string;
  type?: string;
  enum?: unknown[];
  default?: unknown;
  properties?: Record<string, PlanSchema>;
  required?: string[];
  items?: PlanSchema;
}
export interface PlanView {
  file: string;
  /** False while no file is there: the fields are then a proposal. */
  exists: boolean;
  /** sha256 hex over the file as read; a save names the one it is based on. Empty while there is none. */
  digest: string;
  /** The values in the file as it is. */
  saved: { [key: string]: PlanValue };
  /** By the path of a list, such as `machines`: what edits call its items. That's their name in the saved file. */
  items: Record<string, string[]>;
  /** The items that edits name, but the file no longer has. Those edits are left out. */
  gone: string[];
  /** The file's text as it would be after the edits. */
  text: string;
  /** What one machine more would be, or two, but for their MAC addresses; nothing while the plan is wrong. */
  joining: PlanValue[][];
  /** The values in it as written. */
  fields: { [key: string]: PlanValue };
  schema: PlanSchema;
  problems: PlanProblem[];
  /** Finished cells that would become stale. */
  stale: { step: string; subject: string }[];
}
