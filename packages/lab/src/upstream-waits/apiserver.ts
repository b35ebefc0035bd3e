// The waits of kube-apiserver, and the starts of all daemons.
import type { UpstreamWait } from './upstream-wait.ts';

export const apiserverWaits: readonly UpstreamWait[] = [
  {
    name: 'daemon-start',
    source: 'the main function of each program',
    length: 'under half a second of computing',
    reasons: ['a daemon started'],
    check: { kind: 'checked', experiment: 'daemon-starts' },
  },
  {
    name: 'apiserver-prepares',
    source: 'k8s.io/apiserver/pkg/server/genericapiserver.go, PrepareRun',
    length: 'about 2 s of computing on an idle host',
    reasons: ['the API server prepared to serve'],
    check: { kind: 'checked', experiment: 'daemon-starts' },
  },
  {
    name: 'apiserver-reads-roles',
    source: 'k8s.io/apiserver/pkg/server/config.go, generic-apiserver-start-informers',
    length: 'about 0.2 s',
    reasons: [],
    check: { kind: 'short' },
  },
  {
    name: 'apiserver-dials-store',
    source: 'k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go, dialTimeout',
    length: '20 s',
    reasons: ['the API server waited for the store until it gave up'],
    check: { kind: 'checked', experiment: 'apiserver-timeouts' },
  },
  {
    name: 'post-start-hook-poll',
    source:
      'pkg/registry/rbac/rest/storage_rbac.go, EnsureRBACPolicy; pkg/registry/scheduling/rest/storage_scheduling.go',
    length: 'every second, and not at once, for 30 s',
    reasons: [
      'the API server waited to repeat a step of its start',
      'the API server repeated a post-start hook until it gave up',
    ],
    check: {
      kind: 'unchecked',
      why: 'It delays only /readyz, which an experiment cannot time as exactly as a second.',
    },
  },
  {
    name: 'initial-allocation-check',
    source: 'pkg/registry/core/rest/storage_core.go, PostStartHook',
    length: '1 min',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'The experiment apiserver-without-quorum shows the exit on the official programs, but its time is not compared.',
    },
  },
  {
    name: 'request-timeout',
    source:
      'k8s.io/apiserver/pkg/server/filters/timeout.go, and requestTimeoutUpperBound in endpoints/handlers/rest.go',
    length: '60 s (--request-timeout), and at most 34 s for a write',
    reasons: ['a request waited in the API server until it timed out'],
    check: { kind: 'checked', experiment: 'apiserver-timeouts' },
  },
  {
    name: 'flow-control-wait',
    source: 'k8s.io/apiserver/pkg/server/filters/priority-and-fairness.go, getRequestWaitContext',
    length: 'a quarter of the timeout of the request',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'Queues fill only under overload, where the host decides the times of the official programs.',
    },
  },
  {
    name: 'flow-control-borrowing',
    source: 'k8s.io/apiserver/pkg/util/flowcontrol/apf_controller.go, borrowingAdjustmentPeriod',
    length: 'every 10 s',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'Seats are borrowed only under overload, where the host decides the times of the official programs.',
    },
  },
  {
    name: 'shutdown-delay',
    source: 'k8s.io/apiserver/pkg/server/genericapiserver.go, RunWithContext',
    length: 'none (--shutdown-delay-duration)',
    reasons: ['the API server went on serving before it stopped'],
    check: { kind: 'unchecked', why: 'No step of an experiment has the moment of the signal that begins it.' },
  },
  {
    name: 'shutdown-timeout',
    source: 'k8s.io/apiserver/pkg/server/secure_serving.go, RunServer',
    length: '60 s while watches are open (--shutdown-watch-termination-grace-period)',
    reasons: [],
    check: { kind: 'unchecked', why: 'The daemons of "wherry up" are killed 12 s after SIGTERM.' },
  },
  {
    name: 'server-watch-timeout',
    source: 'k8s.io/apiserver/pkg/endpoints/handlers/get.go, ListResource',
    length: '30 to 60 min (--min-request-timeout)',
    reasons: [],
    check: { kind: 'unchecked', why: 'Informers ask for a shorter timeout of their own.' },
  },
  {
    name: 'watch-cache-retries',
    source: 'k8s.io/apiserver/pkg/storage/cacher/cacher.go, MaxInternalErrorRetryDuration',
    length: '30 s, and then 1 s before each list',
    reasons: ['the watch cache tried in vain to watch the store', 'the watch cache waited to list the store again'],
    check: { kind: 'checked', experiment: 'watch-cache-retries' },
  },
  {
    name: 'watch-cache-catches-up',
    source: 'k8s.io/apiserver/pkg/storage/cacher/watch_cache.go, blockTimeout',
    length: '3 s',
    reasons: [],
    check: { kind: 'unchecked', why: 'The official API server takes no fault that delays its cache.' },
  },
  {
    name: 'watch-bookmarks',
    source: 'k8s.io/apiserver/pkg/storage/cacher/cacher.go, defaultBookmarkFrequency',
    length: 'every minute',
    reasons: [],
    check: { kind: 'unchecked', why: 'No condition of an experiment sees a bookmark.' },
  },
  {
    name: 'slow-watcher-budget',
    source: 'k8s.io/apiserver/pkg/storage/cacher/time_budget.go, maxBudget',
    length: 'at most 100 ms',
    reasons: [],
    check: { kind: 'short' },
  },
  {
    name: 'compaction',
    source: 'k8s.io/apiserver/pkg/storage/etcd3/compact.go, runCompactLoop',
    length: 'every 5 min (--etcd-compaction-interval)',
    reasons: [],
    check: { kind: 'unchecked', why: 'No condition of an experiment sees a compaction on both stores.' },
  },
  {
    name: 'event-ttl',
    source: 'pkg/registry/core/event/storage/storage.go, TTLFunc; k8s.io/apiserver/pkg/storage/etcd3/lease_manager.go',
    length: '1 h (--event-ttl), and up to a minute more',
    reasons: [],
    check: { kind: 'checked', experiment: 'event-ttl' },
  },
  {
    name: 'apiserver-endpoints',
    source: 'pkg/controlplane/instance.go, DefaultEndpointReconcilerInterval and DefaultEndpointReconcilerTTL',
    length: 'every 10 s, with a lease of 15 s',
    reasons: ['until the next check of the endpoints of the API servers'],
    check: { kind: 'unchecked', why: 'On loopback the official API servers publish no addresses of their own.' },
  },
  {
    name: 'accepted-token-cache',
    source: 'pkg/kubeapiserver/options/authentication.go, TokenSuccessCacheTTL',
    length: '10 s',
    reasons: [],
    check: { kind: 'unchecked', why: 'A command of a simulated experiment cannot send a token.' },
  },
  {
    name: 'webhook-answer-caches',
    source: 'pkg/kubeapiserver/options/authentication.go and authorization.go, the TTLs of webhooks',
    length:
      '2 min for a token; 5 min if allowed and 30 s if not (--authentication-token-webhook-cache-ttl, --authorization-webhook-cache-authorized-ttl)',
    reasons: [],
    check: { kind: 'unchecked', why: 'A simulated API server has no such webhooks.' },
  },
  {
    name: 'admission-webhook-timeout',
    source: 'k8s.io/apiserver/pkg/admission/plugin/webhook/validating/dispatcher.go, callHook',
    length: '10 s (timeoutSeconds)',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'It needs a webhook that hangs, which an experiment can have only in a container.',
    },
  },
  {
    name: 'admission-waits-for-caches',
    source: 'k8s.io/apiserver/pkg/admission/handler.go, timeToWaitForReady',
    length: '10 s',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'The caches are late only while a store is slow, and the official one takes no such fault.',
    },
  },
  {
    name: 'admission-policy-refresh',
    source: 'k8s.io/apiserver/pkg/admission/plugin/policy/generic/policy_source.go, policyRefreshIntervalDefault',
    length: 'every second',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'A new admission policy or binding takes effect at once in Wherry, and up to a second later upstream.',
    },
  },
  {
    name: 'admission-discovery',
    source: 'k8s.io/apiserver/pkg/server/options/admission.go, discoveryRESTMapper',
    length: 'every 30 s',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's admission knows a new kind at once. Upstream's needs up to 30 s, for example for the parameters of a policy.",
    },
  },
  {
    name: 'default-account-lookup',
    source: 'plugin/pkg/admission/serviceaccount/admission.go, getServiceAccount',
    length: 'ten attempts, 100 to 200 ms apart',
    reasons: [],
    check: {
      kind: 'unchecked',
      why: 'It delays only the refusal of a pod in a namespace that lacks its default ServiceAccount.',
    },
  },
  {
    name: 'eviction-conflict',
    source: 'pkg/registry/core/pod/storage/eviction.go, EvictionsRetry',
    length: '0.5 s, up to 20 times',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry repeats an eviction at once after a conflict. Upstream waits half a second.',
    },
  },
  {
    name: 'new-definition',
    source: 'k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go, serveResource',
    length: '2 s',
    reasons: ['the API server held a create, because its CustomResourceDefinition was new'],
    check: { kind: 'checked', experiment: 'custom-resources' },
  },
  {
    name: 'definition-established',
    source: 'k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go, updateCustomResourceDefinition',
    length: '5 s if --apiserver-count is above 1',
    reasons: [],
    check: {
      kind: 'differs',
      why: "Wherry's API server takes no --apiserver-count above 1, which upstream has deprecated.",
    },
  },
  {
    name: 'definition-finalizer',
    source: 'k8s.io/apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go, deleteInstances',
    length: 'every 5 s',
    reasons: ['until the next check for the objects of a deleted CustomResourceDefinition'],
    check: { kind: 'checked', experiment: 'custom-resources' },
  },
  {
    name: 'apiservice-availability',
    source: 'k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go, New',
    length: 'every 30 s; after a failure 5 ms, doubling to 30 s',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry checks all APIServices together, with one back-off, so one that fails has the others checked more often.',
    },
  },
  {
    name: 'aggregated-discovery',
    source: 'k8s.io/kube-aggregator/pkg/apiserver/handler_discovery.go, Run',
    length: 'every minute',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry reads the discovery of an extension API server at each check of its availability, so every 30 s.',
    },
  },
  {
    name: 'allocation-repair',
    source: 'pkg/controlplane/instance.go, repairLoopInterval',
    length: 'every 3 min',
    reasons: [],
    check: { kind: 'differs', why: 'Wherry looks for leaked cluster IPs and node ports every minute.' },
  },
  {
    name: 'configuration-reload',
    source:
      'pkg/kubeapiserver/authorizer/config.go, reloadInterval; k8s.io/apiserver/pkg/server/dynamiccertificates, FileRefreshDuration',
    length: 'when a file changes, and every minute',
    reasons: [],
    check: {
      kind: 'differs',
      why: 'Wherry reads these files every second. Upstream is told of most changes at once, and finds the others within a minute.',
    },
  },
];
