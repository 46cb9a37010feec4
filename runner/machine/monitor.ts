/** Signs of life, and a small script again and again, over one channel that stays open. */
import { KfsError } from '../../base/errors.ts';
import type { Carrier } from './carrier.ts';
import type { Monitor } from './machine.ts';
import { exportLines } from './text.ts';

const PING_MS = 1000;

export async function monitor(carrier: Carrier, wanted: Monitor, signal: AbortSignal): Promise<never> {
  const env = Buffer.from(exportLines(wanted.env));
  const text = Buffer.from(`${wanted.script}\n`);
  const channel = await carrier.open(signal);
  let endedAt: number | undefined;
  const timer = setInterval(() => {
    const isDue = endedAt !== undefined && wanted.due(performance.now() - endedAt);
    if (isDue) endedAt = undefined;
    channel.send(isDue ? 'run\n' : '\n');
  }, PING_MS);
  try {
    channel.send(`monitor ${env.length} ${text.length}\n`, env, text, 'go\nrun\n');
    for (;;) {
      const word = await channel.word(signal);
      if (word === null) throw carrier.broken(channel);
      if (word.startsWith('failed')) throw new KfsError('refused', `${carrier.name}: ${word}`);
      const isResult = word.startsWith('result');
      if (isResult) endedAt = performance.now();
      wanted.heard(isResult ? word.slice('result '.length).replaceAll('\t', '\n') : undefined);
    }
  } finally {
    clearInterval(timer);
    channel.destroy();
  }
}
