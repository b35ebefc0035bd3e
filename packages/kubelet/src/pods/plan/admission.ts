// Kubelet admission: whether this node accepts a pod that is bound to it. Pods can be bound without the scheduler, and
// scheduling decisions can race, so the kubelet checks again.
// Upstream: pkg/kubelet/lifecycle/predicate.go, Admit.

import {
  amounts,
  type Node,
  nodeSuitsPod,
  type Pod,
  podQosClass,
  podRequests,
  type ResourceAmounts,
  type Toleration,
  toleratesTaint,
  untoleratedTaint,
} from '@wherry/api';
import { everyContainer, longRunningContainers } from '../../podspec/pod-containers.ts';
import { isCriticalPod, isStaticPod } from '../../podspec/pod-kind.ts';
import { forbiddenSysctl } from '../../podspec/sysctls.ts';

/** The resources and host ports that a pod occupies on its node. */
export interface Reservation {
  readonly requests: ResourceAmounts;
  readonly hostPorts: readonly HostPort[];
}

interface HostPort {
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
}

export interface Rejection {
  /** `OutOfcpu`, `NodeAffinity`, `SysctlForbidden`, … */
  readonly reason: string;
  readonly message: string;
}

export interface AdmissionContext {
  readonly node: Node;
  /** What the pods that are already admitted occupy. */
  readonly others: readonly Reservation[];
  /** Unsafe sysctls that are allowed, as names or patterns (`net.*`). */
  readonly allowedUnsafeSysctls: readonly string[];
  readonly hasAppArmor: boolean;
  /** The current pressure conditions: `MemoryPressure`, `DiskPressure`, `PIDPressure`. */
  readonly pressures: readonly string[];
}

const ANY_ADDRESS = '0.0.0.0';

export function reservationOf(pod: Pod): Reservation {
  const hostPorts = longRunningContainers(pod).flatMap((container) =>
    (container.ports ?? []).flatMap(({ hostPort, hostIP, protocol }) =>
      hostPort === undefined || hostPort === 0
        ? []
        : [{ ip: hostIP || ANY_ADDRESS, protocol: protocol ?? 'TCP', port: hostPort }],
    ),
  );
  return { requests: podRequests(pod), hostPorts };
}

function conflicts(left: HostPort, right: HostPort): boolean {
  if (left.port !== right.port || left.protocol !== right.protocol) {
    return false;
  }
  return left.ip === right.ip || left.ip === ANY_ADDRESS || right.ip === ANY_ADDRESS;
}

