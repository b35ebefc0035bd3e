import type { UpstreamWait } from './upstream-wait.ts';

export const storeWaits: readonly UpstreamWait[] = [];
