// In-place pod resize (KEP-1287). The spec has the desired resources. The node allocates them when they fit, and then
// applies them to the running containers.
// Upstream: pkg/kubelet/allocation/allocation_manager.go.

import {
  allContainers,
  amounts,
  type Container,
  type Node,
  type Pod,
  podQosClass,
  type ResourceRequirements,
} from '@wherry/api';
import { goEscaped, jsonEqual, withSortedKeys } from '@wherry/formats';
import { type CgroupSettings, cgroupSettings, isSameQuota } from '../../cgroups/plan/container-cgroup.ts';
import { everyStatus } from '../../podspec/pod-containers.ts';
import type { RuntimeContainer } from '../../runtime/plan/runtime-state.ts';
import { findShortages, type Reservation, reservationOf, shortageMessage } from './admission.ts';

/** Allocated resources by container name. */
export type Allocation = ReadonlyMap<string, ResourceRequirements>;

/** A resize that cannot be allocated now. One that could never fit the node is refused by the API server. */
interface Refusal {
  readonly reason: 'Deferred';
  readonly message: string;
}

export interface PendingResize extends Refusal {
  /** The pod when it asked for these resources. */
  readonly asked: Pod;
  /** The time since which the resize has been deferred, on the monotonic clock. */
  readonly sinceMs: number;
}

/** A resize that is allocated, and not yet applied. */
export interface ResizeInProgress {
  /** The pod's generation when the resize was allocated. */
  readonly generation: number | undefined;
  /** Why the last attempt failed. */
  readonly error?: string;
}

export interface ResizeOutcome {
  readonly allocation: Allocation;
  readonly reservation: Reservation;
  readonly pending: Refusal | undefined;
}

function desiredAllocation(pod: Pod): Allocation {
  return new Map(allContainers(pod.spec).map(({ name, resources }) => [name, resources ?? {}]));
}

/**
 * Recovers the allocation after a kubelet restart: the resources in the status of a running container, or else those in
 * the checkpoint or in the spec.
 */
export function knownAllocation(pod: Pod, checkpoint?: Allocation): Allocation {
  const statuses = everyStatus(pod);
  return new Map(
    allContainers(pod.spec).map(({ name, resources }) => {
      const status = statuses.find((candidate) => candidate.name === name);
      const shown = status?.state?.running === undefined ? undefined : status.resources;
      return [name, shown ?? checkpoint?.get(name) ?? resources ?? {}];
    }),
  );
}

/** Compares quantities by amount: the official kubelet's status has `1125m` for a spec's `1.125`. */
export function isSameResources(left: ResourceRequirements = {}, right: ResourceRequirements = {}): boolean {
  const plain = ({ requests, limits, claims }: ResourceRequirements) => [amounts(requests), amounts(limits), claims];
  return jsonEqual(left, right) || jsonEqual(plain(left), plain(right));
}

/** The pod with its allocated resources in place of the desired ones. */
export function allocatedPod<P extends Pod>(pod: P, allocation: Allocation): P {
  const isAllocated = allContainers(pod.spec).every(({ name, resources }) =>
    isSameResources(allocation.get(name), resources),
  );
  if (isAllocated || pod.spec === undefined) {
    return pod;
  }
  const allocated = (container: Container): Container => {
    const resources = allocation.get(container.name);
    return resources === undefined ? container : { ...container, resources };
  };
  const { containers, initContainers } = pod.spec;
  return {
    ...pod,
    spec: {
      ...pod.spec,
      containers: containers.map(allocated),
      ...(initContainers !== undefined && { initContainers: initContainers.map(allocated) }),
    },
  };
}

/**
 * Decides whether the desired resources can be allocated.
 * @param others what the node's other pods occupy
 * @returns undefined when they are allocated already
 */
export function decideResize(
  pod: Pod,
  allocation: Allocation,
  others: () => readonly Reservation[],
  node: Node,
): ResizeOutcome | undefined {
  const before = allocatedPod(pod, allocation);
  if (before === pod) {
    return undefined;
  }
  const kept = { allocation, reservation: reservationOf(before) };
  const reservation = reservationOf(pod);
  const [shortage] = findShortages(reservation.requests, others(), node);
  if (shortage !== undefined) {
    return { ...kept, pending: { reason: 'Deferred', message: shortageMessage(shortage) } };
  }
  return { allocation: desiredAllocation(pod), reservation, pending: undefined };
}

