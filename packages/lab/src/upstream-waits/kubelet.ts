import type { UpstreamWait } from './upstream-wait.ts';

export const kubeletWaits: readonly UpstreamWait[] = [];
