import type { Host } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';

/** The exit code of a Go program that panics. */
export const PANIC = 2;

export const isRemoval = (error: unknown): boolean => messageOf(error).includes('has been permanently removed');

/**
 * Logs why a member stops.
 * @returns its exit code, which is etcd's under --stand-in
 */
export function reportFatal(error: unknown, { logger, standsIn }: Pick<Host, 'logger' | 'standsIn'>): number {
  if (isRemoval(error)) {
    logger.warn({ err: { message: 'the member has been permanently removed from the cluster' } }, 'server error');
    logger.warn({}, 'data-dir used by this member must be removed');
    if (standsIn) return 0;
  }
  logger[standsIn ? 'fatal' : 'error']?.({ err: error }, 'cannot go on');
  return standsIn && messageOf(error).startsWith('Invariant broken') ? PANIC : 1;
}