export interface InsufficientResource {
  readonly resource: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

/** The resources that are insufficient, in upstream's order. */
export function findShortages(
  requests: ResourceAmounts,
  others: readonly Reservation[],
  node: Node,
): readonly InsufficientResource[] {
  const capacities = amounts(node.status?.allocatable);
  const shortages: InsufficientResource[] = [];
  const podsMax = capacities['pods'];
  if (podsMax !== undefined && others.length + 1 > podsMax) {
    shortages.push({ resource: 'pods', requested: 1, used: others.length, capacity: podsMax });
  }
  const first = ['cpu', 'memory', 'ephemeral-storage'];
  const names = [...first, ...Object.keys(requests).filter((name) => !first.includes(name))];
  for (const resource of names) {
    const requested = requests[resource] ?? 0;
    const capacity = capacities[resource] ?? (resource.startsWith('hugepages-') ? 0 : undefined);
    // An extended resource that the node does not advertise is a cluster-level resource.
    if (requested === 0 || capacity === undefined) {
      continue;
    }
    const used = others.reduce((sum, other) => sum + (other.requests[resource] ?? 0), 0);
    if (requested > capacity - used) {
      shortages.push({ resource, requested, used, capacity });
    }
  }
  return shortages;
}

export function shortageMessage({ resource, requested, used, capacity }: InsufficientResource): string {
  return `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`;
}

function predicate(name: string, why: string): Rejection {
  return { reason: name, message: `Predicate ${name} failed: ${why}` };
}

function wantsAppArmor(pod: Pod): boolean {
  const profiles = [pod.spec?.securityContext, ...everyContainer(pod).map((container) => container.securityContext)];
  return profiles.some((context) => {
    const type = context?.appArmorProfile?.type;
    return type !== undefined && type !== 'Unconfined';
  });
}

/** Rejections that no preemption could resolve. */
function unsupported(pod: Pod, { node, hasAppArmor, allowedUnsafeSysctls }: AdmissionContext): Rejection | undefined {
  const sysctl = forbiddenSysctl(pod, allowedUnsafeSysctls);
  if (sysctl !== undefined) {
    return { reason: 'SysctlForbidden', message: `forbidden sysctl: ${sysctl}` };
  }
  if (wantsAppArmor(pod) && !hasAppArmor) {
    return { reason: 'AppArmor', message: 'Cannot enforce AppArmor: AppArmor is not enabled on the host' };
  }
  const os = pod.metadata?.labels?.['kubernetes.io/os'];
  if (os !== undefined && os !== 'linux') {
    const message = "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label";
    return { reason: 'PodOSSelectorNodeLabelDoesNotMatch', message };
  }
  if (pod.spec?.os !== undefined && pod.spec.os.name !== 'linux') {
    return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" };
  }
  const hasStrictGroups = pod.spec?.securityContext?.supplementalGroupsPolicy === 'Strict';
  if (hasStrictGroups && node.status?.features?.supplementalGroupsPolicy === false) {
    const message = 'SupplementalGroupsPolicy=Strict is not supported in this node';
    return { reason: 'SupplementalGroupsPolicyNotSupported', message };
  }
  return undefined;
}

/** Memory pressure alone rejects only BestEffort pods. Any other pressure rejects all pods that are not critical. */
function pressureRejection(pod: Pod, pressures: readonly string[]): Rejection | undefined {
  if (pressures.length === 0 || isCriticalPod(pod)) {
    return undefined;
  }
  if (pressures.length === 1 && pressures[0] === 'MemoryPressure') {
    const taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };
    if (podQosClass(pod) !== 'BestEffort' || toleratesTaint(pod.spec?.tolerations, taint)) {
      return undefined;
    }
  }
  return { reason: 'Evicted', message: `The node had condition: [${pressures.join(' ')}]. ` };
}

/** Why the pod is rejected; undefined if it is admitted. */
export function admissionRejection(
  pod: Pod,
  reservation: Reservation,
  context: AdmissionContext,
): Rejection | undefined {
  const { node, others } = context;
  const rejection = pressureRejection(pod, context.pressures) ?? unsupported(pod, context);
  if (rejection !== undefined) {
    return rejection;
  }
  const [shortage] = findShortages(reservation.requests, others, node);
  const outOf = shortage && { reason: `OutOf${shortage.resource}`, message: shortageMessage(shortage) };
  const failed = failedPredicate(pod, reservation, context);
  // A shortage makes a critical pod preempt others, so it counts only if nothing else is in the way.
  return isCriticalPod(pod) ? (failed ?? outOf) : (outOf ?? failed);
}

function failedPredicate(
  pod: Pod,
  reservation: Reservation,
  { node, others }: AdmissionContext,
): Rejection | undefined {
  if (!nodeSuitsPod(pod, node)) {
    return predicate('NodeAffinity', "node(s) didn't match Pod's node affinity/selector");
  }
  if (
    reservation.hostPorts.some((own) => others.some((other) => other.hostPorts.some((port) => conflicts(own, port))))
  ) {
    return predicate('NodePorts', "node(s) didn't have free ports for the requested pod ports");
  }
  const tolerations: readonly Toleration[] = pod.spec?.tolerations ?? [];
  if (!isStaticPod(pod) && untoleratedTaint(node.spec?.taints, tolerations, ['NoExecute']) !== undefined) {
    return predicate('TaintToleration', "node(s) had taints that the pod didn't tolerate");
  }
  return undefined;
}
