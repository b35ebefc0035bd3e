import type { UpstreamWait } from './upstream-wait.ts';

export const schedulerWaits: readonly UpstreamWait[] = [];
