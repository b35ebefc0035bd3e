import type { UpstreamWait } from './upstream-wait.ts';

export const clusterControllerWaits: readonly UpstreamWait[] = [];
