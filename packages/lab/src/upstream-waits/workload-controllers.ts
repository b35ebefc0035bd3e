import type { UpstreamWait } from './upstream-wait.ts';

export const workloadControllerWaits: readonly UpstreamWait[] = [];
