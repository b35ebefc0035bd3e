// Computes a pod's status, and the patch that applies it.
// Upstream: pkg/kubelet/kubelet_pods.go, generateAPIPodStatus.

import { type Container, type ContainerStatus, getCondition, isSidecar, type Pod, type PodStatus } from '@wherry/api';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import { everyContainer } from '../../podspec/pod-containers.ts';
import { qosClass } from '../../podspec/qos.ts';
import { latestContainer, type RuntimePod, readySandbox } from '../../runtime/plan/runtime-state.ts';
import type { Rejection } from './admission.ts';
import { type ContainerStatuses, containerStatuses, notLocated, type StatusInputs } from './container-status.ts';
import { type ConditionState, podConditions } from './pod-conditions.ts';
import { type PodPhase, podPhase } from './pod-phase.ts';
import { containerResize, type PendingResize, type ResizeInProgress } from './resize.ts';
import { containersToReset, shouldRestartAll } from './restart-all.ts';

/** Why the kubelet terminates a pod on its own initiative. */
export interface TerminationReason {
  readonly reason: string;
  readonly message: string;
  /** The pod's containers are removed once they have stopped, which frees their disk space. */
  readonly isEviction?: boolean;
  /** The pod's `DisruptionTarget` condition, if the node is the cause. */
  readonly disruption?: { readonly reason: string; readonly message: string };
}

export interface PodStatusInputs extends Omit<StatusInputs, 'initialized' | 'isRestarting'> {
  /** Set once the pod will never start a container again. */
  readonly terminal: boolean;
  readonly termination?: TerminationReason | undefined;
  /** A resize that the node could not allocate. */
  readonly pendingResize?: PendingResize | undefined;
  readonly resizeInProgress?: ResizeInProgress | undefined;
  readonly hostIps: readonly string[];
  readonly nowMs: number;
}

function initDone(pod: Pod, runtime: RuntimePod): boolean {
  const regular = pod.spec?.containers ?? [];
  const begun = regular.some((container) => latestContainer(runtime, container.name) !== undefined);
  if (begun) {
    return true;
  }
  return (pod.spec?.initContainers ?? []).every((container: Container) => {
    const latest = latestContainer(runtime, container.name);
    if (isSidecar(container)) {
      return latest?.phase === 'running';
    }
    return latest?.phase === 'exited' && latest.exitCode === 0;
  });
}

function resizeConditions(
  pod: Pod,
  { runtime, pendingResize: pending, resizeInProgress }: PodStatusInputs,
): readonly ConditionState[] {
  const isResizing = everyContainer(pod).some((container) => {
    const latest = latestContainer(runtime, container.name);
    return latest?.phase === 'running' && containerResize(pod, container, latest) !== undefined;
  });
  const condition = (type: string, observedGeneration: number | undefined, why: object) => ({
    type,
    status: 'True',
    ...why,
    ...(observedGeneration !== undefined && { observedGeneration }),
  });
  const conditions: ConditionState[] = [];
  if (pending !== undefined) {
    const { reason, message, asked } = pending;
    conditions.push(condition('PodResizePending', asked.metadata?.generation, { reason, message }));
  }
  const error = resizeInProgress?.error;
  if (isResizing || error !== undefined) {
    const why = error === undefined ? {} : { reason: 'Error', message: error };
    conditions.push(condition('PodResizeInProgress', resizeInProgress?.generation, why));
  }
  return conditions;
}

function wasTerminal(pod: Pod): PodPhase | undefined {
  const phase = pod.status?.phase;
  return phase === 'Succeeded' || phase === 'Failed' ? phase : undefined;
}

/**
 * In a terminal pod, a container that should have run and has no known exit counts as killed (upstream's TerminatePod).
 * Containers after an init container that never completed stay waiting.
 */
function withTerminalStates(statuses: ContainerStatuses, initialized: boolean): ContainerStatuses {
  const terminate = (status: ContainerStatus): ContainerStatus =>
    status.state?.terminated === undefined ? { ...status, state: { terminated: notLocated } } : status;
  const hasRun = ({ state, lastState }: ContainerStatus) =>
    state?.waiting === undefined || lastState?.terminated !== undefined;
  const lastInit = Math.max(0, statuses.init.findLastIndex(hasRun));
  return {
    ...statuses,
    init: statuses.init.map((status, index) => (index <= lastInit ? terminate(status) : status)),
    regular: initialized || statuses.regular.some(hasRun) ? statuses.regular.map(terminate) : statuses.regular,
  };
}

