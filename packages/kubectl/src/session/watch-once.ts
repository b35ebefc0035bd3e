// Upstream: k8s.io/apimachinery/pkg/watch/streamwatcher.go, as `get --watch` and `events --watch` use it.
import { type Status, StatusError } from '@wherry/api';
import { lines } from '@wherry/client';
import { parseJson } from '@wherry/formats';
import { errorText } from '../errors/error-text.ts';
import { Exit } from '../errors/failure.ts';
import type { Session } from './session.ts';
import { INTERRUPTED_EXIT_CODE } from './watch-until.ts';

export interface Change<T> {
  readonly type: string;
  readonly object: T;
}

/**
 * The events of one watch. Once that has begun, no end of it fails the command: an expired version or a lost connection
 * is only printed.
 * @throws Exit when interrupted
 */
export async function* watchOnce<T>(session: Session, path: string, accept: string): AsyncGenerator<Change<T>> {
  const { signal } = session;
  const response = await session.client.raw({ method: 'GET', path, headers: { accept }, signal });
  try {
    for await (const line of lines(response.body)) {
      const change = parseJson(line.toString('utf8')) as Change<T>;
      if (change.type === 'ERROR') {
        throw new StatusError(change.object as unknown as Status);
      }
      if (change.type !== 'BOOKMARK') {
        yield change;
      }
    }
  } catch (error) {
    if (!signal.aborted) {
      session.terminal.err(`Warning: the watch has ended: ${errorText(error)}`);
    }
  }
  if (signal.aborted) {
    throw new Exit(INTERRUPTED_EXIT_CODE);
  }
}
