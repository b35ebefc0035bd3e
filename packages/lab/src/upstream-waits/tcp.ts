import type { UpstreamWait } from './upstream-wait.ts';

export const tcpWaits: readonly UpstreamWait[] = [];
