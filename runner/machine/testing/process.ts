/** A second runner: another node process with a machine of its own, that a test can kill. */
import { on } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';

/** How another process makes the same machine: a module of this folder, and an expression with its exports. */
export interface Recipe {
  module: string;
  expression: string;
}

/** `code` is a module's text that has `machine`. */
export function anotherProcess({ module, expression }: Recipe, code: string) {
  const url = new URL(`file://${join(import.meta.dirname, '..', module)}`).href;
  const text = `import * as made from ${JSON.stringify(url)}; const machine = made.${expression}; ${code}`;
  const child = execa(process.execPath, ['--input-type=module', '-e', text], {
    stderr: 'inherit',
    reject: false,
  });
  return {
    /** Resolves when it has printed a line with this text. */
    async said(text: string): Promise<void> {
      for await (const [line] of on(createInterface(child.stdout), 'line', { close: ['close'] }))
        if (line.includes(text)) return;
      throw new Error(`it ended without saying ${text}`);
    },
    async kill(): Promise<void> {
      child.kill('SIGKILL');
      await child;
    },
  };
}
