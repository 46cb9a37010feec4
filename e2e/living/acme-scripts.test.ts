/** The scripts of the chapter on public certificates that need neither lego nor a cluster. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

const ENV = {
  KFS_STATE: '/usr/local',
  KFS_PUBLIC_DOMAIN: 'home.example.test',
  KFS_DOOR_ADDRESS: '127.0.0.1',
};

test('a command gets the credentials as they are written, and its output never has them', async () => {
  const value = String.raw`p$ss/w*rd="a b"\[&`;
  const seen = await onMachine(
    `${steps('acme-wrapper')}
printf '# A comment.\\n\\nTTL=120\\nTOKEN=%s' "$VALUE" > credentials
with-credentials . sh -c 'test "$TOKEN" = "$VALUE" && printenv TTL TOKEN >&2; exit 3' || echo "status $?"
with-credentials . jq --null-input --raw-output '"https://host/?key=" + (env.TOKEN | @uri)'`,
    { ...ENV, VALUE: value },
  );
  assert.deepEqual(seen, ['120', '$TOKEN', 'status 3', 'https://host/?key=$TOKEN']);
});

test('a line of another form is refused by its number, and is never printed', async () => {
  const lines = [
    'secret',
    'export A=secret',
    'A="secret"',
    "A='secret'",
    'A = secret',
    'A=secret ',
    'A=secret\r',
    'A=',
    'A=secret  # until May',
  ];
  const seen = await onMachine(
    `${steps('acme-wrapper')}
with-credentials . echo ran || true
printf 'GOOD=one\\n%s\\n' "$LINES_OF_FILE" > credentials
with-credentials . echo ran || true`,
    { ...ENV, LINES_OF_FILE: lines.join('\n') },
  );
  assert.match(seen[0]!, /^write the credentials .* into \.\/credentials$/);
  assert.deepEqual(
    seen.slice(1).map(line => /line (\d+): write NAME=VALUE/.exec(line)?.[1]),
    lines.map((_, index) => String(index + 2)),
  );
  assert.doesNotMatch(seen.join(), /secret/);
});

test('a file that a variable names is read from beside the credentials, and its token is hidden too', async () => {
  const seen = await onMachine(
    `${steps('acme-wrapper')}
mkdir pod; echo 'TOKEN_FILE=/home/reader/token' > pod/credentials
with-credentials pod echo ran || true
printf not/for/logs > pod/token
with-credentials pod sh -c 'echo "$TOKEN_FILE" "$(cat "$TOKEN_FILE")" "$LEGO_DISABLE_CNAME_SUPPORT"'
echo LEGO_DISABLE_CNAME_SUPPORT=false >> pod/credentials
with-credentials pod printenv LEGO_DISABLE_CNAME_SUPPORT`,
    ENV,
  );
  assert.deepEqual(seen, [
    'copy the file that TOKEN_FILE names into pod',
    'pod/token $TOKEN_FILE true',
    'false',
  ]);
});

test('the alert comes in the last quarter of the served certificate, also while the door is down', async () => {
  const seen = await onMachine(
    `${steps('acme-status')}
stand_in date 'test "$*" != +%s || set -- --date="$DAY days" +%s; exec /usr/bin/date "$@"'
serve() {
  openssl req -x509 -newkey ed25519 -noenc -keyout key -out crt -subj /CN=x -days "$1" -addext "subjectAltName=DNS:$2" 2> /dev/null
  openssl s_server -accept 443 -cert crt -key key -www > /dev/null 2>&1 &
  await_port 443
}
stop() { kill $!; wait $! || true; }
on_day() { said=$(DAY=$1 sh -eu /run/etc/kfs/cluster.d/acme.sh 2>&1) && echo "ok $said" || echo "BAD $said"; }
on_day 0
serve 45 "*.$KFS_PUBLIC_DOMAIN"; on_day 33; on_day 34; stop
on_day 33; on_day 46
serve 90 "*.$KFS_PUBLIC_DOMAIN"; on_day 67; on_day 68; stop
serve 365 default.traefik; on_day 0`,
    ENV,
  );
  const [expires, down] = ['the public certificate expires on DAY', " (Traefik doesn't respond)"];
  assert.deepEqual(
    seen.map(line => line.replace(/\d{4}-\d\d-\d\d/, 'DAY')),
    [
      `BAD no certificate for front-door.home.example.test${down}`,
      `ok ${expires}`,
      `BAD renewal is overdue: ${expires}`,
      `ok ${expires}${down}`,
      `BAD renewal is overdue: ${expires}${down}`,
      `ok ${expires}`,
      `BAD renewal is overdue: ${expires}`,
      'BAD no certificate for front-door.home.example.test',
    ],
  );
});
