import assert from 'node:assert/strict';
import { test } from 'node:test';
import { builtWith, manifest } from '../../cluster/testing/book.ts';
import { alerts, applications, backup, lab } from '../../cluster/testing/plan.ts';
import { optionalSteps, shortestWay } from './shortest-way.ts';
import { inSuites } from './sources.ts';

/** These only look like steps. */
const OTHER_NAMES = /^(kfs-.*|first-(edition|pages)|node-pty|metrics-server)$/;

test('the book has each step, page, and chapter that a suite names', () => {
  const names = new Set(manifest.steps.flatMap(({ id, page, chapter }) => [id, page, chapter]));
  const prefixes = new Set([...names].map(name => /^[a-z-]+\/|^[a-z]+-/.exec(name)?.[0]));
  const named = inSuites(/'(([a-z-]+\/|[a-z]+-)[a-z-]+)'/g).filter(({ match }) => prefixes.has(match[2]));
  assert.ok(named.length > 100);
  assert.deepEqual(
    named
      .filter(
        ({ match: [, name] }) =>
          !names.has(name!) && !names.has(`one-machine/${name}`) && !OTHER_NAMES.test(name!),
      )
      .map(({ file, match }) => `${file}: ${match[1]}`),
    [],
  );
});

test('the shortest way, and the optional chapters after it, lack no step that they need', async () => {
  const plan = lab({
    ...{ backup, alerts, operators: ['cloudnative-pg'], metrics: { days: 30, gibibytes: 2 } },
    applications: { ...applications, public: { domain: 'example.org', provider: 'dnsupdate', server: '' } },
    gitops: { repository: 'ssh://git@10.77.0.2/apps', hostKey: '', branch: 'main', namespaces: ['feeds'] },
  });
  const what = [...shortestWay(manifest, 'proof-shop-open', 1), ...optionalSteps(manifest)];
  const { refusals, ran } = await builtWith(plan, { what });
  assert.deepEqual(refusals, []);
  assert.ok(ran.includes('gitops-status n1'));
});
