import { declareWait } from '@wherry/daemon';

/** How long to wait for all caches to sync before starting with those that have. */
export const FIRST_SYNC = declareWait({
  id: 'garbage-collector-first-sync',
  ms: 30_000,
  upstream: {
    source: 'pkg/controller/garbagecollector/garbagecollector.go, Run',
    length: 'up to 30 s for caches that do not fill',
  },
  standing: {
    kind: 'unchecked',
    why: 'It shows only when a resource cannot be listed while a manager starts.',
  },
});
