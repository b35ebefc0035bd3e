// Upstream: UntilWithSync in k8s.io/client-go/tools/watch/until.go.
import {
  type ApiObject,
  escapeFieldValue,
  isExpired,
  isForbidden,
  isNotFound,
  type Resource,
  StatusError,
} from '@wherry/api';
import { BackedOffReconnect, unlessNotFound } from '@wherry/client';
import { declareWait, pause, seededRandom } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import { describeError, Exit } from '../errors/failure.ts';
import { type Deadline, timeoutError } from './poll.ts';
import type { Session } from './session.ts';

declareWait({
  id: 'kubectl-watches',
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/watch/until.go, UntilWithSync',
    length: "none while the watch works; after a failure, an informer's back-off",
  },
  standing: {
    kind: 'unchecked',
    why: "Experiments run Wherry's commands, also on the official programs, so none of them measures kubectl.",
  },
});

/** kubectl's, when a signal ends a watch or a log. */
export const INTERRUPTED_EXIT_CODE = 1;

export interface WatchedObject {
  readonly resource: Resource;
  readonly namespace: string | undefined;
  readonly name: string;
}

/**
 * Passes each state of an object to `isDone`, until that returns true or throws. The state of a missing object is
 * undefined. A request that fails is repeated, so the wait outlives a restart of the API server.
 * @throws CommandError at the deadline; Exit when interrupted
 */
export async function watchUntil<T extends ApiObject>(
  session: Session,
  watched: WatchedObject,
  deadline: Deadline,
  isDone: (object: T | undefined) => boolean,
): Promise<void> {
  const { clock } = session;
  const leftMs = deadline.untilMs - clock.monotonicMs();
  if (leftMs <= 0) {
    throw timeoutError(deadline);
  }
  const ended = new AbortController();
  const timer = Number.isFinite(leftMs) ? clock.setTimer(leftMs, () => ended.abort()) : undefined;
  try {
    for await (const state of statesOf(session, watched, AbortSignal.any([session.signal, ended.signal]))) {
      if (isDone(state as T | undefined)) {
        return;
      }
    }
  } finally {
    timer?.cancel();
    ended.abort();
  }
  throw session.signal.aborted ? new Exit(INTERRUPTED_EXIT_CODE) : timeoutError(deadline);
}

type States = AsyncGenerator<ApiObject | undefined>;

/** Where a watch resumes. Without a resourceVersion, a list comes first. */
interface Position {
  resourceVersion: string | undefined;
}

/** Ends only when the signal aborts. */
async function* statesOf(session: Session, watched: WatchedObject, signal: AbortSignal): States {
  const position: Position = { resourceVersion: undefined };
  const { clock } = session;
  const reconnect = new BackedOffReconnect(seededRandom(clock.now()));
  let lastWarning = '';
  let waitMs: number;
  do {
    const startedMs = clock.monotonicMs();
    let failure: unknown;
    try {
      yield* watchOrGet(session, watched, position, signal);
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      failure = error;
      const warning = `Warning: failed to watch ${watched.resource.resource}/${watched.name}, trying again: ${describeError(error)}`;
      if (!isExpired(error) && warning !== lastWarning) {
        session.terminal.err(warning);
      }
      lastWarning = warning;
    }
    const ending = { error: failure, hasListed: false, hadEvents: false, startedMs, endedMs: clock.monotonicMs() };
    waitMs = reconnect.after({ ...ending, during: failure === undefined ? 'stream' : 'open' }).waitMs;
  } while (await pause(clock, waitMs, signal));
}

/** Reads the object once if it cannot be watched: the user may only get it, or its resource is not served any more. */
async function* watchOrGet(session: Session, watched: WatchedObject, position: Position, signal: AbortSignal): States {
  try {
    yield* listAndWatch(session, watched, position, signal);
  } catch (error) {
    if (!(error instanceof StatusError)) {
      throw error;
    }
    position.resourceVersion = undefined;
    if (!isForbidden(error) && !isNotFound(error) && error.reason !== 'MethodNotAllowed') {
      throw error;
    }
    const { resource, namespace, name } = watched;
    yield await unlessNotFound(session.client.get(resource, name, withoutUndefined({ namespace, signal })));
  }
}

async function* listAndWatch(
  { client }: Session,
  { resource, namespace, name }: WatchedObject,
  position: Position,
  signal: AbortSignal,
): States {
  // In a field selector these characters are escaped. The names of roles may have them.
  const fieldSelector = `metadata.name=${escapeFieldValue(name)}`;
  const selection = withoutUndefined({ namespace, fieldSelector, signal });
  if (position.resourceVersion === undefined) {
    const list = await client.list(resource, selection);
    position.resourceVersion = list.metadata.resourceVersion ?? '';
    yield list.items[0];
  }
  const options = { ...selection, resourceVersion: position.resourceVersion, allowWatchBookmarks: true };
  for await (const { type, object } of client.watch(resource, options)) {
    position.resourceVersion = object.metadata.resourceVersion;
    if (type !== 'BOOKMARK') {
      yield type === 'DELETED' ? undefined : object;
    }
  }
}
