import { type DaemonKind, type ProgramKind, programOf } from '../state/daemon-spec.ts';

/**
 * V8's semi-space size in MB. By default it grows under load and never shrinks: after 20,000 requests an API client
 * held 140 MB of heap for 25 MB of objects. With 4 MB it held 30 MB, for a tenth more CPU per request. The API server
 * gets more, because frequent collections would cost it throughput. The store's garbage is mostly Buffers, which wait for
 * a collection: with 16 MB it took 50 MB more and no less CPU. The hollow nodes get most, so that their requests end
 * before a second collection moves them to the old generation.
 */
const semiSpaceMegabytes: Readonly<Record<ProgramKind, number>> = {
  store: 4,
  apiserver: 16,
  scheduler: 8,
  'controller-manager': 8,
  dns: 4,
  'metrics-server': 4,
  'local-path': 4,
  ingress: 8,
  'vertical-pod-autoscaler': 4,
  kubelet: 4,
  'hollow-nodes': 48,
  proxy: 4,
  balancer: 4,
};

/**
 * The store's heap is small (its data is off-heap), and every write waits for its event loop. Single-threaded GC avoids
 * pauses of 4 to 8 ms while helper threads wait for a core. The larger initial old space avoids about 30 full
 * collections during a 1 GiB snapshot.
 */
const storeFlags: readonly string[] = ['--single-threaded-gc', '--initial-old-space-size=64'];

/** The Node.js options for a daemon of this kind. Before adding one of V8, read `v8-flags.ts` of @wherry/daemon. */
export function nodeFlags(kind: DaemonKind): readonly string[] {
  return [`--max-semi-space-size=${semiSpaceMegabytes[programOf(kind)]}`, ...(kind === 'store' ? storeFlags : [])];
}

/**
 * glibc gives each thread its own malloc arena and keeps freed memory in it, 3 to 17 MB per daemon. These variables
 * limit that; other C libraries ignore them.
 */
export const daemonSettings: Readonly<Record<string, string>> = {
  MALLOC_ARENA_MAX: '2',
  MALLOC_TRIM_THRESHOLD_: '131072',
};
