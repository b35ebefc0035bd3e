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
  {
    name: 'work-queue-back-off',
    source: 'k8s.io/client-go/util/workqueue/default_rate_limiters.go, DefaultTypedControllerRateLimiter',
    length: '5 ms, doubling up to 1,000 s; for all keys together 10 a second after 100',
    reasons: ['a controller backed off after a failure'],
    check: { kind: 'checked', experiment: 'controller-back-off' },
  },
  {
    name: 'node-lease-period',
    source: 'k8s.io/component-helpers/apimachinery/lease/controller.go, Run',
    length: '10 to 10.4 s (a quarter of nodeLeaseDurationSeconds)',
    reasons: [],
    check: { kind: 'unchecked', why: 'It has no setting that an experiment can vary.' },
  },
  {
    name: 'node-lease-back-off',
    source: 'k8s.io/component-helpers/apimachinery/lease/controller.go, backoffEnsureLease',
    length: 'after five attempts 0.2 s, doubling up to 7 s',
    reasons: ["the kubelet backed off before it renewed the node's Lease"],
    check: {
      kind: 'unchecked',
      why: "The lab's nodes reach the official API server through a balancer, which resets a connection where the server would refuse it.",
    },
  },
  {
    name: 'heartbeat-timeout',
    source: 'cmd/kubelet/app/server.go, run',
    length: '10 s (nodeStatusUpdateFrequency)',
    reasons: ["a renewal of the node's Lease had no answer", "a write of the node's status had no answer"],
    check: {
      kind: 'unchecked',
      why: 'A heartbeat that hangs is written as soon as the API server answers again, so no object shows its timeouts.',
    },
  },
  {
    name: 'node-status-report',
    source: 'pkg/kubelet/kubelet_node_status.go, isUpdateStatusPeriodExpired',
    length: '5 min, and 2.5 to 7.5 min after a change (nodeStatusReportFrequency)',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'The wait is longer than an experiment of the oracle.',
    },
  },
];
