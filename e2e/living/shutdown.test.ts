/** The book's `kfs-shutdown` for three machines in one network namespace. Each has an address and a port 22 of its own. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

const ADDRESSES = '127.0.0.11 127.0.0.12 127.0.0.13';

/** `stop pods` takes `BUSY` seconds. The third machine is dead, so nothing listens there. */
const SCRIPT = `${steps('shutdown-unit')}
stand_in umount :
stand_in systemctl 'case "$*" in
  *pods*) sleep "$BUSY" ;;
  *csi-rbd*) echo "$NAME unmounts" >> /run/test/log ;;
  *ssh*) kill "$SSHD" ;;
  poweroff*) echo "$NAME is off" >> /run/test/log ;;
esac'
sed -i 's|/usr/bin/systemctl|systemctl|' /usr/local/sbin/kfs-shutdown
for n in 1 2; do
  python3 -m http.server --bind "127.0.0.1$n" 22 &> /dev/null &
  sshd[n]=$!
  until (: < "/dev/tcp/127.0.0.1$n/22") 2> /dev/null; do sleep 0.1; done
done
NAME=quick BUSY=0 SSHD=\${sshd[1]} kfs-shutdown ${ADDRESSES} > /dev/null &
NAME=busy BUSY=3 SSHD=\${sshd[2]} kfs-shutdown ${ADDRESSES}
wait
cat log`;

test('no machine switches off before all have unmounted, and nobody waits for a dead one', async () => {
  const lines = await onMachine(SCRIPT, { KFS_ADDRESSES: ADDRESSES });
  assert.deepEqual(lines.slice(-4, -2), ['quick unmounts', 'busy unmounts']);
  assert.deepEqual(lines.slice(-2).sort(), ['busy is off', 'quick is off']);
  assert.doesNotMatch(lines.join('\n'), /after 18\d s/);
});
