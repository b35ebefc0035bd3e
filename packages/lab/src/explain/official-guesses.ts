// Upstream's programs log no revisions. Only for them does the lab take nearness in time for a link.
import { AT_ONCE_MS, type Cause, type Point } from './chain.ts';
import type { Evidence } from './evidence.ts';

/** The write just before a request is the only sign of what that has answered. */
export function officialGuesses(evidence: Evidence, point: Point): readonly Cause[] {
  const { run, writes } = evidence;
  if (!run.isOfficial || point.event?.request === undefined) {
    return [];
  }
  const write = writes.all.findLast((other) => writes.isBefore(other, point));
  return write !== undefined && point.atMs - write.atMs <= AT_ONCE_MS ? [evidence.causeAt(write)] : [];
}
