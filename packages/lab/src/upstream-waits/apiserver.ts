import type { UpstreamWait } from './upstream-wait.ts';

export const apiserverWaits: readonly UpstreamWait[] = [];
