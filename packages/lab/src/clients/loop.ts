import type { ApiRequest, Transport } from '@wherry/client';
import { pause } from '@wherry/daemon';
import { type Crowd, DEFAULT_USER } from './client.ts';
import { withNumber } from './numbered.ts';
import type { ApiLoadRequest } from './request.ts';

/** Delay before retrying a failed request. It equals the Retry-After of an API server's 429. */
const RETRY_MS = 1000;
/** Delay between chunks when reading slowly. */
const SLOW_READ_MS = 1000;
/** More clients than this only make sense against a server whose work takes time. */
const FEW_CLIENTS = 8;
/** A simulated server without a limit answers in no time. So many clients together leave this long between requests. */
const SIMULATED_EVERY_MS = 5;

/** Whether the clients send so many requests that the time which a server takes for each decides what happens. */
export function isFlood({ clients, pattern, path, rate }: ApiLoadRequest): boolean {
  if (pattern !== undefined || path.includes('watch=true')) {
    return false;
  }
  return rate === undefined ? clients > FEW_CLIENTS : clients * rate > 1000 / SIMULATED_EVERY_MS;
}

/** A badly written client: it repeats its request as soon as it has the answer, and its rate allows. */
export async function runLoop(crowd: Crowd, index: number, transport: Transport): Promise<void> {
  const { clock, signal, request, tally, isSimulated } = crowd;
  const isMany = isSimulated && request.clients > FEW_CLIENTS;
  const everyMs = request.rate === undefined ? undefined : 1000 / request.rate;
  let dueMs = clock.now();
  while (!signal.aborted) {
    const atMs = clock.now();
    const readsOnlyStart = isMany && !request.path.includes('watch=true');
    const status = await send(crowd, transport, readsOnlyStart);
    if (signal.aborted && status === undefined) {
      return;
    }
    const tookMs = clock.now() - atMs;
    if (status !== undefined) {
      tally.noteAnswer(status);
    }
    const hasSucceeded = status !== undefined && status >= 200 && status < 300;
    tally.noteRequest(hasSucceeded ? { atMs, tookMs } : { atMs, failedAfterMs: tookMs }, status);
    tally.noteClient(index, hasSucceeded);
    if (everyMs !== undefined) {
      // A late timer does not lower the rate, and a slow answer is not made up for.
      dueMs = Math.max(dueMs + everyMs, clock.now());
      await pause(clock, dueMs - clock.now(), signal);
    } else if (!hasSucceeded) {
      await pause(clock, RETRY_MS, signal);
    } else if (isMany) {
      await pause(clock, Math.max(0, request.clients * SIMULATED_EVERY_MS - tookMs), signal);
    }
  }
}

/** @returns undefined if no complete response came, as is expected under overload */
async function send(crowd: Crowd, transport: Transport, readsOnlyStart: boolean): Promise<number | undefined> {
  const { clock, signal, request, tally } = crowd;
  tally.waiting++;
  try {
    const { status, body } = await transport.request({ ...nextRequest(crowd), signal });
    for await (const _ of body) {
      if (request.slowRead) {
        await clock.sleep(SLOW_READ_MS, signal);
      } else if (readsOnlyStart) {
        break;
      }
    }
    return status;
  } catch {
    return undefined;
  } finally {
    tally.waiting--;
  }
}

function nextRequest({ request, writes }: Crowd): ApiRequest {
  const { method, path, body, paddingKiB = 0, user = DEFAULT_USER } = request;
  const headers = { 'impersonate-user': user, 'impersonate-group': 'system:authenticated' };
  if (method === undefined) {
    return { method: 'GET', path, headers };
  }
  writes.count++;
  const numbered = (text: string): string => withNumber(text, writes.count);
  if (body === undefined) {
    return { method, path: numbered(path), headers };
  }
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  return {
    method,
    path: numbered(path),
    headers: { ...headers, 'content-type': type },
    body: numbered(JSON.stringify(body)).replaceAll('$padding', 'x'.repeat(paddingKiB * 1024)),
  };
}
