import type { Transport } from '@wherry/client';
import { pause } from '@wherry/daemon';
import { type Crowd, DEFAULT_USER } from './client.ts';

/** Delay before retrying a failed request. It equals the Retry-After of an API server's 429. */
const RETRY_MS = 1000;
/** Delay between chunks when reading slowly. */
const SLOW_READ_MS = 1000;
/** More clients than this only make sense against a server whose work takes time. */
export const FEW_CLIENTS = 8;
/** A simulated server without a limit answers in no time. So many clients together leave this long between requests. */
const SIMULATED_EVERY_MS = 5;

/** A badly written client: it repeats its request as soon as it has the answer. */
export async function runLoop(crowd: Crowd, index: number, transport: Transport): Promise<void> {
  const { clock, signal, request, tally, isSimulated } = crowd;
  const isMany = isSimulated && request.clients > FEW_CLIENTS;
  while (!signal.aborted) {
    const atMs = clock.now();
    const readsOnlyStart = isMany && !request.path.includes('watch=true');
    const status = await send(crowd, transport, readsOnlyStart);
    if (signal.aborted && status === undefined) return;
    const tookMs = clock.now() - atMs;
    if (status !== undefined) tally.noteAnswer(status);
    tally.noteRequest(status === 200 ? { atMs, tookMs } : { atMs, failedAfterMs: tookMs }, status);
    tally.noteClient(index, status === 200);
    if (status !== 200) await pause(clock, RETRY_MS, signal);
    else if (isMany) await pause(clock, Math.max(0, request.clients * SIMULATED_EVERY_MS - tookMs), signal);
  }
}

/** @returns undefined if no complete response came, as is expected under overload */
async function send(crowd: Crowd, transport: Transport, readsOnlyStart: boolean): Promise<number | undefined> {
  const { clock, signal, request, tally } = crowd;
  const headers = { 'impersonate-user': request.user ?? DEFAULT_USER, 'impersonate-group': 'system:authenticated' };
  tally.waiting++;
  try {
    const { status, body } = await transport.request({ method: 'GET', path: request.path, headers, signal });
    for await (const _ of body) {
      if (request.slowRead) await clock.sleep(SLOW_READ_MS, signal);
      else if (readsOnlyStart) break;
    }
    return status;
  } catch {
    return undefined;
  } finally {
    tally.waiting--;
  }
}
