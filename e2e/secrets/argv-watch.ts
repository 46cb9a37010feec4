/**
 * The command lines of all processes, here and on the machine, looked at again and again while the book runs. Who lives
 * for less than the pause between two looks may be missed: the lint rule is what sees every step's text.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { numbersIn, textOf } from '../../lab/machine/proc.ts';

const PAUSE_MS = 50;
const RECONNECT_MS = 2000;
/**
 * Runs as root on the machine, until the connection ends; one process, and each line once. It must not slow the book:
 * who is new may become another program soon and is looked at for two seconds, who is old every two.
 */
const LOOK = `$| = 1;
for (my $pass = 0; ; $pass++) {
  my %now;
  for my $folder (glob "/proc/[0-9]*") {
    my $looks = $now{$folder} = ($before{$folder} // 0) + 1;
    next if $looks > 20 and $pass % 20;
    open my $handle, "<", "$folder/cmdline" or next;
    local $/;
    my $line = <$handle> // "";
    $line =~ tr/\\0\\n/  /;
    print "$line\\n" unless $seen{$line}++;
  }
  %before = %now;
  select undef, undef, undef, 0.1;
}
`;

export interface ArgvWatch {
  /** Ends it. What was seen, each line once. */
  end(): Promise<{ here: string; machine: string }>;
}

export function watchArguments(sshConfig: string, machine: string): ArgvWatch {
  const stopped = new AbortController();
  const { signal } = stopped;
  const [here, there] = [new Set<string>(), new Set<string>()];
  const repeat = async (pause: number, look: () => unknown) => {
    for (; !signal.aborted; await sleep(pause)) await look();
  };
  const work = Promise.all([
    repeat(PAUSE_MS, () => {
      for (const pid of numbersIn('/proc')) here.add(textOf(`/proc/${pid}/cmdline`));
    }),
    // The machine comes and goes; there is a way to it only once the book has made one.
    repeat(RECONNECT_MS, async () => {
      const ssh = execa({
        input: LOOK,
        stderr: 'ignore',
        buffer: false,
        reject: false,
        cancelSignal: signal,
      });
      const options = ['-F', sshConfig, '-o', 'BatchMode=yes', '-o', 'ControlPath=none', '-T'];
      for await (const line of ssh`ssh ${options} ${machine} sudo nice perl -`) there.add(line);
    }),
  ]);
  return {
    async end() {
      stopped.abort();
      await work;
      return { here: [...here].join('\n').trim(), machine: [...there].join('\n') };
    },
  };
}
