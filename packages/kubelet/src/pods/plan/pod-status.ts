// The whole status of a pod, and the patch that brings the API's copy to it.

import type { Container, ContainerStatus, Pod, PodStatus } from '@wherry/api';
import { isSidecar } from '@wherry/api';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import { everyContainer } from '../../podspec/pod-containers.ts';
import { qosClass } from '../../podspec/qos.ts';
import type { ProbeVerdicts } from '../../probes/plan/probe-status.ts';
import { latestContainer, type RuntimePod, readySandbox, type StartFailure } from '../../runtime/plan/runtime-state.ts';
import type { Refusal } from './admission.ts';
import { type ContainerStatuses, containerStatuses, notLocated } from './container-status.ts';
import { podConditions, type Verdict } from './pod-conditions.ts';
import { type PodPhase, podPhase } from './pod-phase.ts';
import { containerResize, type PendingResize } from './resize.ts';

export interface PodStatusInputs {
  /** Scheme of container ids: `docker`, `hollow`. */
  readonly runtimeName: string;
  readonly runtime: RuntimePod;
  readonly probes: ProbeVerdicts;
  readonly startFailures: ReadonlyMap<string, StartFailure>;
  /** Set once the pod will never start a container again. */
  readonly terminal: boolean;
  /** Why the kubelet itself ended the pod, for example `DeadlineExceeded`. */
  readonly verdict?: {
    readonly reason: string;
    readonly message: string;
    readonly disruption?: { readonly reason: string; readonly message: string };
  };
  /** A resize that the node cannot grant. */
  readonly pendingResize?: PendingResize | undefined;
  /** Why a granted resize could not be carried out. */
  readonly resizeError?: string | undefined;
  readonly hostIps: readonly string[];
  readonly nowMs: number;
}

function initDone(pod: Pod, runtime: RuntimePod): boolean {
  const regular = pod.spec?.containers ?? [];
  const begun = regular.some((container) => latestContainer(runtime, container.name) !== undefined);
  if (begun) return true;
  return (pod.spec?.initContainers ?? []).every((container: Container) => {
    const latest = latestContainer(runtime, container.name);
    if (isSidecar(container)) return latest?.phase === 'running';
    return latest?.phase === 'exited' && latest.exitCode === 0;
  });
}

function resizeVerdicts(pod: Pod, { runtime, pendingResize, resizeError }: PodStatusInputs): readonly Verdict[] {
  const isBehind = everyContainer(pod).some((container) => {
    const latest = latestContainer(runtime, container.name);
    return latest?.phase === 'running' && containerResize(pod, container, latest) !== undefined;
  });
  const error = resizeError === undefined ? {} : { reason: 'Error', message: resizeError };
  return [
    ...(pendingResize === undefined ? [] : [{ type: 'PodResizePending', status: 'True', ...pendingResize }]),
    ...(isBehind ? [{ type: 'PodResizeInProgress', status: 'True', ...error }] : []),
  ];
}

function wasTerminal(pod: Pod): PodPhase | undefined {
  const phase = pod.status?.phase;
  return phase === 'Succeeded' || phase === 'Failed' ? phase : undefined;
}

/**
 * In a pod that has ended, a container that was due to run and has no known end counts as killed (upstream's TerminatePod).
 * Those behind an init container that never completed go on waiting.
 */
function settled(statuses: ContainerStatuses, initialized: boolean): ContainerStatuses {
  const settle = (status: ContainerStatus): ContainerStatus =>
    status.state?.terminated === undefined ? { ...status, state: { terminated: notLocated } } : status;
  const hasRun = ({ state, lastState }: ContainerStatus) =>
    state?.waiting === undefined || lastState?.terminated !== undefined;
  const lastInit = Math.max(0, statuses.init.findLastIndex(hasRun));
  return {
    ...statuses,
    init: statuses.init.map((status, index) => (index <= lastInit ? settle(status) : status)),
    regular: initialized || statuses.regular.some(hasRun) ? statuses.regular.map(settle) : statuses.regular,
  };
}

