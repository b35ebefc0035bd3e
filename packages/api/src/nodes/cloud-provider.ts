// What a kubelet and a cloud controller tell each other. Upstream: k8s.io/cloud-provider/api.
import type { Taint } from '../generated/types.ts';

/** Keeps pods off a node until a cloud controller has initialized it. */
export const uninitializedTaint: Taint = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule',
};

/** The annotation of a Node that holds its kubelet's --node-ip. */
export const PROVIDED_NODE_IP = 'alpha.kubernetes.io/provided-node-ip';
