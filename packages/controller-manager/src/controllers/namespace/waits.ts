import { declareWait } from '@wherry/daemon';

export const DELETION_DELAY = declareWait({
  id: 'namespace-deletion-delay',
  kind: 'delay',
  reason: 'the namespace controller waited before it deleted the content',
  setting: '--namespace-deletion-delay',
  upstream: { source: 'pkg/controller/namespace/namespace_controller.go, namespaceDeletionGracePeriod', length: '5 s' },
  standing: { kind: 'checked', experiment: 'namespace-deletion' },
});

export const CHANGE_DELAY = declareWait({
  id: 'namespace-change-delay',
  kind: 'delay',
  reason: 'the namespace controller waited after a change of the namespace',
  setting: '--namespace-deletion-delay',
  upstream: {
    source: 'pkg/controller/namespace/namespace_controller.go, namespaceDeletionGracePeriod',
    length: '5 s after each change of a terminating namespace',
  },
  standing: { kind: 'checked', experiment: 'namespace-deletion' },
});

export const NEXT_ATTEMPT = declareWait({
  id: 'namespace-estimate',
  kind: 'retry',
  reason: 'until the next attempt to empty the namespace',
  promptMs: 1_000,
  upstream: {
    source: 'pkg/controller/namespace/deletion/namespaced_resources_deleter.go, estimateGracefulTermination',
    length: "half of the pods' grace period and a second, or 8 s for finalizers (terminationGracePeriodSeconds)",
  },
  standing: { kind: 'checked', experiment: 'namespace-deletion' },
});

export const RESYNC = declareWait({
  id: 'namespace-resync',
  upstream: {
    source: 'pkg/controller/namespace/namespace_controller.go, NewNamespaceController',
    length: '5 min (--namespace-sync-period)',
  },
  standing: {
    kind: 'unchecked',
    why: 'It shortens a wait only if a pod has a grace period of several minutes.',
  },
});