/** What the kubelet says about the pod; fields of others (`nominatedNodeName`, foreign conditions) are not in it. */
export function podStatus(pod: Pod, inputs: PodStatusInputs): PodStatus {
  const { runtime, nowMs } = inputs;
  const initialized = initDone(pod, runtime);
  const found = containerStatuses(pod, { ...inputs, initialized });
  const statuses = inputs.terminal ? settled(found, initialized) : found;
  // A phase that says the end is never taken back.
  const phase =
    wasTerminal(pod) ??
    (inputs.verdict !== undefined ? 'Failed' : podPhase(pod, { ...found, terminal: inputs.terminal, initialized }));
  const sandbox = readySandbox(runtime);
  const { disruption } = inputs.verdict ?? {};
  const resize = phase === 'Failed' || phase === 'Succeeded' ? [] : resizeVerdicts(pod, inputs);
  const conditions = podConditions(pod, {
    phase,
    ...found,
    sandboxReady: sandbox !== undefined,
    resize,
    disruption,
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
    ...(inputs.verdict !== undefined && { reason: inputs.verdict.reason, message: inputs.verdict.message }),
  };
}

/** The end of a pod that never began here. */
export function refusedStatus(pod: Pod, refusal: Refusal, nowMs: number): PodStatus {
  const { generation } = pod.metadata ?? {};
  const observed = generation === undefined ? {} : { observedGeneration: generation };
  const unready = { status: 'False', reason: 'PodFailed', lastTransitionTime: rfc3339(nowMs), ...observed };
  return {
    phase: 'Failed',
    reason: refusal.reason,
    message: `Pod was rejected: ${refusal.message}`,
    startTime: pod.status?.startTime ?? rfc3339(nowMs),
    qosClass: pod.status?.qosClass ?? qosClass(pod),
    conditions: ['Ready', 'ContainersReady']
      .filter((type) => pod.status?.conditions?.some((condition) => condition.type === type))
      .map((type) => ({ type, ...unready })),
    ...observed,
  };
}

/**
 * The pod as if the API had our last report already: what it shows is the base of the next status, so that times of
 * change survive a slow or absent API server.
 */
export function withReported(pod: Pod, reported: PodStatus | undefined): Pod {
  if (reported === undefined) return pod;
  const foreign = (pod.status?.conditions ?? []).filter(
    (one) => !reported.conditions?.some(({ type }) => type === one.type),
  );
  return { ...pod, status: { ...pod.status, ...reported, conditions: [...(reported.conditions ?? []), ...foreign] } };
}

/** Conditions of the kubelet's that are there only while they hold. */
const passingConditions: readonly string[] = ['PodResizePending', 'PodResizeInProgress'];

/** The fields of `next` that differ from what the API has; undefined when there is nothing to write. */
export function statusPatch(current: PodStatus | undefined, next: PodStatus): Partial<PodStatus> | undefined {
  const changed: Record<string, unknown> = {};
  const known = new Map<string, unknown>(Object.entries(current ?? {}));
  for (const [key, value] of Object.entries(next)) {
    if (key === 'conditions') continue;
    if (jsonEqual(known.get(key), value)) continue;
    changed[key] = key === 'podIPs' || key === 'hostIPs' ? replaceAddresses(current?.[key], next[key]) : value;
  }
  const conditions = (next.conditions ?? []).filter((condition) => {
    const old = current?.conditions?.find((one) => one.type === condition.type);
    return !jsonEqual(dropNulls(old), dropNulls(condition));
  });
  const gone = (current?.conditions ?? []).filter(
    ({ type }) => passingConditions.includes(type) && next.conditions?.some((one) => one.type === type) !== true,
  );
  if (conditions.length > 0 || gone.length > 0) {
    // A strategic merge keeps what is not mentioned: a reason that is gone has to be taken back explicitly.
    changed['conditions'] = [
      ...conditions.map((condition) => ({ ...condition, ...goneFields(current, condition.type, condition) })),
      ...gone.map(({ type }) => ({ type, $patch: 'delete' })),
    ];
  }
  return Object.keys(changed).length === 0 ? undefined : changed;
}

/** A strategic merge joins these lists by address: the old ones must be taken out by name. */
function replaceAddresses(
  old: readonly { readonly ip?: string }[] = [],
  next: readonly { readonly ip?: string }[] = [],
): readonly object[] {
  const gone = old.filter(({ ip }) => !next.some((one) => one.ip === ip));
  return [...gone.map(({ ip }) => ({ ip, $patch: 'delete' })), ...next];
}

function dropNulls(value: object | undefined): object | undefined {
  if (value === undefined) return undefined;
  return Object.fromEntries(Object.entries(value).filter(([, field]) => field !== null && field !== undefined));
}

function goneFields(current: PodStatus | undefined, type: string, condition: object): Record<string, null> {
  const old = current?.conditions?.find((one) => one.type === type);
  const gone = ['reason', 'message'].filter((key) => Object.hasOwn(old ?? {}, key) && !Object.hasOwn(condition, key));
  return Object.fromEntries(gone.map((key) => [key, null]));
}
