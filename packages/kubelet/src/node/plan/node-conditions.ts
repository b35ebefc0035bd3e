// The node conditions that the kubelet owns.
// Upstream: pkg/kubelet/nodestatus/setters.go.
import type { NodeCondition } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';

export interface NodeHealth {
  /** Those of `MemoryPressure`, `DiskPressure` and `PIDPressure` that are true. */
  readonly pressures: readonly string[];
  /** Why the node is not ready; empty if it is ready. */
  readonly problems: readonly string[];
}

type ConditionState = Pick<NodeCondition, 'type' | 'status' | 'reason' | 'message'>;

function pressure(type: string, under: boolean | undefined, noun: string, yes: string, no: string): ConditionState {
  return under
    ? { type, status: 'True', reason: `KubeletHas${yes}`, message: `kubelet has ${noun}` }
    : { type, status: 'False', reason: `KubeletHas${no}`, message: `kubelet has ${noun}` };
}

function conditionStates(health: NodeHealth): readonly ConditionState[] {
  const [memory, disk, processes] = ['MemoryPressure', 'DiskPressure', 'PIDPressure'].map((type) =>
    health.pressures.includes(type),
  );
  const ready: ConditionState =
    health.problems.length === 0
      ? { type: 'Ready', status: 'True', reason: 'KubeletReady', message: 'kubelet is posting ready status' }
      : { type: 'Ready', status: 'False', reason: 'KubeletNotReady', message: health.problems.join(', ') };
  return [
    pressure(
      'MemoryPressure',
      memory,
      memory ? 'insufficient memory available' : 'sufficient memory available',
      'InsufficientMemory',
      'SufficientMemory',
    ),
    pressure('DiskPressure', disk, disk ? 'disk pressure' : 'no disk pressure', 'DiskPressure', 'NoDiskPressure'),
    pressure(
      'PIDPressure',
      processes,
      processes ? 'insufficient PID available' : 'sufficient PID available',
      'InsufficientPID',
      'SufficientPID',
    ),
    ready,
  ];
}

/** The current conditions. An unchanged status keeps its transition time. */
export function nodeConditions(
  previous: readonly NodeCondition[] | undefined,
  health: NodeHealth,
  nowMs: number,
): readonly NodeCondition[] {
  const now = rfc3339(nowMs);
  return conditionStates(health).map((state) => {
    const old = previous?.find((condition) => condition.type === state.type);
    const transition = old?.status === state.status ? (old.lastTransitionTime ?? now) : now;
    return { ...state, lastHeartbeatTime: now, lastTransitionTime: transition };
  });
}

/** Compares without heartbeat times. Equal conditions need no write before the next periodic report. */
export function sameConditions(left: readonly NodeCondition[] | undefined, right: readonly NodeCondition[]): boolean {
  if (left === undefined || left.length !== right.length) return false;
  return right.every((condition) => {
    const old = left.find((other) => other.type === condition.type);
    return old?.status === condition.status && old.reason === condition.reason && old.message === condition.message;
  });
}

/** Events that a change of conditions causes, as upstream: `NodeReady`, `NodeHasDiskPressure`, … */
export function conditionEvents(
  previous: readonly NodeCondition[] | undefined,
  next: readonly NodeCondition[],
): readonly string[] {
  return next.flatMap((condition) => {
    const old = previous?.find((other) => other.type === condition.type);
    if (old?.status === condition.status) return [];
    if (condition.type === 'Ready') return [condition.status === 'True' ? 'NodeReady' : 'NodeNotReady'];
    return [(condition.reason ?? '').replace('Kubelet', 'Node')];
  });
}
