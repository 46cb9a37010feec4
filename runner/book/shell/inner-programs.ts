/** The Python and shell programs inside a step, as their interpreters receive them. */
import { isScalar, parseAllDocuments, type Scalar, visit } from 'yaml';
import { embeddedIn, type ProgramKind, programAfter, received, type Traced } from './embedded.ts';

export type InnerProgram = Traced & ProgramKind;

/** Stands for a value of the plan. A constant would make shellcheck warn of comparisons that never change. */
const SHELL_VALUE = '$KFS_VALUE';

export function innerPrograms(text: string): InnerProgram[] {
  const whole = embeddedIn(text).flatMap((embedded): InnerProgram[] => {
    const { language, exitsOnError = false } = embedded;
    if (language !== 'bash' && language !== 'sh' && language !== 'python') return [];
    return [{ language, exitsOnError, ...received(embedded, language === 'python' ? '0' : SHELL_VALUE) }];
  });
  return [...whole, ...containerCommandsIn(text)];
}

/** The programs in a step's YAML, in lists such as `command: [sh, -c, …]`. */
export const containerCommandsIn = (text: string): InnerProgram[] =>
  embeddedIn(text)
    .filter(({ language }) => language === 'yaml')
    .flatMap(embedded => containerCommands(received(embedded, SHELL_VALUE)));

function containerCommands(yaml: Traced): InnerProgram[] {
  const programs: InnerProgram[] = [];
  for (const document of parseAllDocuments(yaml.text))
    visit(document, {
      Seq(_key, { items }) {
        const [interpreter, option, program] = items.filter(item => isScalar(item));
        const kind = programAfter(String(interpreter?.value), String(option?.value));
        if (program && kind) programs.push({ ...kind, ...traceScalar(program, yaml) });
      },
    });
  return programs;
}

/** YAML removes indentation and quotes, so each line of the value is looked up in the source. */
function traceScalar(scalar: Scalar, yaml: Traced): Traced {
  const text = String(scalar.value);
  let from = scalar.range?.[0] ?? 0;
  const origins = text.split('\n').flatMap(line => {
    const found = yaml.text.indexOf(line, from);
    const start = found < 0 ? from : found;
    if (found >= 0) from = found + line.length;
    return Array.from({ length: line.length + 1 }, (_, column) => yaml.origins[start + column] ?? 0);
  });
  return { text, origins };
}
