import { declareWait } from '@wherry/daemon';

export const START_INTERVAL = declareWait({
  id: 'controller-start-interval',
  kind: 'queue',
  reason: 'the controller waited for its turn to start',
  setting: '--controller-start-interval',
  upstream: {
    source: 'cmd/kube-controller-manager/app/controllermanager.go, RunControllers',
    length: '0 s, times 1 to 2 (--controller-start-interval)',
  },
  standing: {
    kind: 'unchecked',
    why: 'No recorded experiment sets this flag.',
  },
});

export const FIRST_LISTS = declareWait({
  id: 'controller-cache-poll',
  kind: 'timeout',
  awaits: 'api',
  reason: 'the controller waited for its first lists',
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/cache/shared_informer.go, syncedPollPeriod',
    length: '100 ms',
  },
  standing: {
    kind: 'differs',
    why: "Wherry's controllers start as soon as their caches are filled, which is up to 0.1 s sooner.",
  },
});

export const SLOW_REQUESTS = declareWait({
  id: 'controller-slow-requests',
  kind: 'timeout',
  awaits: 'api',
  reason: 'a controller waited for the answers to its requests',
  upstream: { source: 'staging/src/k8s.io/client-go/rest/request.go, Do', length: 'as long as the API server takes' },
  standing: {
    kind: 'unchecked',
    why: "It is the sum of all requests of one sync, whose number can differ from upstream's.",
  },
});

export const ACCOUNT_REQUESTS = declareWait({
  id: 'manager-reads-accounts',
  kind: 'queue',
  reason: "requests waited for the client's rate limit",
  setting: '--kube-api-qps',
  upstream: {
    source: 'staging/src/k8s.io/controller-manager/pkg/clientbuilder/client_builder_dynamic.go, Config and Token',
    length:
      'about 52 requests before any controller starts, two more for each missing account, and two for each token (--kube-api-qps)',
  },
  standing: { kind: 'checked', experiment: 'manager-start' },
});

export const TOKEN_RENEWAL = declareWait({
  id: 'manager-token-renewal',
  ms: 2_880_000,
  upstream: {
    source: 'staging/src/k8s.io/controller-manager/pkg/clientbuilder/client_builder_dynamic.go, leewayPercent',
    length: '48 min',
  },
  standing: {
    kind: 'unchecked',
    why: 'A token lasts for an hour, and its renewal delays nothing.',
  },
});

export const NEXT_DISCOVERY = declareWait({
  id: 'garbage-collector-discovery',
  kind: 'period',
  awaits: ['customresourcedefinitions', 'apiservices'],
  reason: 'until the manager next looked for new kinds',
  ms: 30_000,
  promptMs: 5_000,
  upstream: { source: 'pkg/controller/garbagecollector/garbagecollector.go, Sync', length: '30 s' },
  standing: { kind: 'checked', experiment: 'new-kinds' },
});

export const DISCOVERY_RETRIES = declareWait({
  id: 'discovery-retries',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: { source: 'pkg/controller/garbagecollector/garbagecollector.go, Sync', length: '30 s' },
  standing: {
    kind: 'differs',
    why: 'Wherry repeats a failed discovery after 0.25 to 5 s. Upstream waits for its next period.',
  },
});

/** Only a check marks a node as unreachable, or removes its NoExecute taint. */
export const NODE_MONITOR_PERIOD = declareWait({
  id: 'node-monitor-period',
  kind: 'period',
  reason: 'until the next check of the nodes',
  setting: '--node-monitor-period',
  upstream: {
    source: 'pkg/controller/nodelifecycle/node_lifecycle_controller.go, monitorNodeHealth',
    length: '5 s after the last check has ended (--node-monitor-period)',
  },
  standing: { kind: 'checked', experiment: 'node-monitor' },
});

export const NODE_GRACE_PERIOD = declareWait({
  id: 'node-monitor-grace-period',
  kind: 'silence',
  awaits: 'node',
  reason: "the node's Lease was not renewed",
  setting: '--node-monitor-grace-period',
  upstream: {
    source: 'pkg/controller/nodelifecycle/node_lifecycle_controller.go, tryUpdateNodeHealth',
    length: '50 s from the check that saw the last heartbeat (--node-monitor-grace-period)',
  },
  standing: { kind: 'checked', experiment: 'node-monitor' },
});

export const NODE_STARTUP_GRACE_PERIOD = declareWait({
  id: 'node-startup-grace-period',
  kind: 'silence',
  awaits: 'node',
  reason: 'the new node had not reported yet',
  setting: '--node-startup-grace-period',
  upstream: {
    source: 'pkg/controller/nodelifecycle/node_lifecycle_controller.go, tryUpdateNodeHealth',
    length: '60 s (--node-startup-grace-period)',
  },
  standing: { kind: 'checked', experiment: 'node-monitor' },
});

export const EVICTION_RATE = declareWait({
  id: 'node-eviction-rate',
  kind: 'delay',
  reason: 'the node waited for its turn to be tainted',
  setting: '--node-eviction-rate',
  upstream: {
    source: 'pkg/controller/nodelifecycle/scheduler/rate_limited_queue.go, Try and NodeEvictionPeriod',
    length: '10 s for each node of a zone, tried every 100 ms (--node-eviction-rate)',
  },
  standing: { kind: 'checked', experiment: 'node-eviction-rate' },
});

export const SECONDARY_EVICTION_RATE = declareWait({
  id: 'secondary-node-eviction-rate',
  kind: 'delay',
  reason: 'the node waited for its turn to be tainted',
  setting: '--secondary-node-eviction-rate',
  upstream: {
    source: 'pkg/controller/nodelifecycle/node_lifecycle_controller.go, ReducedQPSFunc',
    length: '100 s for each node of a large unhealthy zone (--secondary-node-eviction-rate)',
  },
  standing: { kind: 'checked', experiment: 'node-eviction-rate' },
});

export const LIMITER_SWAP = declareWait({
  id: 'node-limiter-swap',
  kind: 'delay',
  reason: 'the node waited for its turn to be tainted',
  upstream: {
    source: 'pkg/controller/nodelifecycle/scheduler/rate_limited_queue.go, SwapLimiter',
    length: 'one interval of the new rate after evictions were stopped, and for ever if that rate is 1',
  },
  standing: { kind: 'checked', experiment: 'node-limiter-swap' },
});
