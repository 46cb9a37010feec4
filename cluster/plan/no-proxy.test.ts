import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';
import { statePaths } from '../../runner/state.ts';
import { environmentFor, renderEnv } from './environment.ts';
import { noProxyFor } from './no-proxy.ts';
import { planIn } from './testing/parsed.ts';
import { ONE } from './testing/plans.ts';

const step = environmentFor(planIn(ONE), statePaths('/state'), 'workstation');
const DIRECT =
  'localhost,127.0.0.1,::1,kfs.home.arpa,n1,192.0.2.0/24,10.244.0.0/16,10.96.0.0/16,192.0.2.10,192.0.2.20,192.0.2.21';

test("the runner and cluster.env add the same hosts to a person's own exceptions, once", async () => {
  const cases: [Record<string, string>, string][] = [
    [{}, ''],
    [{ https_proxy: 'p' }, DIRECT],
    [{ ALL_PROXY: 'p', NO_PROXY: 'own' }, `own,${DIRECT}`],
    [{ http_proxy: 'p', no_proxy: 'own' }, `own,${DIRECT}`],
    [{ HTTPS_PROXY: 'p', no_proxy: '*' }, '*'],
  ];
  for (const [env, hosts] of cases) {
    assert.deepEqual(noProxyFor(step, env), hosts ? { no_proxy: hosts, NO_PROXY: hosts } : {});
    const input = `${renderEnv(step).repeat(2)}printenv no_proxy NO_PROXY || true`;
    const { stdout } = await execa('/bin/sh', ['-eu'], { input, env, extendEnv: false });
    assert.equal(stdout, hosts && `${hosts}\n${hosts}`);
  }
});
