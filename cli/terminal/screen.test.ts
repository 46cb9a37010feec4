import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Screen } from './screen.ts';

/** What is written while `work` is done, on a terminal or into a file. */
function written(isTTY: boolean, work: (screen: Screen) => void): string {
  const pieces: Buffer[] = [];
  const write = (piece: string | Uint8Array) => pieces.push(Buffer.from(piece as string)) > 0;
  work(new Screen({ isTTY, write } as unknown as NodeJS.WriteStream));
  return Buffer.concat(pieces).toString();
}
const bytes = (text: string) => Buffer.from(text);

test("a step's last line without an end is neither erased nor glued to ours", () => {
  for (const isTTY of [true, false])
    assert.equal(
      written(isTTY, screen => {
        screen.output(bytes('Password: '));
        screen.status('… ask (n1)');
        screen.tell('done\n');
        screen.output(bytes('whole\n'));
        screen.tell('done\n');
      }),
      'Password: \ndone\nwhole\ndone\n',
    );
});

test('the line that names what runs gives way to output, and is for a terminal', () => {
  const work = (screen: Screen) => {
    screen.status('… ask (n1)');
    screen.output(bytes('x\n'));
  };
  assert.equal(written(true, work), '… ask (n1)\r\x1b[Kx\n');
  assert.equal(written(false, work), 'x\n');
});

test('what steps have changed at the terminal is put right, and nothing else', () => {
  const after = (...output: string[]) =>
    written(true, screen => {
      for (const piece of output) screen.output(bytes(piece));
      screen.restore();
      screen.restore();
    }).slice(output.join('').length);
  assert.equal(after('\x1b[?25l10 %\n'), '\x1b[?25h\x1b>\x1b[0m');
  assert.equal(after('\x1b[?10', '49;1000hvi\n'), '\x1b[?1049l\x1b[?1000l\x1b>\x1b[0m');
  assert.equal(after('\x1b[?25l', '10 %\x1b[?25h\n'), '');
});

test('in a pipe or a file, the alternate screen ends before our next line', () => {
  const text = written(false, screen => {
    screen.output(bytes('\x1b[?1049htop\n'));
    screen.tell('done\n');
  });
  assert.equal(text, '\x1b[?1049htop\n\x1b[?1049l\x1b>\x1b[0mdone\n');
});
