import assert from 'node:assert/strict';
import { test } from 'node:test';
import { placesOf } from '../../runner/book/rules/step-place.ts';
import { PLACES } from '../plan/plan.ts';

test("the book's places are the plan's", () => assert.deepEqual(placesOf(), [...PLACES]));
