import type { UpstreamWait } from './upstream-wait.ts';

export const clientWaits: readonly UpstreamWait[] = [
  {
    name: 'cache-sync-poll',
    source: 'k8s.io/client-go/tools/cache/shared_informer.go, syncedPollPeriod',
    length: '100 ms',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's controllers start as soon as their caches are filled, which is up to 0.1 s earlier.",
    },
  },
  {
    name: 'retry-after',
    source: 'k8s.io/client-go/rest/with_retry.go, checkWait',
    length: 'as the header Retry-After says, ten times',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'No fault of the official programs makes the API server refuse a chosen request with Retry-After.',
    },
  },
];
