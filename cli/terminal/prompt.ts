import { KfsError } from '../../base/errors.ts';

export async function prompt<T>(
  left: string,
  ask: (prompts: typeof import('@inquirer/prompts')) => Promise<T>,
): Promise<T> {
  return ask(await import('@inquirer/prompts')).catch((cause: Error) => {
    throw cause.name === 'ExitPromptError' ? new KfsError('interrupted', left, { cause }) : cause;
  });
}
