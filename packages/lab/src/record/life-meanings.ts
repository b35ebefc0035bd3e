// The words with which a daemon tells of its own process, and of its watches.
import { WAIT_MESSAGE } from '@wherry/daemon';
import type { TimelineEvent } from './event.ts';
import { EXITED, RESTARTING } from './log-event.ts';

export type LifeMeaning =
  /** `isAsked` by SIGTERM. */
  | { readonly kind: 'stopping'; readonly isAsked: boolean }
  | { readonly kind: 'stopped' }
  /** `exited` and `restarting` are logged by whatever restarts the daemon. */
  | { readonly kind: 'exited'; readonly isOutOfMemory: boolean }
  | { readonly kind: 'restarting' }
  | { readonly kind: 'uncaught-error' }
  /** The line is nothing but the record of a wait. */
  | { readonly kind: 'waited' }
  | { readonly kind: 'lease-awaited' }
  | { readonly kind: 'snapshot-installed' }
  | { readonly kind: 'watch-resumed' }
  | { readonly kind: 'watch-expired' }
  /** An API server has been asked for a compacted revision. */
  | { readonly kind: 'compacted-read' };

type Read = (groups: readonly string[], event: TimelineEvent) => LifeMeaning | undefined;

const exactly = (message: string): RegExp => new RegExp(`^${message}$`);

export const ofLife: readonly (readonly [RegExp, Read])[] = [
  [exactly(WAIT_MESSAGE), () => ({ kind: 'waited' })],
  [/^stopping$/, (_, { details = [] }) => ({ kind: 'stopping', isAsked: details.includes('reason: SIGTERM') })],
  [/^stopped$/, () => ({ kind: 'stopped' })],
  [
    exactly(EXITED),
    (_, { details = [] }) => ({ kind: 'exited', isOutOfMemory: details.includes('reason: OOMKilled') }),
  ],
  [exactly(RESTARTING), () => ({ kind: 'restarting' })],
  [/^uncaught /, () => ({ kind: 'uncaught-error' })],
  [/^waiting for the Lease$/, () => ({ kind: 'lease-awaited' })],
  [/^snapshot installed/, () => ({ kind: 'snapshot-installed' })],
  [/^watch resumed/, () => ({ kind: 'watch-resumed' })],
  [/^watch expired, listing again/, () => ({ kind: 'watch-expired' })],
  [
    /^retrying of unary invoker failed/,
    (_, { details = [] }) =>
      details.some((line) => line.includes('been compacted')) ? { kind: 'compacted-read' } : undefined,
  ],
];

/** A store member that an administrator has removed exits with these words at every start, as etcd does. */
export function tellsOfRemoval({ text, details = [] }: TimelineEvent): boolean {
  return [text, details[0]].some((words) => words?.includes('has been permanently removed from the cluster'));
}
