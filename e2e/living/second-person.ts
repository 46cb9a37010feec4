/** `kfs kubeconfig --for`: what the person can do with the mirror's plain kubectl, before and after the access ends. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { parse } from 'yaml';
import { loadPlan } from '../../cluster/plan/load.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';

/** A namespace that the command creates, and one of the plan's sites. */
const [OWN, SITE] = ['second-person', 'hello'];

type Program = (words: string, input?: string) => Promise<string>;

/** Each program takes its words with `|` or spaces between them, and resolves with all that it prints. */
function sceneOf(state: string, signal: AbortSignal) {
  const paths = statePaths(state);
  const plan = loadPlan(paths.plan);
  const home = mkdtempSync(join(tmpdir(), 'kfs-person-'));
  const program =
    (...argv: string[]): Program =>
    async (words, input = '') => {
      const rest = words.split(words.includes('|') ? '|' : ' ');
      const options = { input, cwd: home, cancelSignal: signal, all: true, reject: false } as const;
      const { all, exitCode } = await execa(argv[0]!, [...argv.slice(1), ...rest], options);
      return `${all}\nstatus ${exitCode}`;
    };
  const plain = join(paths.mirror, 'kubernetes', plan.versions.kubernetes!, 'amd64/kubectl');
  return {
    home,
    paths,
    domain: plan.domain,
    kfs: program(join(CHECKOUT, 'kfs'), '--state', state, 'kubeconfig'),
    admin: program(join(paths.bin, 'kubectl')),
    holderOf: (file: string) =>
      program('env', '--ignore-environment', `HOME=${home}`, plain, `--kubeconfig=${file}.config`),
  };
}
type Scene = ReturnType<typeof sceneOf>;

const OK = /status 0$/;

const expect = async (output: Promise<string>, pattern: RegExp) => assert.match(await output, pattern);

async function eventually(ask: () => Promise<string>, pattern: RegExp): Promise<void> {
  for (let attempt = 0; attempt < 30 && !pattern.test(await ask()); attempt++) await sleep(2000);
  await expect(ask(), pattern);
}

/** Rejects with the first promise that isn't kept. Without `nodes`, no pod has to start. */
export async function secondPerson(state: string, signal: AbortSignal, nodes = true): Promise<string[]> {
  const scene = sceneOf(state, signal);
  try {
    await refusesNamespaces(scene);
    await expect(scene.kfs(`--for|Zoë  Test|-n|${OWN}|--expires|2 weeks|--memory|1 GB|first.config`), OK);
    await worksInside(scene, nodes);
    await staysInside(scene);
    await keepsToItsSites(scene);
    await ends(scene);
    return [];
  } finally {
    await scene.kfs('--revoke|Zoë Test');
    await scene.admin(`delete namespace ${OWN} --ignore-not-found --wait=false`);
    await scene.admin(
      `delete resourcequota,limitrange shared shared-no-priority -n ${SITE} --ignore-not-found`,
    );
    await scene.admin(`label namespace ${SITE} kfs/shared-`);
    rmSync(scene.home, { recursive: true });
  }
}

async function refusesNamespaces({ kfs, admin }: Scene): Promise<void> {
  const ask = () => kfs(`--for Test -n ${OWN}`);
  await expect(kfs('--for Test -n kube-system'), /belongs to the cluster.*status 3$/s);
  await expect(admin(`create clusterrolebinding ${OWN} --clusterrole=view --serviceaccount=${OWN}:ui`), OK);
  const refusal = await ask();
  await admin(`delete clusterrolebinding ${OWN}`);
  assert.match(refusal, /permissions in the whole cluster/);
  await expect(admin(`create namespace ${OWN}`), OK);
  await admin(`label namespace ${OWN} pod-security.kubernetes.io/enforce=privileged`);
  await expect(ask(), /allows privileged pods/);
  await expect(admin(`label namespace ${OWN} pod-security.kubernetes.io/enforce-`), OK);
}

async function worksInside({ holderOf, domain, home, paths, kfs }: Scene, nodes: boolean): Promise<void> {
  const person = holderOf('first');
  const text = readFileSync(join(home, 'first.config'), 'utf8');
  assert.ok(!text.includes(paths.root), 'the file refers to the state directory');
  const claims = parse(text).users[0].user.token.split('.')[1];
  const { exp, iat } = JSON.parse(Buffer.from(claims, 'base64url').toString());
  assert.equal(exp - iat, 14 * 86_400);
  await expect(kfs('--list'), RegExp(`Zoë Test +${OWN} +${new Date(exp * 1000).toISOString().slice(0, 10)}`));
  await expect(person('create serviceaccount own'), OK);
  await expect(person('create secret generic own --from-literal=a=b'), OK);
  const image = `--image=registry.${domain}:5000/toolbox:1.37.0`;
  await expect(
    person(`run own ${image} --overrides={"spec":{"serviceAccountName":"own"}} --command -- sleep 3600`),
    OK,
  );
  await expect(person('get pod own -o jsonpath={..limits.memory}'), /^256Mi/);
  if (!nodes) return;
  await expect(person('wait pod/own --for=condition=Ready --timeout=5m'), OK);
  await expect(person('exec own -- test -s /var/run/secrets/kubernetes.io/serviceaccount/token'), OK);
}

