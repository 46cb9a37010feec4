/** What a run would do and why, from the journal alone. */
import type { RunMode } from '../../events.ts';
import { newVersionRefusal } from '../attempt/new-version.ts';
import { keyOf } from '../cells/subjects.ts';
import type { Core } from '../core.ts';
import type { Foreseen, Selection } from '../runner.ts';
import { whyDue } from './due.ts';
import { isFinished, isOvertaken } from './finished.ts';
import { expand } from './selection.ts';
import { destroying } from './series.ts';

export function foresee(core: Core, selection: Selection, mode: RunMode): Foreseen[] {
  const erasing = new Set(destroying(core, selection).map(keyOf));
  const chapters = Map.groupBy(expand(core.book, core.cells(), selection), ({ step }) => step.chapter);
  return [...chapters.values()].flatMap(chapter => {
    const finished = isFinished(core, chapter, selection, { mode });
    return chapter.flatMap(planned =>
      planned.subjects.map((subject): Foreseen => {
        const { step } = planned;
        const ref = { step: step.id, subject };
        const due = whyDue(core, planned, subject) ?? (mode === 'force' ? 'you added --force' : undefined);
        const erases = step.destroys !== undefined && (mode === 'force' || erasing.has(keyOf(ref)));
        if (due === undefined) {
          const hasCheck = step.kind === 'step' || step.kind === 'gate';
          const checks = hasCheck && (!finished || isOvertaken(core, step, subject));
          return { ...ref, does: checks ? 'check' : 'nothing' };
        }
        // What a step that destroys has made stays, whatever its check says.
        if (step.destroys !== undefined && !erases) return { ...ref, does: 'check' };
        const why = newVersionRefusal(core.cells(), ref) ? `${due}; needs kfs upgrade` : due;
        return { ...ref, does: 'run', why, ...(erases && { destroys: step.destroys }) };
      }),
    );
  });
}
