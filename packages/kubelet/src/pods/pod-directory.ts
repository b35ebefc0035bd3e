import type { Pod } from '@wherry/api';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';

/** Read access to the node's pods, for the kubelet's server and statistics. */
export interface PodDirectory {
  find(namespace: string, name: string): Pod | undefined;
  list(): readonly Pod[];
  runtimePod(uid: string): RuntimePod | undefined;
}
