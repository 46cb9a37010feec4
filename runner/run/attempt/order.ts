/**
 * The order of work of one run, from the check before to the check after. Each phase gives a verdict, or
 * undefined to go on. A run that an earlier runner left behind enters where the journal says it was.
 */

import { readTranscript, TranscriptWriter } from '../../journal/transcript.ts';
import type { Ending } from '../../machine/machine.ts';
import { ofLab } from '../../plan.ts';
import type { ActiveRun, Verdict } from '../active-run.ts';
import type { RunRecord } from '../cells/history.ts';
import type { Core } from '../core.ts';
import { refusal } from './conclude.ts';
import { guardErase } from './erase-guard.ts';
import { follow, recordExit, start, unheard, verdictOf } from './execute.ts';
import { exerciseRefusal } from './exercise.ts';
import { flushSubject } from './flush.ts';
import { secondFounding } from './founding.ts';
import { waitForHands } from './hands.ts';
import { inTurn } from './in-turn.ts';
import { checkFailed, type Looked, look, recordLook, settle, silence } from './look.ts';
import { see, waitForBoot } from './machine-seen.ts';
import { NEVER_STARTED, saysNeverStarted } from './never-started.ts';
import { newVersionRefusal } from './new-version.ts';
import { notReinstalled } from './not-reinstalled.ts';
import { unprovenNeed } from './unproven-need.ts';

export interface Asked {
  /** The machine's name as typed, for a step that destroys. */
  confirm?: string;
  /** The check must fail before the step. */
  prove?: boolean;
  /** What a step that destroys has made stays as long as its check holds, whatever has changed in the text or the plan. */
  keep?: boolean;
  /** It's a part of an upgrade or a restore, so it may change a version. */
  upgrades?: boolean;
  /** The check has just passed, while the series held the host. The run only records that. */
  looked?: Looked;
  /** In mode `check`: the check may take the step's time to settle. */
  settles?: boolean;
}

const STOPPED: Verdict = { outcome: 'stopped', reason: 'you stopped the step' };

/** A new run, from its beginning. */
export async function work(core: Core, active: ActiveRun, asked: Asked): Promise<Verdict> {
  const { step, fields } = active;
  const skipped = core.cells().barred(step);
  if (skipped) return { outcome: 'refused', reason: skipped };
  const untimely = step.exercise && (await exerciseRefusal(core, active));
  if (untimely) return untimely;
  if (step.kind === 'gate') return gate(core, active, asked);
  if (fields.mode === 'check') return recheck(core, active, asked);
  const upgrade =
    !asked.upgrades && newVersionRefusal(core.cells(), { step: step.id, subject: active.subject });
  if (upgrade) return refusal(upgrade);
  const rehearsal = refuseRehearsal(core, active);
  if (rehearsal) return rehearsal;
  const before = step.kind === 'step' ? await checkBefore(core, active, asked) : undefined;
  if (before) return before;
  const founded = await secondFounding(core, active);
  if (founded) return founded;
  // Only now: a machine that was installed over the network has passed its check without the stick.
  const unprepared = step.handsMs !== undefined && unprovenNeed(core, active, need => need.byHand === true);
  if (unprepared) return refusal(unprepared);
  const unconfirmed = confirmation(core, active, asked);
  if (unconfirmed) return unconfirmed;
  return inTurn(core, active, async () => {
    if (step.handsMs !== undefined) return (await waitForHands(core, active)) ?? after(core, active);
    await fields.stay.lock(active.signal);
    return (await start(core, active)) ?? (await onHost(core, active));
  });
}

/** A run that was shipped: to its end, through the restart if it makes one, to the check after. */
export async function onHost(core: Core, active: ActiveRun): Promise<Verdict> {
  const ending = await follow(core, active);
  const output = endOfOutput(core, active.run);
  if (saysNeverStarted(active.run, output)) return NEVER_STARTED;
  const verdict = verdictOf(active, ending, output);
  if (verdict && !restartExplains(active, ending)) return verdict;
  const checked = await afterJob(core, active);
  return checked.outcome === 'check-failed'
    ? { ...checked, reason: checked.reason + unheard(ending) }
    : checked;
}

