import type { UpstreamWait } from './upstream-wait.ts';

export const clientWaits: readonly UpstreamWait[] = [
  {
    name: 'lease-duration',
    source: 'k8s.io/client-go/tools/leaderelection/leaderelection.go, isLeaseValid',
    length: '15 s (--leader-elect-lease-duration)',
    reasons: ["the leader's Lease was not renewed"],
    check: { kind: 'checked', experiment: 'lease-takeover' },
  },
  {
    name: 'lease-standby-period',
    source: 'k8s.io/client-go/tools/leaderelection/leaderelection.go, acquire',
    length: '2 to 4.4 s (--leader-elect-retry-period)',
    reasons: ['until the next attempt to take the Lease', "until the standby read the leader's last renewal"],
    check: { kind: 'checked', experiment: 'lease-sigterm' },
  },
  {
    name: 'lease-renewal-period',
    source: 'k8s.io/client-go/tools/leaderelection/leaderelection.go, renew',
    length: '2 s (--leader-elect-retry-period)',
    reasons: ['until the next renewal of the Lease'],
    check: { kind: 'checked', experiment: 'lease-server-away' },
  },
  {
    name: 'lease-renew-deadline',
    source: 'k8s.io/client-go/tools/leaderelection/leaderelection.go, renew',
    length: '10 s (--leader-elect-renew-deadline)',
    reasons: ['the leader tried in vain to renew its Lease'],
    check: { kind: 'checked', experiment: 'lease-store-away' },
  },
  {
    name: 'lease-request-timeout',
    source: 'k8s.io/client-go/tools/leaderelection/resourcelock/interface.go, NewFromKubeconfig',
    length: '5 s (half of --leader-elect-renew-deadline)',
    reasons: ['a request for the Lease had no answer'],
    check: { kind: 'checked', experiment: 'lease-store-away' },
  },
  {
    name: 'lease-release',
    source: 'k8s.io/client-go/tools/leaderelection/leaderelection.go, release',
    length: 'up to 5 s for each of two requests (half of --leader-elect-renew-deadline)',
    reasons: ['the leader tried to release its Lease'],
    check: { kind: 'checked', experiment: 'lease-server-away' },
  },
  {
    name: 'daemon-restart-back-off',
    source: 'pkg/kubelet/kubelet.go, initialCrashLoopBackOff',
    length: '10 s, doubling up to 5 min',
    reasons: ['the daemon was restarted after a back-off'],
    check: {
      kind: 'differs',
      why: "A kubelet restarts a static pod at once the first time, and backs off from the second. Outside of kubeadm's machines the lab waits 10 s the first time too, also for the official programs.",
    },
  },
  {
    name: 'reflector-back-off',
    source: 'k8s.io/client-go/tools/cache/reflector.go, NewReflectorWithOptions',
    length: '0.8 to 1.6 s, doubling up to 30 to 60 s',
    reasons: ['a watch backed off before it tried again'],
    check: { kind: 'checked', experiment: 'informer-back-off' },
  },
  {
    name: 'watch-timeout',
    source: 'k8s.io/client-go/tools/cache/reflector.go, defaultMinWatchTimeout',
    length: '5 to 10 min',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'A watch that times out is resumed at once, so no object shows when that happens.',
    },
  },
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
    name: 'http2-ping',
    source: 'k8s.io/apimachinery/pkg/util/net/http.go, configureHTTP2Transport',
    length: '30 s after the last frame, then 15 s',
    reasons: ['a watch had no answer until it timed out'],
    check: { kind: 'checked', experiment: 'frozen-server-ping' },
  },
  {
    name: 'dial-timeout',
    source: 'k8s.io/client-go/transport/cache.go, get',
    length: '30 s, then 10 s for TLS',
    reasons: ['a watch had no answer until it timed out'],
    check: {
      kind: 'unchecked',
      why: 'The timeouts of a dial have not been measured apart from the retransmissions of TCP.',
    },
  },
  {
    name: 'broken-read-retry',
    source: 'k8s.io/client-go/rest/request.go, request and Watch',
    length: '1 s, ten times',
    reasons: ['a read waited to be sent again after its connection broke'],
    check: {
      kind: 'differs',
      why: 'After an outage of its API server, the official kubelet renewed its Lease about 2 s later than a simulated one. The cause is not known.',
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
    name: 'client-rate-limit',
    source: 'k8s.io/client-go/rest/request.go, tryThrottleWithInfo',
    length:
      '20 requests a second after 30 for a controller, 50 after 100 for the scheduler and a kubelet (--kube-api-qps, --kube-api-burst)',
    reasons: ["requests waited for the client's rate limit"],
    check: { kind: 'checked', experiment: 'client-rate-limit' },
  },
  {
    name: 'work-queue-back-off',
    source: 'k8s.io/client-go/util/workqueue/default_rate_limiters.go, DefaultTypedControllerRateLimiter',
    length: '5 ms, doubling up to 1,000 s; for all keys together 10 a second after 100',
    reasons: ['a controller backed off after a failure'],
    check: { kind: 'checked', experiment: 'controller-back-off' },
  },
  {
    name: 'event-retry',
    source: 'k8s.io/client-go/tools/record/event.go, recordToSink',
    length: 'up to 10 s, then 10 s, for twelve attempts',
    reasons: ['an event waited to be written again'],
    check: {
      kind: 'unchecked',
      why: 'The time at which an event arrives after an outage has not been measured on the official programs.',
    },
  },
  {
    name: 'event-spam-filter',
    source: 'k8s.io/client-go/tools/record/events_cache.go, defaultSpamQPS',
    length: 'one event in 5 min for an object, after 25',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'The wait of five minutes is longer than an experiment of the oracle.',
    },
  },
  {
    name: 'event-series-retry',
    source: 'k8s.io/client-go/tools/events/event_broadcaster.go, attemptRecording',
    length: '10 to 12.5 s, for twelve attempts',
    reasons: ['an event waited to be written again'],
    check: {
      kind: 'unchecked',
      why: 'The scheduler has few events to write while it cannot reach the API server.',
    },
  },
  {
    name: 'event-series-flush',
    source: 'k8s.io/client-go/tools/events/event_broadcaster.go, finishTime and refreshTime',
    length: '6 min and 30 min',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'These waits are longer than an experiment of the oracle.',
    },
  },
  {
    name: 'client-certificate-reload',
    source: 'k8s.io/client-go/transport/cert_rotation.go, CertCallbackRefreshDuration',
    length: '5 min',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'Simulated daemons have no certificate files.',
    },
  },
  {
    name: 'token-file-reload',
    source: 'k8s.io/client-go/transport/token_source.go, NewCachedFileTokenSource',
    length: '50 s',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'Simulated daemons have no token files.',
    },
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
