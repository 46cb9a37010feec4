/** The runner's messages, with those that the cluster adds. The browser imports this file, so it has only types. */
import type * as runner from '../../runner/protocol/messages.ts';
import type { LabPreparation, LabSwitch } from '../in-lab/messages.ts';
import type { ExplainedMachine } from '../observe/explain/model/model.ts';
import type { Health, PodReport } from '../observe/health/model.ts';
import type { LiveTrace } from '../observe/trace/model.ts';
import type { CertificateSummary } from '../pki/summary.ts';
import type { PlanEdit, PlanValue, PlanView } from './plan-view.ts';

export type * from '../in-lab/messages.ts';
export type * from '../observe/health/model.ts';
export type * from '../observe/trace/model.ts';
export type * from './plan-view.ts';
export type { CertificateSummary };

export type Ask =
  | runner.Ask
  | { type: 'plan.view'; request: number; edits: PlanEdit[] }
  /** The fields that follow from a machine's report. `erase` has the serial numbers that the reader has confirmed. */
  | { type: 'plan.report'; request: number; text: string; erase: string }
  | { type: 'plan.save'; request: number; edits: PlanEdit[]; digest: string }
  | { type: 'certificates'; request: number }
  | { type: 'explain'; request: number; machine: string }
  /** How many machines may join that the plan doesn't have; with `count`, so many more during the next hour. */
  | { type: 'newcomers'; request: number; count?: number }
  | { type: 'stuck'; request: number; retry?: boolean }
  /** The runner asks the machines only as long as a page keeps sending this. */
  | { type: 'health'; request: number }
  | { type: 'trace'; request: number; action: 'look' | 'start' | 'stop' }
  | { type: 'pod'; request: number; namespace: string; name: string }
  | { type: 'lab.switch'; request: number; machine: string; action: LabSwitch }
  /** Prepares the lab again after it failed. */
  | { type: 'lab.retry'; request: number };

export interface Replies extends runner.Replies {
  stuck: { machines: StuckMachine[] };
  'plan.view': PlanView;
  /** `notes` say why these disks were chosen. */
  'plan.report': { fields: Record<string, PlanValue | null>; notes: string[] };
  'plan.save': PlanView;
  certificates: { certificates: CertificateSummary[]; folder: string };
  explain: ExplainedMachine;
  /** `until`: ISO 8601. `serving`: machines are welcome, and the service that starts them runs. */
  newcomers: { left: number; until: string; serving: boolean };
  /** null while there is no plan. */
  health: Health | null;
  pod: PodReport;
  trace: LiveTrace;
  'lab.switch': null;
  'lab.retry': null;
}
export type AskType = Ask['type'];
/** A request before it has its number. */
export type Question<T extends AskType> = Omit<Extract<Ask, { type: T }>, 'request'> & { type: T };

export interface ClusterState {
  /** While a lab is made ready, or has failed to be. */
  lab: LabPreparation | null;
}
export type ServerMessage = runner.ServerMessage | ({ type: 'lab' } & ClusterState);

/** A machine whose joining gets no further. Times are ISO 8601. */
export interface StuckMachine {
  machine: string;
  kind: 'failed' | 'stuck' | 'stopped';
  cell?: { step: string; subject: string };
  reason: string;
  since: string;
  retryAt?: string;
}
