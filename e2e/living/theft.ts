/** A thief's copies of the keys open the lab's cluster before the page After a theft, and not afterwards. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UP } from '../book/book-lab.ts';
import { lacking } from '../book/trial.ts';
import { loseEverything, repositoryOf } from './restored.ts';
import type { TestCluster } from './trials.ts';

/** The reader's own key would be tried next, so only ssh's log tells which one has opened the machine. */
const LOGIN = `login() { ssh -F "$KFS_SSH_CONFIG" -v -S none -i "$1" n1 true 2>&1 | grep "Server accepts key: $1"; }`;

const STEAL = `cp -a "$KFS_PKI" "$KFS_STATE/ssh/id_ed25519" .
kubectl create token default -n book --duration=24h > token
backup-machine cat /etc/ceph/ceph.client.admin.keyring > keyring
kubectl apply -n book -f - <<< '---
{ apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
  metadata: { name: stored-token, annotations: { kubernetes.io/service-account.name: default } } }'`;

/** Prints a line for each key. */
const TRY = `${LOGIN}
try() { if said=$("$2" "$3" 2>&1); then echo "$1 opens"; else echo "$1 is refused: $(tail -n 1 <<< "$said")"; fi; }
api() { kfs lab exec -- curl -sSf --noproxy '*' --cacert "$KFS_PKI/kubernetes/anchor.crt" "https://$KFS_API_ADDRESS:6443/api" "$@"; }
certificate() { api --cert "$PWD/$1.crt" --key "$PWD/$1.key"; }
token() { sed 's/^/Authorization: Bearer /' "$1" > header; api --header "@$PWD/header"; }
keyring() { backup-machine sh -c 'umask 077; cat > /run/stolen; ceph --keyring=/run/stolen --connect-timeout=20 fsid' < "$1"; }
passphrase() { backup-machine kfs-restic --password-file=/dev/stdin cat config --no-lock < "$1"; }
try 'the admin certificate' certificate pki/people/admin
try "a service account's token" token token
try 'the token for nodes' token pki/secrets/bootstrap-token
try "Ceph's key" keyring keyring
try 'the login key' login "$PWD/id_ed25519"
try 'the passphrase' passphrase pki/restic/passphrase`;

export async function replaceLoginKey(cluster: TestCluster): Promise<void> {
  await cluster.shell(
    `${LOGIN}\ncp "$KFS_STATE/ssh/id_ed25519" "$KFS_HOME/stolen"; login "$KFS_HOME/stolen"`,
  );
  await cluster.steps('replace', 'login-key');
  await cluster.shell(`${LOGIN}\nfails login "$KFS_HOME/stolen"; login "$KFS_STATE/ssh/id_ed25519"`);
}

export async function replaceAllKeys(cluster: TestCluster): Promise<string[]> {
  using loot = mkdtempDisposableSync(join(tmpdir(), 'kfs-stolen-'));
  const asThief = (script: string) => cluster.shell(`cd '${loot.path}'\n${script}`);
  const before = await asThief(`${STEAL}\n${TRY}`);
  if (before.includes('is refused')) return [before];
  const old = repositoryOf(cluster.paths);
  await cluster.kfs('backup', 'now');
  await loseEverything(cluster);
  await cluster.kfs(...UP);
  const { status, output } = await cluster.attemptSteps('restore', 'everything', '--new-keys');
  const after = await asThief(`${TRY}
kubectl get secret stored-token -n book -o 'jsonpath={.data.token}' | base64 -d > renewed; token renewed
digests() { find "$1" -type f -exec sha256sum {} + | cut -c -64 | sort -u; }
echo "files that have stayed: [$(comm -12 <(digests pki) <(digests "$KFS_PKI"))]"
kfs backup check --all`);
  return [
    ...lacking(
      `${output}status ${status}`,
      /book\/desk +NO +files are lost: \/photo/,
      /data-ledger-0 +yes/,
      /status 1$/,
    ),
    ...lacking(after, /^(?!.* opens)/s, /have stayed: \[\]/),
    ...(repositoryOf(cluster.paths) === old ? ['the repository is the old one'] : []),
    ...(await cluster.changes('the machine', "etcd's cluster", "Ceph's cluster")),
  ];
}
