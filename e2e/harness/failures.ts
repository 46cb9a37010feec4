/** A line for each test that has failed or didn't end, to repeat below a long run. */
import { relative } from 'node:path';
import type { TestEvent } from 'node:test/reporters';

export function failuresIn({ type, data }: TestEvent): string[] {
  if (type === 'test:fail' && !data.todo) return [`${place(data)}: ${firstLine(data.details.error.message)}`];
  return type === 'test:interrupted' ? data.tests.map(test => `${place(test)}: didn't end`) : [];
}

/** A file that fails as a whole is a test with the name of the file. */
function place({ file = '', name }: { file?: string; name: string }): string {
  const path = relative('.', file);
  return path === name ? path : `${path}: ${firstLine(name)}`;
}

const firstLine = (text: string): string => text.split('\n')[0]!;
