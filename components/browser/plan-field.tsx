/** One field of the plan's form: label, explanation from the schema, the problem with it below. */
import { useId } from 'preact/hooks';
import type { PlanProblem, PlanSchema, PlanValue } from '../../cluster/services/messages.ts';
import { labelOf, listOf, type Path } from './plan-edits.ts';
import { VERBATIM, withCode } from './ui.tsx';
import { withNext } from './words.ts';

interface Props {
  path: Path;
  schema: PlanSchema;
  value: PlanValue | null | undefined;
  typed: string | undefined;
  problems: PlanProblem[];
  change(value: PlanValue | null, typed?: string): void;
}

export function Field({ path, schema, value, typed, problems, change }: Props) {
  const id = useId();
  const isList = schema.type === 'array';
  const chosen = [value ?? []].flat().map(String);
  const text = typed ?? chosen.join(' ');
  // An empty field is no mistake before the reader has typed in it.
  const isAwaited = problems.length > 0 && typed === undefined && text === '' && !schema.enum;
  const described = { 'aria-describedby': `${id}-help ${id}-problem` };
  const common = {
    ...{
      id,
      ...described,
      'aria-invalid': problems.length > 0 && !isAwaited,
      'data-awaited': isAwaited || undefined,
    },
    onInput({ currentTarget: { value: typed } }: { currentTarget: { value: string } }) {
      const word = typed.trim();
      const isNumber = schema.type === 'integer' && /^\d+$/.test(word);
      change(isList ? listOf(word) : isNumber ? Number(word) : word || null, typed);
    },
  };
  const usual = typeof schema.default === 'object' ? undefined : schema.default?.toString();
  const choices = isList ? schema.items?.enum?.map(String) : undefined;
  const toggle = (choice: string) =>
    change(choices!.filter(each => chosen.includes(each) !== (each === choice)));
  return (
    <div class="kfs-field" data-path={path.join('.')}>
      {choices ? (
        <fieldset {...described}>
          <legend>{labelOf(path)}</legend>
          {choices.map(choice => (
            <label class="kfs-box">
              <input type="checkbox" checked={chosen.includes(choice)} onInput={() => toggle(choice)} />
              {choice}
            </label>
          ))}
        </fieldset>
      ) : (
        <>
          <label for={id}>
            {labelOf(path)}
            {isList && <span class="kfs-unit"> (separate several values with spaces)</span>}
          </label>
          {schema.enum ? (
            <select {...common} value={text || usual}>
              {schema.enum.map(each => (
                <option>{String(each)}</option>
              ))}
            </select>
          ) : (
            <input {...common} {...VERBATIM} value={text} placeholder={usual} />
          )}
        </>
      )}
      <p class="kfs-problem" id={`${id}-problem`} hidden={problems.length === 0}>
        {withCode(problems.map(problemWords).join(' '))}
      </p>
      <p class="kfs-help" id={`${id}-help`}>
        {schema.description?.replaceAll('`', '')}
      </p>
    </div>
  );
}

export const problemWords = ({ message, next }: PlanProblem): string =>
  withNext(
    message.replace(/^(the|there|this|two|no|a)\b/, word => word[0]!.toUpperCase() + word.slice(1)),
    next,
  );
