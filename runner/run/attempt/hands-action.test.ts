import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook } from '../../book/compile.ts';
import { CHECKOUT } from '../../state.ts';
import { handsAction, secondsAway } from './hands-action.ts';

const { steps } = await compileBook(CHECKOUT);

test('the first comment names what a driver can do', () => {
  assert.equal(handsAction('# cut: pull the plug\n# and wait\n'), 'cut');
  assert.equal(handsAction('\n#power-on: press the button\n'), 'power-on');
});

test('what is no such word is for a person only', () => {
  assert.equal(handsAction('# label the cable: red\n'), undefined);
  assert.equal(handsAction('# explode: now\n'), undefined);
  assert.equal(handsAction('# Pull the plug.\n# cut: too late\n'), undefined);
});

test('the lab can do every hands step of this book that is not left to a person', () => {
  const byHand = steps.filter(step => step.handsMs !== undefined && !step.notRun);
  assert.ok(byHand.length > 0);
  assert.deepEqual(
    byHand.filter(step => handsAction(step.text) === undefined).map(step => step.id),
    [],
  );
});

test('the comments say how long a fault lasts, also across lines', () => {
  assert.equal(secondsAway('# cut: pull the plug. Wait three minutes, put it back\n'), 180);
  assert.equal(secondsAway('# cut-others: pull the plugs. Count to\n# ninety, then count to ten\n'), 90);
  assert.equal(secondsAway('# power-on: press the button\n'), undefined);
});

test('each fault of this book says how long it lasts', () => {
  const faults = steps.filter(step => step.handsMs !== undefined && step.drill);
  assert.deepEqual(
    faults.filter(step => secondsAway(step.text) === undefined).map(step => step.id),
    [],
  );
});