/** The kubelet's part of the status. Fields of other writers (`nominatedNodeName`, their conditions) are left out. */
export function podStatus(pod: Pod, inputs: PodStatusInputs): PodStatus {
  const { runtime, nowMs } = inputs;
  const initialized = initDone(pod, runtime);
  const isRestarting = shouldRestartAll(pod, runtime);
  const found = containerStatuses(pod, { ...inputs, initialized, isRestarting });
  const statuses = inputs.terminal ? withTerminalStates(found, initialized) : found;
  // A terminal phase never changes.
  const phase =
    wasTerminal(pod) ??
    (inputs.termination !== undefined ? 'Failed' : podPhase(pod, { ...found, terminal: inputs.terminal, initialized }));
  const sandbox = readySandbox(runtime);
  const { disruption } = inputs.termination ?? {};
  const resize = phase === 'Failed' || phase === 'Succeeded' ? [] : resizeConditions(pod, inputs);
  const sandboxState = sandbox !== undefined ? 'ready' : runtime.sandboxes.length > 0 ? 'not ready' : 'none';
  const isResetting = isRestarting && containersToReset(pod, runtime).length > 0;
  const conditions = podConditions(pod, {
    phase,
    ...found,
    sandbox: sandboxState,
    resize,
    disruption,
    isResetting,
    nowMs,
  });
  const hostNetwork = pod.spec?.hostNetwork === true;
  const ips = hostNetwork ? inputs.hostIps : sandbox?.ips;
  // A pod keeps showing the last addresses it had.
  const podIPs = ips?.map((ip) => ({ ip })) ?? pod.status?.podIPs ?? [];
  const [hostIP = ''] = inputs.hostIps;
  return {
    phase,
    conditions,
    hostIP,
    hostIPs: inputs.hostIps.map((ip) => ({ ip })),
    ...(podIPs[0] !== undefined && { podIP: podIPs[0].ip, podIPs }),
    startTime: pod.status?.startTime ?? rfc3339(nowMs),
    qosClass: pod.status?.qosClass ?? qosClass(pod),
    ...(statuses.init.length > 0 && { initContainerStatuses: statuses.init }),
    containerStatuses: statuses.regular,
    ...(statuses.ephemeral.length > 0 && { ephemeralContainerStatuses: statuses.ephemeral }),
    ...(pod.metadata?.generation !== undefined && { observedGeneration: pod.metadata.generation }),
    ...(inputs.termination !== undefined && { reason: inputs.termination.reason, message: inputs.termination.message }),
  };
}

/** The status of a pod that admission rejected. */
export function rejectedStatus(pod: Pod, rejection: Rejection, nowMs: number): PodStatus {
  const { generation } = pod.metadata ?? {};
  const observed = generation === undefined ? {} : { observedGeneration: generation };
  const unready = { status: 'False', reason: 'PodFailed', lastTransitionTime: rfc3339(nowMs), ...observed };
  return {
    phase: 'Failed',
    reason: rejection.reason,
    message: `Pod was rejected: ${rejection.message}`,
    startTime: pod.status?.startTime ?? rfc3339(nowMs),
    qosClass: pod.status?.qosClass ?? qosClass(pod),
    conditions: ['Ready', 'ContainersReady']
      .filter((type) => pod.status?.conditions?.some((condition) => condition.type === type))
      .map((type) => ({ type, ...unready })),
    ...observed,
  };
}

/**
 * The pod with the kubelet's last status applied. The next status builds on it, so transition times survive a slow or
 * unreachable API server.
 */
export function withReported(pod: Pod, reported: PodStatus | undefined): Pod {
  if (reported === undefined) {
    return pod;
  }
  const foreign = (pod.status?.conditions ?? []).filter(({ type }) => !getCondition(reported.conditions, type));
  // A terminal phase that another client set is final.
  const phase = wasTerminal(pod);
  const conditions = [...(reported.conditions ?? []), ...foreign];
  return { ...pod, status: { ...pod.status, ...reported, ...(phase !== undefined && { phase }), conditions } };
}

/** Conditions that are removed instead of set to False. */
const transientConditions: readonly string[] = ['PodResizePending', 'PodResizeInProgress'];

/** The fields of `next` that differ from what the API has; undefined when there is nothing to write. */
export function statusPatch(current: PodStatus | undefined, next: PodStatus): Partial<PodStatus> | undefined {
  const changed: Record<string, unknown> = {};
  for (const key of Object.keys(next) as (keyof PodStatus)[]) {
    const value = next[key];
    if (key === 'conditions' || jsonEqual(current?.[key], value)) {
      continue;
    }
    changed[key] = key === 'podIPs' || key === 'hostIPs' ? replaceAddresses(current?.[key], next[key]) : value;
  }
  const conditions = (next.conditions ?? []).filter((condition) => {
    const old = getCondition(current?.conditions, condition.type);
    return old === undefined || !jsonEqual(dropNulls(old), dropNulls(condition));
  });
  const gone = (current?.conditions ?? []).filter(
    ({ type }) => transientConditions.includes(type) && getCondition(next.conditions, type) === undefined,
  );
  if (conditions.length > 0 || gone.length > 0) {
    // A strategic merge keeps omitted fields, so a reason that no longer applies must be set to null.
    changed['conditions'] = [
      ...conditions.map((condition) => ({ ...condition, ...removedFields(current, condition.type, condition) })),
      ...gone.map(({ type }) => ({ type, $patch: 'delete' })),
    ];
  }
  return Object.keys(changed).length === 0 ? undefined : changed;
}

/** A strategic merge merges these lists by `ip`, so old entries must be deleted explicitly. */
function replaceAddresses(
  old: readonly { readonly ip?: string }[] = [],
  next: readonly { readonly ip?: string }[] = [],
): readonly object[] {
  const gone = old.filter(({ ip }) => !next.some((candidate) => candidate.ip === ip));
  return [...gone.map(({ ip }) => ({ ip, $patch: 'delete' })), ...next];
}

function dropNulls(value: object): object {
  if (!Object.values(value).includes(null)) {
    return value;
  }
  return Object.fromEntries(Object.entries(value).filter(([, field]) => field !== null));
}

function removedFields(current: PodStatus | undefined, type: string, condition: object): Record<string, null> {
  const old = getCondition(current?.conditions, type);
  const gone = ['reason', 'message'].filter((key) => Object.hasOwn(old ?? {}, key) && !Object.hasOwn(condition, key));
  return Object.fromEntries(gone.map((key) => [key, null]));
}
