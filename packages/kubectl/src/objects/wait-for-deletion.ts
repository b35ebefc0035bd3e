import { unlessNotFound } from '@wherry/client';
import { pollUntilDeadline } from '../session/poll.ts';
import type { Session } from '../session/session.ts';
import { fetchTarget, type Target } from './targets.ts';

const POLL_MS = 200;

/**
 * Waits until an object is deleted, or replaced by another with the same name.
 * @param untilMs the deadline on the monotonic clock; infinity waits forever
 */
export function waitUntilGone(
  session: Session,
  target: Target & { readonly uid: string | undefined },
  untilMs: number,
): Promise<void> {
  const on = `${target.resource.resource}/${target.name}`;
  return pollUntilDeadline(session, { everyMs: POLL_MS, untilMs, on }, async () => {
    const object = await unlessNotFound(fetchTarget(session, target));
    return object === undefined || (target.uid !== undefined && object.metadata?.uid !== target.uid);
  });
}
