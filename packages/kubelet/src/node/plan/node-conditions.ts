// The node conditions that the kubelet owns.
// Upstream: pkg/kubelet/nodestatus/setters.go.
import { getCondition, type NodeCondition } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';

export interface NodeHealth {
  /** The conditions among `MemoryPressure`, `DiskPressure` and `PIDPressure` that are true. */
  readonly pressures: readonly string[];
  /** Why the node is not ready; empty if it is ready. */
  readonly problems: readonly string[];
}

type ConditionState = Pick<NodeCondition, 'type' | 'status' | 'reason' | 'message'>;

/** Upstream's reason and message for each pressure condition, when it is true and when it is false. */
const pressureTexts = {
  MemoryPressure: {
    True: { reason: 'KubeletHasInsufficientMemory', message: 'kubelet has insufficient memory available' },
    False: { reason: 'KubeletHasSufficientMemory', message: 'kubelet has sufficient memory available' },
  },
  DiskPressure: {
    True: { reason: 'KubeletHasDiskPressure', message: 'kubelet has disk pressure' },
    False: { reason: 'KubeletHasNoDiskPressure', message: 'kubelet has no disk pressure' },
  },
  PIDPressure: {
    True: { reason: 'KubeletHasInsufficientPID', message: 'kubelet has insufficient PID available' },
    False: { reason: 'KubeletHasSufficientPID', message: 'kubelet has sufficient PID available' },
  },
};

function conditionStates({ pressures, problems }: NodeHealth): readonly ConditionState[] {
  const states = Object.entries(pressureTexts).map(([type, texts]): ConditionState => {
    const status = pressures.includes(type) ? 'True' : 'False';
    return { type, status, ...texts[status] };
  });
  const ready =
    problems.length === 0
      ? { status: 'True', reason: 'KubeletReady', message: 'kubelet is posting ready status' }
      : { status: 'False', reason: 'KubeletNotReady', message: aggregate(problems) };
  return [...states, { type: 'Ready', ...ready }];
}

/** Joins the problems as upstream's aggregate of errors does. */
const aggregate = (problems: readonly string[]): string =>
  problems.length > 1 ? `[${problems.join(', ')}]` : problems.join();

/** The current conditions. An unchanged status keeps its transition time. */
export function nodeConditions(
  previous: readonly NodeCondition[] | undefined,
  health: NodeHealth,
  nowMs: number,
): readonly NodeCondition[] {
  const now = rfc3339(nowMs);
  return conditionStates(health).map((state) => {
    const old = getCondition(previous, state.type);
    const transition = old?.status === state.status ? (old.lastTransitionTime ?? now) : now;
    return { ...state, lastHeartbeatTime: now, lastTransitionTime: transition };
  });
}

/** Compares without heartbeat times. Equal conditions need no write before the next periodic report. */
export function sameConditions(left: readonly NodeCondition[] | undefined, right: readonly NodeCondition[]): boolean {
  if (left === undefined || left.length !== right.length) {
    return false;
  }
  return right.every((condition) => {
    const old = getCondition(left, condition.type);
    return old?.status === condition.status && old.reason === condition.reason && old.message === condition.message;
  });
}

/** Events that a change of conditions causes, as upstream: `NodeReady`, `NodeHasDiskPressure`, … */
export function conditionEvents(
  previous: readonly NodeCondition[] | undefined,
  next: readonly NodeCondition[],
): readonly string[] {
  return next.flatMap((condition) => {
    const old = getCondition(previous, condition.type);
    if (old?.status === condition.status) {
      return [];
    }
    if (condition.type === 'Ready' && old === undefined && condition.status !== 'True') {
      return [];
    }
    if (condition.type === 'Ready') {
      return [condition.status === 'True' ? 'NodeReady' : 'NodeNotReady'];
    }
    return [(condition.reason ?? '').replace('Kubelet', 'Node')];
  });
}