/** The pending resize after a refusal. It stays that of its generation while the pod asks for the same. */
export function stillPending(
  known: PendingResize | undefined,
  refusal: Refusal,
  pod: Pod,
  nowMs: number,
): PendingResize {
  if (known === undefined) {
    return { ...refusal, asked: pod, sinceMs: nowMs };
  }
  // `allocatedPod` returns the same object if the pod has these resources already.
  const isSame = allocatedPod(pod, desiredAllocation(known.asked)) === pod;
  return { ...refusal, asked: isSame ? known.asked : pod, sinceMs: known.sinceMs };
}

/** Orders deferred resizes, as upstream's sortPendingResizes: by priority, then Guaranteed pods, then the oldest. */
export function byPrecedence(left: PendingResize, right: PendingResize): number {
  const priority = ({ asked }: PendingResize) => asked.spec?.priority ?? 0;
  const guaranteed = ({ asked }: PendingResize) => Number(podQosClass(asked) === 'Guaranteed');
  return priority(right) - priority(left) || guaranteed(right) - guaranteed(left) || left.sinceMs - right.sinceMs;
}

/** The message of an event about a resize. Upstream: pkg/kubelet/events/resize.go. */
export function resizeMessage(what: string, { spec }: Pod, { generation = 0, error }: ResizeInProgress): string {
  const summary = (containers: readonly Container[] | undefined) =>
    containers?.map(({ name, resources: { limits, requests, claims } = {} }) => ({
      name,
      resources: { limits: withSortedKeys(limits), requests: withSortedKeys(requests), claims },
    }));
  const all = { initContainers: summary(spec?.initContainers), containers: summary(spec?.containers) };
  return `Pod resize ${what}: ${goEscaped(JSON.stringify({ ...all, generation, error }))}`;
}

/** A new memory limit, with the current usage. */
export interface MemoryLimitChange {
  /** `pod` or `container "name"`. */
  readonly subject: string;
  readonly limitBytes: number;
  readonly usageBytes: number;
}

/** The kernel would kill processes to get below the new limit, so upstream rejects the whole resize. */
export function memoryLimitError(cuts: readonly MemoryLimitChange[]): string | undefined {
  const refused = cuts
    .filter(({ limitBytes, usageBytes }) => limitBytes > 0 && usageBytes >= limitBytes)
    .map(
      ({ subject, limitBytes, usageBytes }) =>
        `attempting to set ${subject} memory limit (${limitBytes}) below current usage (${usageBytes})`,
    );
  if (refused.length === 0) {
    return undefined;
  }
  return `cannot decrease memory limits: ${refused.length === 1 ? refused[0] : `[${refused.join(', ')}]`}`;
}

export interface ContainerResize {
  readonly cgroup: CgroupSettings;
  /** The `resizePolicy` of a changed resource requires a restart. */
  readonly needsRestart: boolean;
}

/** No cgroup file holds the memory request, so the current one is read from the container's status. */
function hasOtherMemoryRequest(pod: Pod, container: Container, running: RuntimeContainer): boolean {
  const shown = everyStatus(pod).find(({ containerID }) => containerID?.endsWith(`://${running.id}`))?.resources;
  const bytes = (resources: ResourceRequirements | undefined) => amounts(resources?.requests)['memory'] ?? 0;
  return shown !== undefined && bytes(shown) !== bytes(container.resources);
}

/** How a running container must change to match its spec; undefined if it matches, or its limits are unknown. */
export function containerResize(
  pod: Pod,
  container: Container,
  running: RuntimeContainer,
): ContainerResize | undefined {
  const actual = running.cgroup;
  if (actual === undefined) {
    return undefined;
  }
  const cgroup = cgroupSettings(pod, container, Number.POSITIVE_INFINITY);
  const hasQuota = isSameQuota(actual, cgroup, running.quotaStepMicros ?? 1);
  const restartsFor = (resource: string) =>
    container.resizePolicy?.some(
      (candidate) => candidate.resourceName === resource && candidate.restartPolicy === 'RestartContainer',
    );
  const hasOtherRequest = restartsFor('memory') === true && hasOtherMemoryRequest(pod, container, running);
  const changed = [
    ...(actual.cpuShares !== cgroup.cpuShares || !hasQuota ? ['cpu'] : []),
    ...(actual.memoryBytes !== cgroup.memoryBytes || hasOtherRequest ? ['memory'] : []),
  ];
  return changed.length === 0 ? undefined : { cgroup, needsRestart: changed.some(restartsFor) };
}