/** Goes on after the job of a run has ended well. */
export async function afterJob(core: Core, active: ActiveRun): Promise<Verdict> {
  const record = core.history.run(active.run);
  if (active.step.reboots && !record?.rebooting?.to) {
    const verdict = await waitForBoot(core, active, bootBefore(core, active, record));
    if (verdict) return verdict;
  }
  return after(core, active);
}

/** The check after: decides whether what ran has done what it is for. */
export async function after(core: Core, active: ActiveRun): Promise<Verdict> {
  const { step, subject, machine } = active;
  const goesOffline = step.handsMs !== undefined || step.reboots;
  if (!step.check) return { outcome: 'done', reason: 'exit status 0' };
  if (!goesOffline) await flushSubject(core, active);
  const seen = goesOffline && subject !== 'workstation' ? () => seeSubject(core, active) : undefined;
  const options = { patient: !goesOffline, ...(seen && { before: seen }) };
  const looked = await settle(core, active, step.check.text, options);
  if (!looked) return STOPPED;
  await recordLook(core, active, 'after', looked);
  if (!looked.holds) return checkFailed(looked);
  const done: Verdict = { outcome: 'done', reason: `the step ran, and its check passes on ${machine.name}` };
  return (await notReinstalled(core, active)) ?? done;
}

/** The shortcut: what holds already is proven, not run. Never for what is stale. */
async function checkBefore(core: Core, active: ActiveRun, asked: Asked): Promise<Verdict | undefined> {
  const { step, subject, fields } = active;
  const stale = core.cells().stale({ step: step.id, subject });
  // What an earlier run has made holds: on a machine that joins, the same check can still show that it may fail.
  const prove = asked.prove && core.cells().folded({ step: step.id, subject }).provenAt === undefined;
  const keeps = asked.keep === true && step.destroys !== undefined;
  const again = fields.mode === 'force' || (stale !== undefined && !keeps);
  if (!step.check || (!prove && again)) return undefined;
  const looked = await lookOrSilence(active, step.check.text);
  if (!looked) return STOPPED;
  await recordLook(core, active, 'before', looked);
  if (!looked.holds) return guardErase(core, active, looked);
  if (!prove)
    return {
      outcome: 'proven',
      reason: stale === undefined ? 'the check already passes' : dataStays(active, stale),
    };
  return {
    outcome: 'check-failed',
    reason: 'the check passes before the step has run, so it proves nothing',
  };
}

const dataStays = ({ step, subject }: ActiveRun, stale: string) =>
  `the step has changed (${stale}), but its check passes, so ${step.destroys} stays as it is (to run the step anyway: \`kfs run ${step.id} --force --destroy ${subject}\`)`;

/** A machine that a person is to switch on does not answer: its check does not hold, and that is all. */
async function lookOrSilence(active: ActiveRun, script: string): Promise<Looked | undefined> {
  if (active.unreachable) return silence(`${active.host} doesn't respond`);
  try {
    return await look(active, script);
  } catch (error) {
    if (active.step.handsMs === undefined || !(error instanceof Error)) throw error;
    return silence(error.message);
  }
}

async function recheck(core: Core, active: ActiveRun, asked: Asked): Promise<Verdict> {
  if (!active.step.check) return { outcome: 'refused', reason: 'this step has no check' };
  const { text } = active.step.check;
  const looked =
    asked.looked ??
    (await (asked.settles ? settle(core, active, text, { patient: false }) : look(active, text)));
  if (!looked) return STOPPED;
  await recordLook(core, active, 'recheck', looked);
  return looked.holds ? { outcome: 'proven', reason: 'the check passes' } : checkFailed(looked);
}

