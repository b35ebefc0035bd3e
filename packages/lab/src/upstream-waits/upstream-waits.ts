import type { DeclaredWait } from '@wherry/daemon';
import { declaredWaits } from './generated/declared-waits.ts';
import { missingWaits } from './missing-waits.ts';

export interface UpstreamWait extends DeclaredWait {
  /** The reason that the wait's records have in the log, if its declaration has one. */
  readonly reason?: string;
}

/** The waits of Kubernetes, etcd and Linux's TCP, as their source has them. */
export const upstreamWaits: readonly UpstreamWait[] = [...declaredWaits, ...missingWaits];
