import type { TestContext } from 'node:test';
import { type FixtureOptions, openFixtureWith } from '../../runner/run/testing/runner-fixture.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';

/** The runner's fixture, with the cluster's plan and variables. */
export const openFixture = (t: TestContext, options: FixtureOptions<Plan>) =>
  openFixtureWith(t, CLUSTER_RULES, options);