/** A gate's text is its check; what it prints is recorded like the output of a step. */
async function gate(core: Core, active: ActiveRun, asked: Asked): Promise<Verdict> {
  const began = performance.now();
  const looked = asked.looked ?? (await settle(core, active, active.step.text, { patient: false }));
  if (!looked) return STOPPED;
  await recordGate(core, active, looked, looked.durationMs ?? Math.round(performance.now() - began));
  const checking = active.fields.mode === 'check';
  await recordLook(core, active, checking ? 'recheck' : 'before', looked);
  if (looked.holds) return { outcome: checking ? 'proven' : 'done', reason: 'the requirement is met' };
  return {
    outcome: checking ? 'check-failed' : 'failed',
    reason: `the requirement isn't met (${looked.reason})`,
  };
}

async function recordGate(core: Core, active: ActiveRun, looked: Looked, durationMs: number): Promise<void> {
  const { run, fields } = active;
  using transcript = new TranscriptWriter(core.paths, run, { startedAt: fields.startedAt, ...fields.size });
  // It ran without a terminal; a terminal will show it.
  const bytes = Buffer.from(looked.output.replace(/\r?\n/g, '\r\n'));
  transcript.write(bytes);
  if (bytes.length > 0) await core.emit({ type: 'run.output', at: Date.now(), run, offset: 0, bytes });
  await recordExit(core, active, transcript, { status: looked.status, durationMs });
}

/** On a cluster that somebody means to keep, a rehearsal would stand for what was never done. */
function refuseRehearsal({ book }: Core, { step }: ActiveRun): Verdict | undefined {
  if (!step.labOnly || ofLab(book.plan)) return undefined;
  const real = book.alternatives(step).filter(({ labOnly }) => !labOnly);
  const instead = real.map(({ id }) => `\`${id}\``).join(' or ');
  const reason = `this step is a rehearsal for the lab's machines, but your plan has other machines${instead && `: run ${instead} instead`}`;
  return { outcome: 'refused', reason };
}

function confirmation(core: Core, active: ActiveRun, asked: Asked): Verdict | undefined {
  const { step, subject } = active;
  if (step.destroys === undefined || asked.confirm === subject) return undefined;
  const stale = core.cells().stale({ step: step.id, subject });
  const destroys = `this step destroys ${step.destroys}: type ${subject} to confirm`;
  const reason = stale === undefined ? destroys : `${destroys}, ${orKeep(step.id, stale)}`;
  return { outcome: 'refused', reason, code: 'confirmation-missing' };
}

/** Who has a newer edition of the book wants his disks as they are. */
const orKeep = (step: string, stale: string) =>
  `or accept the step and keep everything (\`kfs accept ${step}\`), because the step is done and only stale (${stale})`;

/** A restart ends the shell that asked for it, by a signal or without a word. */
function restartExplains(active: ActiveRun, ending: Ending): boolean {
  if (!active.step.reboots) return false;
  return (
    ending.how === 'interrupted' || (ending.how === 'exited' && (ending.status > 128 || ending.status === 0))
  );
}

function bootBefore(core: Core, active: ActiveRun, record: RunRecord | undefined): string {
  const own = active.host === active.subject ? record?.bootId : undefined;
  return record?.rebooting?.from ?? own ?? core.history.machine(active.subject)?.bootId ?? '';
}

async function seeSubject(core: Core, active: ActiveRun): Promise<void> {
  const seen = see(core, core.hosts.machine(active.subject), active.signal);
  // The check of a step `on="workstation"` runs there, whether or not the machine answers already.
  await (active.host === 'workstation' ? seen.catch(() => {}) : seen);
}

const endOfOutput = (core: Core, run: string): string => {
  const { total } = readTranscript(core.paths, run, 0, 0);
  const { bytes } = readTranscript(core.paths, run, Math.max(0, total - 2048), 2048);
  return Buffer.from(bytes).toString();
};
