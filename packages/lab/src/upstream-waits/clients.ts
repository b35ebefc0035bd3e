import type { UpstreamWait } from './upstream-wait.ts';

export const clientWaits: readonly UpstreamWait[] = [];
