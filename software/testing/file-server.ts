/** A directory on the loopback interface, whose server can break off, ignore ranges, and tell what it was asked. */
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import sirv from 'sirv';
import { listen } from '../listen.ts';

export async function fileServer(t: TestContext, folder: string) {
  const files = sirv(folder, { dev: true });
  const state = { url: '', asked: [] as string[], ranges: true, half: '' as '' | 'stall' | 'cut' };
  const server = createServer((request, response) => {
    state.asked.push(`${request.url} ${request.headers.range ?? ''}`.trim());
    if (!state.ranges) delete request.headers.range;
    const { half } = state;
    if (!half) return files(request, response);
    state.half = '';
    const bytes = readFileSync(join(folder, request.url!));
    response.writeHead(200, { 'content-length': bytes.length });
    response.write(bytes.subarray(0, bytes.length / 2), () => half === 'cut' && request.socket.end());
  });
  const { port, close } = await listen(server, '127.0.0.1', 0);
  t.after(close);
  return Object.assign(state, { url: `http://127.0.0.1:${port}`, close });
}
