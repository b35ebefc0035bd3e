import type { Logger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { StoreFlags } from './flags.ts';

/** The exit code of a Go program that panics. */
export const PANIC = 2;

export const isRemoval = (error: unknown): boolean => messageOf(error).includes('has been permanently removed');

/**
 * Logs why a member stops.
 * @returns its exit code
 */
export function reportFatal(error: unknown, flags: StoreFlags, logger: Logger): number {
  if (isRemoval(error)) {
    logger.warn({ err: { message: 'the member has been permanently removed from the cluster' } }, 'server error');
    logger.warn({}, 'data-dir used by this member must be removed');
    if (flags['etcd-membership']) {
      return 0;
    }
  }
  logger.fatal?.({ err: error }, 'cannot go on');
  return messageOf(error).startsWith('Invariant broken') ? PANIC : 1;
}