async function staysInside({ holderOf }: Scene): Promise<void> {
  const person = holderOf('first');
  const pod = (spec: object) =>
    `run more --image=none --dry-run=server --override-type=strategic --overrides=${JSON.stringify({ spec })}`;
  const refusals: [string, RegExp][] = [
    ['get secrets -n kube-system', /Forbidden/],
    ['get serviceaccounts -n kfs-people', /Forbidden/],
    ['delete resourcequota shared', /Forbidden/],
    ['patch resourcequota shared -p {"spec":{"hard":{"pods":"99"}}}', /Forbidden/],
    ['delete limitrange shared', /Forbidden/],
    [`label namespace ${OWN} pod-security.kubernetes.io/enforce=privileged`, /Forbidden/],
    ['create rolebinding own --clusterrole=view --serviceaccount=default:default', /forbidden/],
    ['create token own', /only pods get tokens/],
    ['create service nodeport own --tcp=80', /exceeded quota/],
    [pod({ hostNetwork: true }), /violates PodSecurity/],
    [pod({ priorityClassName: 'system-node-critical' }), /exceeded quota: shared-no-priority/],
    [
      pod({ containers: [{ name: 'more', resources: { limits: { memory: '1Gi' } } }] }),
      /exceeded quota.*limits.memory=1Gi/,
    ],
  ];
  for (const [words, refusal] of refusals) await expect(person(words), refusal);
}

async function keepsToItsSites({ kfs, holderOf, admin, domain }: Scene): Promise<void> {
  await expect(
    kfs(`--for|Zoë Test|-n|${SITE}|site.config`),
    RegExp(`sites +hello.${domain}.*status 0$`, 's'),
  );
  const ingress = (options: string) => holderOf('site')(`create ingress test --dry-run=server ${options}`);
  const rule = `--rule=hello.${domain}/a*=hello:80`;
  await expect(ingress(rule), OK);
  for (const other of [
    `--rule=news.${domain}/=a:80`,
    `--rule=*.${domain}/=a:80`,
    '--rule=/=a:80',
    '--default-backend=a:80',
  ])
    await expect(ingress(`${rule} ${other}`), /must name a site of this namespace, which has hello\./);
  await expect(ingress(`${rule},tls=own`), /leave out tls.secretName/);
  await expect(
    ingress(`${rule} --annotation=traefik.ingress.kubernetes.io/router.priority=9`),
    /no annotations/,
  );
  await expect(ingress(`--rule=hello.${domain}/a\`b*=hello:80`), /plain paths/);
  await expect(holderOf('site')('auth can-i create httproutes.gateway.networking.k8s.io'), /^no$/m);
  for (const kind of ['httproutes', 'storageclasses'])
    await eventually(
      () => holderOf('site')('auth can-i --list'),
      RegExp(`^${kind}\\S* .*\\[get list watch]`, 'm'),
    );
  await admin(`annotate --overwrite namespace ${SITE} kfs/hosts=former`);
  await expect(kfs('--list'), RegExp(`the plan has other sites for ${SITE}`));
  await expect(kfs(`--revoke|ZOË TEST|-n|${SITE}`), OK);
  await expect(holderOf('site')('get pods'), /Forbidden|Unauthorized/);
  await expect(holderOf('first')('get pods'), OK);
}

/** The API server remembers a valid token for ten seconds. The permissions end at once. */
async function ends({ kfs, holderOf, admin }: Scene): Promise<void> {
  const again = (file: string) => kfs(`--for|Zoë Test|-n|${OWN}|${file}.config`);
  await admin(`create rolebinding wide -n ${OWN} --clusterrole=admin --serviceaccount=${OWN}:own`);
  await expect(kfs('--list'), /no longer safe to share: the RoleBinding wide/);
  await admin(`delete rolebinding wide -n ${OWN}`);
  await expect(again('second'), /1Gi of memory.*The earlier file no longer works/s);
  await expect(holderOf('first')('get pods'), /Forbidden|Unauthorized/);
  await expect(holderOf('second')('get pods'), OK);
  await expect(kfs('--revoke|Zoe Test'), /did you mean Zoë Test\?.*status 3$/s);
  await expect(kfs('--revoke|zoë test'), OK);
  await expect(holderOf('second')('get pods'), /Forbidden|Unauthorized/);
  await expect(again('third'), OK);
  await expect(holderOf('third')('get pod own'), OK);
  for (const file of ['first', 'second']) await eventually(() => holderOf(file)('get pods'), /Unauthorized/);
  await expect(admin(`delete namespace ${OWN} --timeout=5m`), OK);
  await eventually(() => holderOf('third')('get pods'), /Unauthorized/);
  assert.doesNotMatch(await kfs('--list'), /Zoë/);
}
