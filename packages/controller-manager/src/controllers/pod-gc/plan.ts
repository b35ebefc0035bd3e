import { isConditionTrue, type Node, type Pod, type Stored } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';

const OUT_OF_SERVICE_TAINT = 'node.kubernetes.io/out-of-service';

export interface PodGcAction {
  readonly pod: Stored<Pod>;
  /** The DisruptionTarget condition to add, if any. */
  readonly disruption: { readonly reason: string; readonly message: string } | undefined;
  readonly reason: 'out-of-service' | 'orphaned' | 'unscheduled' | 'terminated';
  readonly why: string;
}

export interface PodGcInput {
  readonly pods: readonly Stored<Pod>[];
  readonly nodes: ReadonlyMap<string, Node>;
  /** Nodes missing for longer than the quarantine, as confirmed by the API server. */
  readonly goneNodes: ReadonlySet<string>;
  /** Terminated pods to keep; 0 keeps all. */
  readonly terminatedMax: number;
}

/** The pods to force-delete: those that no kubelet will clean up, and terminated ones beyond the threshold. */
export function planPodGc(input: PodGcInput): readonly PodGcAction[] {
  const actions = new Map<string, PodGcAction>();
  const add = (action: PodGcAction) => {
    const uid = action.pod.metadata.uid;
    if (!actions.has(uid)) {
      actions.set(uid, action);
    }
  };
  for (const pod of input.pods) {
    const node = pod.spec?.nodeName ?? '';
    const terminating = pod.metadata.deletionTimestamp !== undefined;
    if (terminating && isOutOfService(input.nodes.get(node))) {
      add({ pod, disruption: undefined, reason: 'out-of-service', why: `node ${node} is out of service` });
    } else if (node !== '' && input.goneNodes.has(node)) {
      const disruption = { reason: 'DeletionByPodGC', message: 'PodGC: node no longer exists' };
      add({ pod, disruption, reason: 'orphaned', why: `node ${node} no longer exists` });
    } else if (node === '' && terminating) {
      add({ pod, disruption: undefined, reason: 'unscheduled', why: 'deleted before it was scheduled' });
    }
  }
  for (const pod of surplus(input)) {
    add({ pod, disruption: undefined, reason: 'terminated', why: `more than ${input.terminatedMax} terminated pods` });
  }
  return [...actions.values()];
}

/** Evicted pods first, then the oldest. */
function surplus({ pods, terminatedMax }: PodGcInput): readonly Stored<Pod>[] {
  if (terminatedMax <= 0) {
    return [];
  }
  const terminated = pods.filter((pod) => !['Pending', 'Running', 'Unknown', undefined].includes(pod.status?.phase));
  if (terminated.length <= terminatedMax) {
    return [];
  }
  const isEvicted = (pod: Stored<Pod>) => Number(pod.status?.phase === 'Failed' && pod.status.reason === 'Evicted');
  const createdMs = (pod: Stored<Pod>) => parseApiTime(pod.metadata.creationTimestamp) ?? 0;
  terminated.sort((left, right) => isEvicted(right) - isEvicted(left) || createdMs(left) - createdMs(right));
  return terminated.slice(0, terminated.length - terminatedMax);
}

function isOutOfService(node: Node | undefined): boolean {
  if (node === undefined || isConditionTrue(node.status?.conditions, 'Ready')) {
    return false;
  }
  return node.spec?.taints?.some((taint) => taint.key === OUT_OF_SERVICE_TAINT) ?? false;
}
