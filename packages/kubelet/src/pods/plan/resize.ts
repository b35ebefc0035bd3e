// In-place resize (KEP-1287): a pod asks for other resources than it has, the node grants them when it has room, and its
// containers get them while they run. What a pod has been granted is its allocation.
import {
  amounts,
  type Container,
  isSidecar,
  type Node,
  type Pod,
  podRequests,
  type ResourceRequirements,
} from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { type CgroupNumbers, cgroupNumbers, isSameQuota } from '../../cgroups/plan/container-cgroup.ts';
import { everyStatus } from '../../podspec/pod-containers.ts';
import type { RuntimeContainer } from '../../runtime/plan/runtime-state.ts';
import { type Claim, claimOf, shortageMessage, shortageOf } from './admission.ts';

/** Resources by container name. */
export type Allocation = ReadonlyMap<string, ResourceRequirements>;

/** What was asked for and cannot be granted now, or not at all. */
export interface PendingResize {
  readonly reason: 'Deferred' | 'Infeasible';
  readonly message: string;
}

export interface ResizeOutcome {
  readonly allocation: Allocation;
  readonly claim: Claim;
  readonly pending: PendingResize | undefined;
}

function resizable(pod: Pod): readonly Container[] {
  return [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? []).filter(isSidecar)];
}

function wantedAllocation(pod: Pod): Allocation {
  return new Map(resizable(pod).map(({ name, resources }) => [name, resources ?? {}]));
}

/**
 * What a pod has that another kubelet has granted: its containers tell what they run with. Before they run, it is what the
 * pod asks for.
 */
export function knownAllocation(pod: Pod): Allocation {
  const statuses = everyStatus(pod);
  return new Map(
    resizable(pod).map(({ name, resources }) => {
      const status = statuses.find((one) => one.name === name);
      return [name, (status?.state?.running === undefined ? undefined : status.resources) ?? resources ?? {}];
    }),
  );
}

/** The pod with what it has been granted in place of what it asks for. */
export function allocatedPod(pod: Pod, allocation: Allocation): Pod {
  const isGranted = resizable(pod).every(({ name, resources }) =>
    jsonEqual(allocation.get(name) ?? {}, resources ?? {}),
  );
  if (isGranted || pod.spec === undefined) return pod;
  const granted = (container: Container): Container => {
    const resources = allocation.get(container.name);
    return resources === undefined ? container : { ...container, resources };
  };
  const { containers, initContainers } = pod.spec;
  return {
    ...pod,
    spec: {
      ...pod.spec,
      containers: containers.map(granted),
      ...(initContainers !== undefined && { initContainers: initContainers.map(granted) }),
    },
  };
}

function infeasible(pod: Pod, node: Node): PendingResize | undefined {
  const capacities = amounts(node.status?.allocatable);
  const requests = podRequests(pod);
  for (const resource of ['cpu', 'memory']) {
    const requested = requests[resource] ?? 0;
    const capacity = capacities[resource];
    if (capacity === undefined || requested <= capacity) continue;
    const message = `Node didn't have enough capacity: ${resource}, requested: ${requested}, capacity: ${capacity}`;
    return { reason: 'Infeasible', message };
  }
  return undefined;
}

/**
 * What becomes of a pod's wish.
 * @param others claims of the other pods of the node
 * @returns undefined when it has what it asks for
 */
export function decideResize(
  pod: Pod,
  allocation: Allocation,
  others: () => readonly Claim[],
  node: Node,
): ResizeOutcome | undefined {
  const before = allocatedPod(pod, allocation);
  if (before === pod) return undefined;
  const kept = { allocation, claim: claimOf(before) };
  const never = infeasible(pod, node);
  if (never !== undefined) return { ...kept, pending: never };
  const claim = claimOf(pod);
  const shortage = shortageOf(claim.requests, others(), node);
  if (shortage !== undefined) {
    return { ...kept, pending: { reason: 'Deferred', message: shortageMessage(shortage) } };
  }
  return { allocation: wantedAllocation(pod), claim, pending: undefined };
}

/** What is to have less memory than before, and how much it uses now. */
export interface MemoryCut {
  /** `pod` or `container "name"`. */
  readonly what: string;
  readonly limitBytes: number;
  readonly usageBytes: number;
}

/** The kernel would kill processes to get below a limit: upstream refuses the whole resize. */
export function memoryRefusal(cuts: readonly MemoryCut[]): string | undefined {
  const refused = cuts
    .filter(({ limitBytes, usageBytes }) => limitBytes > 0 && usageBytes >= limitBytes)
    .map(
      ({ what, limitBytes, usageBytes }) =>
        `attempting to set ${what} memory limit (${limitBytes}) below current usage (${usageBytes})`,
    );
  if (refused.length === 0) return undefined;
  return `cannot decrease memory limits: ${refused.length === 1 ? refused[0] : `[${refused.join(', ')}]`}`;
}

export interface ContainerResize {
  readonly cgroup: CgroupNumbers;
  /** A resource that changes asks for a restart (`resizePolicy`). */
  readonly needsRestart: boolean;
}

/** A memory request is in no control group. The container's status shows the one it has until a resize is carried out. */
function hasOtherMemoryRequest(pod: Pod, container: Container, running: RuntimeContainer): boolean {
  const shown = everyStatus(pod).find(({ containerID }) => containerID?.endsWith(`://${running.id}`))?.resources;
  const bytes = (resources: ResourceRequirements | undefined) => amounts(resources?.requests)['memory'] ?? 0;
  return shown !== undefined && bytes(shown) !== bytes(container.resources);
}

/** How a running container has to change to have what its spec says; undefined if it has, or nobody can tell. */
export function containerResize(
  pod: Pod,
  container: Container,
  running: RuntimeContainer,
): ContainerResize | undefined {
  const actual = running.cgroup;
  if (actual === undefined) return undefined;
  const cgroup = cgroupNumbers(pod, container, Number.POSITIVE_INFINITY);
  const hasQuota = isSameQuota(actual, cgroup, running.quotaStepMicros ?? 1);
  const restartsFor = (resource: string) =>
    container.resizePolicy?.some((one) => one.resourceName === resource && one.restartPolicy === 'RestartContainer');
  const hasOtherRequest = restartsFor('memory') === true && hasOtherMemoryRequest(pod, container, running);
  const changed = [
    ...(actual.cpuShares !== cgroup.cpuShares || !hasQuota ? ['cpu'] : []),
    ...(actual.memoryBytes !== cgroup.memoryBytes || hasOtherRequest ? ['memory'] : []),
  ];
  return changed.length === 0 ? undefined : { cgroup, needsRestart: changed.some(restartsFor) };
}
