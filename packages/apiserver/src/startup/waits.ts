// The waits of a starting server.
import { declareWait } from '@wherry/daemon';

export const DIAL = declareWait({
  id: 'apiserver-dials-store',
  kind: 'delay',
  reason: 'the API server waited for the store until it gave up',
  ms: 20_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go, dialTimeout',
    length: '20 s',
  },
  standing: { kind: 'checked', experiment: 'apiserver-timeouts' },
});

/**
 * How long kube-apiserver computes between reaching its store and serving, on an idle host. Its port is open meanwhile, so
 * its clients wait. This server would be ready before most of them had noticed its return.
 */
export const PREPARE = declareWait({
  id: 'apiserver-prepares',
  kind: 'queue',
  reason: 'the API server prepared to serve',
  ms: 2_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/server/genericapiserver.go, PrepareRun',
    length: 'about 2 s of computing on an idle host',
  },
  standing: { kind: 'checked', experiment: 'daemon-starts' },
});

export const LOAD = declareWait({
  id: 'initial-allocation-check',
  kind: 'delay',
  reason: 'the API server waited for the store until it gave up',
  ms: 60_000,
  upstream: { source: 'pkg/registry/core/rest/storage_core.go, PostStartHook', length: '1 min' },
  standing: {
    kind: 'unchecked',
    why: 'The experiment apiserver-without-quorum shows the exit on the official programs, but its time is not compared.',
  },
});

export const HOOK_POLL = declareWait({
  id: 'post-start-hook-poll',
  kind: 'retry',
  awaits: 'store',
  reason: 'the API server waited to repeat a step of its start',
  ms: 1_000,
  upstream: {
    source:
      'pkg/registry/rbac/rest/storage_rbac.go, EnsureRBACPolicy; pkg/registry/scheduling/rest/storage_scheduling.go',
    length: 'every second, and not at once',
  },
  standing: {
    kind: 'unchecked',
    why: 'It delays only /readyz, which an experiment cannot time as exactly as a second.',
  },
});

export const HOOK_DEADLINE = declareWait({
  id: 'post-start-hook-deadline',
  kind: 'delay',
  reason: 'the API server repeated a post-start hook until it gave up',
  ms: 30_000,
  upstream: {
    source:
      'pkg/registry/rbac/rest/storage_rbac.go, EnsureRBACPolicy; pkg/registry/scheduling/rest/storage_scheduling.go',
    length: '30 s',
  },
  standing: { kind: 'unchecked', why: 'No experiment compares the time until a post-start hook gives up.' },
});
