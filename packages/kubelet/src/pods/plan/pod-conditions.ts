// The pod conditions that the kubelet owns.
// Upstream: pkg/kubelet/status/generate.go.
import {
  allContainersCouldRestart,
  type ContainerStatus,
  getCondition,
  isSidecar,
  type Pod,
  type PodCondition,
} from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { PodPhase } from './pod-phase.ts';

export interface ConditionInputs {
  readonly phase: PodPhase;
  readonly init: readonly ContainerStatus[];
  readonly regular: readonly ContainerStatus[];
  readonly sandbox: 'ready' | 'not ready' | 'none';
  /** PodResizePending and PodResizeInProgress, where they apply. */
  readonly resize: readonly ConditionState[];
  readonly disruption: { readonly reason: string; readonly message: string } | undefined;
  /** Whether a restart rule restarts all containers, and some have yet to be removed. */
  readonly isResetting: boolean;
  readonly nowMs: number;
}

export type ConditionState = Pick<PodCondition, 'type' | 'status' | 'reason' | 'message' | 'observedGeneration'>;

function names(list: readonly string[]): string {
  return `[${list.join(' ')}]`;
}

function terminalCondition(type: string, phase: PodPhase): ConditionState | undefined {
  if (phase === 'Failed') {
    return { type, status: 'False', reason: 'PodFailed' };
  }
  if (phase === 'Succeeded') {
    return { type, status: 'False', reason: 'PodCompleted' };
  }
  return undefined;
}

function containersReady(pod: Pod, inputs: ConditionInputs): ConditionState {
  const type = 'ContainersReady';
  const terminal = terminalCondition(type, inputs.phase);
  if (terminal !== undefined) {
    return terminal;
  }
  const wanted = [...(pod.spec?.initContainers ?? []).filter(isSidecar), ...(pod.spec?.containers ?? [])].map(
    ({ name }) => name,
  );
  const statuses = new Map([...inputs.init, ...inputs.regular].map((status) => [status.name, status]));
  const unknown = wanted.filter((name) => !statuses.has(name));
  const unready = wanted.filter((name) => statuses.has(name) && !statuses.get(name)?.ready);
  if (unknown.length === 0 && unready.length === 0) {
    return { type, status: 'True' };
  }
  const parts = [
    ...(unknown.length > 0 ? [`containers with unknown status: ${names(unknown)}`] : []),
    ...(unready.length > 0 ? [`containers with unready status: ${names(unready)}`] : []),
  ];
  return { type, status: 'False', reason: 'ContainersNotReady', message: parts.join(', ') };
}

function podReady(pod: Pod, containers: ConditionState): ConditionState {
  if (containers.status !== 'True') {
    return { ...containers, type: 'Ready' };
  }
  const problems: string[] = [];
  for (const gate of pod.spec?.readinessGates ?? []) {
    const condition = getCondition(pod.status?.conditions, gate.conditionType);
    if (condition === undefined) {
      problems.push(`corresponding condition of pod readiness gate "${gate.conditionType}" does not exist.`);
    } else if (condition.status !== 'True') {
      problems.push(`the status of pod readiness gate "${gate.conditionType}" is not "True", but ${condition.status}`);
    }
  }
  if (problems.length === 0) {
    return { type: 'Ready', status: 'True' };
  }
  return { type: 'Ready', status: 'False', reason: 'ReadinessGatesNotReady', message: problems.join(', ') };
}

function podInitialized(pod: Pod, inputs: ConditionInputs): ConditionState {
  const type = 'Initialized';
  const containers = pod.spec?.initContainers ?? [];
  if (inputs.phase === 'Succeeded') {
    return { type, status: 'True', reason: 'PodCompleted' };
  }
  // Once a regular container has started, the pod stays initialized even while a sidecar restarts.
  const begun = inputs.regular.some(
    (status) => status.state?.running !== undefined || status.state?.terminated !== undefined,
  );
  // It also stays so while its init containers run again, in a new sandbox or after a restart of all containers.
  if (begun || getCondition(pod.status?.conditions, type)?.status === 'True') {
    return { type, status: 'True' };
  }
  const incomplete = containers
    .filter((container) => {
      const status = inputs.init.find((candidate) => candidate.name === container.name);
      return isSidecar(container) ? status?.started !== true : status?.ready !== true;
    })
    .map((container) => container.name);
  if (incomplete.length === 0) {
    return { type, status: 'True' };
  }
  const message = `containers with incomplete status: ${names(incomplete)}`;
  return { type, status: 'False', reason: 'ContainersNotInitialized', message };
}

function readyToStartContainers({ sandbox }: ConditionInputs): ConditionState {
  const type = 'PodReadyToStartContainers';
  if (sandbox === 'ready') {
    return { type, status: 'True' };
  }
  const message = sandbox === 'none' ? 'no pod sandbox exists' : 'pod sandbox is not ready';
  return { type, status: 'False', reason: 'PodSandboxNotReady', message };
}

function allContainersRestarting({ phase, isResetting }: ConditionInputs): ConditionState {
  const type = 'AllContainersRestarting';
  const terminal = terminalCondition(type, phase);
  if (terminal !== undefined) {
    return terminal;
  }
  if (!isResetting) {
    return { type, status: 'False' };
  }
  const message = 'container exited with restart policy rule';
  return { type, status: 'True', reason: 'RestartAllContainersStarted', message };
}

/** The kubelet's conditions; `lastTransitionTime` is kept where the status did not change. */
export function podConditions(pod: Pod, inputs: ConditionInputs): readonly PodCondition[] {
  const containers = containersReady(pod, inputs);
  const states: ConditionState[] = [
    readyToStartContainers(inputs),
    podInitialized(pod, inputs),
    podReady(pod, containers),
    containers,
    { type: 'PodScheduled', status: 'True' },
    ...(allContainersCouldRestart(pod.spec) ? [allContainersRestarting(inputs)] : []),
    ...inputs.resize,
    ...(inputs.disruption === undefined ? [] : [{ type: 'DisruptionTarget', status: 'True', ...inputs.disruption }]),
  ];
  const generation = pod.metadata?.generation;
  return states.map((state) => {
    const old = getCondition(pod.status?.conditions, state.type);
    // A resize condition is always True, so its reason makes the transition.
    const isResize = inputs.resize.includes(state);
    const unchanged = old?.status === state.status && (!isResize || old.reason === state.reason);
    const lastTransitionTime = (unchanged ? old.lastTransitionTime : undefined) ?? rfc3339(inputs.nowMs);
    return {
      ...(generation !== undefined && state.type !== 'AllContainersRestarting' && { observedGeneration: generation }),
      ...state,
      lastTransitionTime,
      ...(isResize && { lastProbeTime: lastTransitionTime }),
    };
  });
}
