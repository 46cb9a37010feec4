import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withColours, withoutColours } from './printed.ts';

test('of what a terminal obeys only colours are printed again', () => {
  const red = '\x1b[1;31mred\x1b[0m';
  assert.equal(withColours(`a ${red}\x1b[?25l\x1b[c\x1b[6n\x1b]0;title\x07 b\x07`), `a ${red} b\x1b[0m`);
  assert.equal(withColours('\x1b[?1049h\x1b[2J\x1b[Hplain\r\n'), 'plain\n');
  assert.equal(withoutColours(`a ${red}`), 'a red');
});

test('of a line that was written over, the last text is left', () => {
  assert.equal(withColours('10 %\r20 %\r\r\n\r30 %\r'), '20 %\n30 %');
});
