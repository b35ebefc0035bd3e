import type { BoundPod } from '@wherry/api';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';

/** Read access to the node's pods, for the kubelet's server and statistics. */
export interface PodDirectory {
  find(namespace: string, name: string): BoundPod | undefined;
  list(): readonly BoundPod[];
  runtimePod(uid: string): RuntimePod | undefined;
}
