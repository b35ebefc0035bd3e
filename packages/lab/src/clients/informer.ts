import { StatusError } from '@wherry/api';
import { BackedOffReconnect, type Ending, lines } from '@wherry/client';
import { jitter } from '@wherry/daemon';
import { CLIENT_LISTED_AGAIN } from '../facts/names.ts';
import type { CrowdClient } from './client.ts';
import { list, withQuery } from './list.ts';

/** As in client-go, a watch lasts between this many seconds and twice as many. */
const WATCH_SECONDS_MIN = 300;
/** An event's type and its object's resourceVersion are within its first bytes, unless it has very many annotations. */
const HEAD_BYTES = 2_048;
/** A watch that has lasted this long without an error counts as working. A 410 comes sooner. */
const WORKING_MS = 1_000;

const WATCHED = { kind: 'delay', reason: 'a client watched until its watch ended' } as const;

type Attempt = { -readonly [K in keyof Omit<Ending, 'endedMs'>]: Ending[K] };

/** Lists, watches, backs off and lists again by the rules of client-go's reflector, and keeps nothing. */
export async function runInformer(client: CrowdClient): Promise<void> {
  const { clock, random, signal, request, observations } = client.crowd;
  const reconnect = new BackedOffReconnect(random);
  const seen = { version: '0' };
  let needsList = true;
  while (!signal.aborted) {
    const attempt: Attempt = { during: 'list', hasListed: false, hadEvents: false, startedMs: clock.monotonicMs() };
    try {
      if (needsList) {
        if (seen.version !== '0') {
          observations?.note(CLIENT_LISTED_AGAIN);
        }
        seen.version = await list(client, withQuery(request.path, `resourceVersion=${seen.version}`));
        attempt.hasListed = true;
      }
      await watch(client, seen, attempt);
    } catch (error) {
      attempt.error = error;
      client.noteAttempt(false);
    }
    if (attempt.during !== 'list') {
      client.noteWait(WATCHED, clock.now() - (clock.monotonicMs() - attempt.startedMs));
    }
    const { lists, waitMs } = reconnect.after({ ...attempt, endedMs: clock.monotonicMs() });
    needsList = lists;
    if (waitMs > 0) {
      await client.backOff(request.retryMs ?? waitMs);
    }
  }
}

/** @throws StatusError for an ERROR event */
async function watch(client: CrowdClient, seen: { version: string }, attempt: Attempt): Promise<void> {
  const { clock, random, signal, request } = client.crowd;
  const seconds = Math.floor(jitter(random, WATCH_SECONDS_MIN, 1));
  const query = `watch=true&allowWatchBookmarks=true&resourceVersion=${seen.version}&timeoutSeconds=${seconds}`;
  attempt.during = 'open';
  attempt.startedMs = clock.monotonicMs();
  const { body } = await client.open({ method: 'GET', path: withQuery(request.path, query), signal });
  attempt.during = 'stream';
  const openedMs = clock.now();
  const working = clock.setTimer(WORKING_MS, () => {
    client.noteWait({ kind: 'delay', reason: 'a client watched until it counted as working' }, openedMs);
    client.noteAttempt(true);
  });
  try {
    for await (const line of lines(body)) {
      if (line.toString('utf8', 0, HEAD_BYTES).startsWith('{"type":"ERROR"')) {
        throw new StatusError(JSON.parse(String(line)).object);
      }
      attempt.hadEvents = true;
      seen.version = versionIn(line.subarray(0, HEAD_BYTES)) ?? versionIn(line) ?? seen.version;
    }
  } finally {
    working.cancel();
  }
}

const versionIn = (bytes: Buffer): string | undefined => /"resourceVersion":"(\d+)"/.exec(String(bytes))?.[1];
