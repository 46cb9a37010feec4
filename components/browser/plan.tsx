/**
 * The plan as a form over the reader's own file. Every key asks the runner what the file would be: the same
 * messages as `kfs plan check`, and the finished steps that a change would make stale, before anything is saved.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { PlanView } from '../../cluster/services/messages.ts';
import { announce } from './announce.ts';
import { conflictOf, type Draft, editsOf, NO_DRAFT, rebased, withEdit } from './plan-draft.ts';
import { labelOf, valueAt } from './plan-edits.ts';
import { problemWords } from './plan-field.tsx';
import { fieldOf, Sections } from './plan-form.tsx';
import { ask, store, useAnswer } from './runner.ts';
import { Button, withCode } from './ui.tsx';

const MOST_STALE = 12;

export default function Plan() {
  const [draft, setDraft] = useState(NO_DRAFT);
  const {
    value: view,
    problem,
    set,
  } = useAnswer({ type: 'plan.view', edits: editsOf(draft) }, store.value.cells);
  const focus = useRef<string | undefined>(undefined);
  const isEdited = draft.edits.length > 0;
  useLayoutEffect(() => {
    if (focus.current) document.querySelector<HTMLElement>(focus.current)?.focus();
    focus.current = undefined;
  }, [view]);
  useLayoutEffect(() => {
    window.onbeforeunload = isEdited ? event => event.preventDefault() : null;
  }, [isEdited]);
  if (!view) return <p role="alert">{withCode(problem ?? '')}</p>;

  const { problems, exists, file, gone } = view;
  const conflict = conflictOf(draft, view);
  const edit = (edits: Draft['edits'], next?: string) => {
    setDraft(last => edits.reduce((all, each) => withEdit(all, view, each), last));
    focus.current = next;
  };
  const save = async () => {
    const saved = await ask({
      type: 'plan.save',
      edits: editsOf(draft),
      digest: (draft.base ?? view).digest,
    });
    if (!saved) return;
    set(saved);
    // What was typed meanwhile stays.
    setDraft(last => rebased({ edits: last.edits.filter(each => !draft.edits.includes(each)) }, saved));
    announce('The plan is saved.');
  };
  const general = problems.filter(({ path }) => !fieldOf(view, path));
  const canSave = problems.length === 0 && !conflict && (isEdited || !exists) && store.value.link === 'on';
  return (
    <>
      <form class="kfs-plan" noValidate onSubmit={event => event.preventDefault()}>
        <p class="kfs-count">
          {exists ? 'The file is ' : 'There is no plan yet. This is a proposal. Save writes it to '}
          <code>{file}</code>.
          {problems.length > 0 && ` It has ${problems.length} problem${problems.length > 1 ? 's' : ''}.`}
        </p>
        <ul class="kfs-problems" tabindex={-1} hidden={general.length === 0}>
          {general.map(each => (
            <li>{withCode(`Line ${each.line}: ${problemWords(each)}`)}</li>
          ))}
        </ul>
        <Sections view={view} draft={draft} edit={edit} />
        <div class="kfs-plan-foot" tabindex={-1}>
          <div
            class={`kfs-stale ${conflict || problem || problems[0] || view.stale[0] ? 'some' : ''}`}
            role="status"
          >
            {problem && <p>{withCode(problem)}</p>}
            {conflict ? (
              <>
                <p>The file has changed since you began to edit:</p>
                <ul>
                  {conflict.map(change => (
                    <li>{withCode(change)}</li>
                  ))}
                </ul>
                {gone.length > 0 && <p>Your changes to {gone.join(', ')} no longer apply.</p>}
              </>
            ) : (
              obstacle(view) || staleness(view) || (isEdited && 'No finished step becomes stale.')
            )}
          </div>
          <div class="kfs-actions">
            {conflict && <Button act={() => setDraft(rebased(draft, view))}>Keep both changes</Button>}
            <Button disabled={!isEdited} act={() => setDraft(NO_DRAFT)}>
              Discard changes
            </Button>
            <Button type="submit" look="primary" disabled={!canSave} act={save}>
              Save
            </Button>
          </div>
        </div>
      </form>
      <details class="kfs-fold">
        <summary>The file as it will be</summary>
        <pre class="kfs-file" tabindex={0}>
          {view.text}
        </pre>
      </details>
    </>
  );
}

/** Beside the disabled Save, because the field with the problem may be far away. */
function obstacle(view: PlanView) {
  const [problem, ...more] = view.problems;
  if (!problem) return undefined;
  const path = fieldOf(view, problem.path);
  const machine = path?.[0] === 'machines' && valueAt(view.fields, [...path.slice(0, 2), 'name']);
  const go = () => {
    const target = document.querySelector<HTMLElement>(
      path ? `[data-path="${path.join('.')}"] :is(input, select)` : '.kfs-problems',
    );
    target?.closest('details')?.setAttribute('open', '');
    target?.focus({ preventScroll: true });
    target?.scrollIntoView({ block: 'center' });
  };
  return (
    <p>
      {withCode(
        `You can’t save yet: ${problem.message}${more.length > 0 ? ` (and ${more.length} more)` : ''}. `,
      )}
      <Button act={go}>
        Go to {path ? `${labelOf(path)}${machine ? ` of ${machine}` : ''}` : `line ${problem.line}`}
      </Button>
    </p>
  );
}

const staleness = ({ stale }: PlanView) =>
  stale.length > 0 && (
    <>
      <p>{`Saving makes ${stale.length} finished ${stale.length === 1 ? 'step' : 'steps'} stale:`}</p>
      <ul>
        {stale.slice(0, MOST_STALE).map(({ step, subject }) => (
          <li>{withCode(`\`${step}\` on ${subject}`)}</li>
        ))}
        {stale.length > MOST_STALE && <li>and {stale.length - MOST_STALE} more</li>}
      </ul>
    </>
  );
