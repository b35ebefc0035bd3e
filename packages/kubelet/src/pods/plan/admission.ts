// Whether this node takes a pod that is bound to it. The scheduler is not the only one who binds, and two of its
// decisions may meet: the kubelet has the last word, with upstream's reasons.
import {
  amounts,
  type Container,
  isSidecar,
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
import { everyContainer } from '../../podspec/pod-containers.ts';
import { isCriticalPod, isStaticPod } from '../../podspec/pod-kind.ts';
import { sysctlRefusal } from '../../podspec/sysctls.ts';

/** What a pod takes away from the others of its node. */
export interface Claim {
  readonly requests: ResourceAmounts;
  readonly hostPorts: readonly HostPort[];
}

interface HostPort {
  readonly ip: string;
  readonly protocol: string;
  readonly port: number;
}

export interface Refusal {
  /** `OutOfcpu`, `NodeAffinity`, `SysctlForbidden`, … */
  readonly reason: string;
  readonly message: string;
}

export interface NodeRoom {
  readonly node: Node;
  /** Claims of the pods that are here already. */
  readonly others: readonly Claim[];
  /** Names or patterns (`net.*`) beyond the safe ones. */
  readonly allowedUnsafeSysctls: readonly string[];
  readonly hasAppArmor: boolean;
  /** Conditions that hold: `MemoryPressure`, `DiskPressure`, `PIDPressure`. */
  readonly pressures: readonly string[];
}

const anyAddress = '0.0.0.0';

export function claimOf(pod: Pod): Claim {
  const lasting = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? []).filter(isSidecar)];
  const hostPorts = lasting.flatMap((container: Container) =>
    (container.ports ?? []).flatMap(({ hostPort, hostIP, protocol }) =>
      hostPort === undefined || hostPort === 0
        ? []
        : [{ ip: hostIP || anyAddress, protocol: protocol ?? 'TCP', port: hostPort }],
    ),
  );
  return { requests: podRequests(pod), hostPorts };
}

function conflicts(left: HostPort, right: HostPort): boolean {
  if (left.port !== right.port || left.protocol !== right.protocol) return false;
  return left.ip === right.ip || left.ip === anyAddress || right.ip === anyAddress;
}

export interface Shortage {
  readonly resource: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

/** The first resource of which too little is left; undefined if the requests fit. */
export function shortageOf(requests: ResourceAmounts, others: readonly Claim[], node: Node): Shortage | undefined {
  const capacities = amounts(node.status?.allocatable);
  const podsMax = capacities['pods'];
  if (podsMax !== undefined && others.length + 1 > podsMax) {
    return { resource: 'pods', requested: 1, used: others.length, capacity: podsMax };
  }
  const first = ['cpu', 'memory', 'ephemeral-storage'];
  const names = [...first, ...Object.keys(requests).filter((name) => !first.includes(name))];
  for (const resource of names) {
    const requested = requests[resource] ?? 0;
    const capacity = capacities[resource];
    // Extended resources that the node does not have belong to the cluster as a whole.
    if (requested === 0 || capacity === undefined) continue;
    const used = others.reduce((sum, other) => sum + (other.requests[resource] ?? 0), 0);
    if (requested > capacity - used) return { resource, requested, used, capacity };
  }
  return undefined;
}

export function shortageMessage({ resource, requested, used, capacity }: Shortage): string {
  return `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`;
}

function predicate(name: string, why: string): Refusal {
  return { reason: name, message: `Predicate ${name} failed: ${why}` };
}

function wantsAppArmor(pod: Pod): boolean {
  const profiles = [pod.spec?.securityContext, ...everyContainer(pod).map((container) => container.securityContext)];
  return profiles.some((context) => {
    const type = context?.appArmorProfile?.type;
    return type !== undefined && type !== 'Unconfined';
  });
}

/** What no eviction could change. */
function unsupported(pod: Pod, { hasAppArmor, allowedUnsafeSysctls }: NodeRoom): Refusal | undefined {
  const sysctl = sysctlRefusal(pod, allowedUnsafeSysctls);
  if (sysctl !== undefined) return { reason: 'SysctlForbidden', message: `forbidden sysctl: ${sysctl}` };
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
  return undefined;
}

/** Memory that runs short is a matter of those who promise nothing about theirs; everything else is everybody's. */
function pressed(pod: Pod, pressures: readonly string[]): Refusal | undefined {
  if (pressures.length === 0 || isCriticalPod(pod)) return undefined;
  if (pressures.length === 1 && pressures[0] === 'MemoryPressure') {
    const taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };
    if (podQosClass(pod) !== 'BestEffort' || toleratesTaint(pod.spec?.tolerations, taint)) return undefined;
  }
  return { reason: 'Evicted', message: `The node had condition: [${pressures.join(' ')}]. ` };
}

/** Why the pod may not run here; undefined if it may. */
export function admissionRefusal(pod: Pod, claim: Claim, room: NodeRoom): Refusal | undefined {
  const { node, others } = room;
  const refusal = pressed(pod, room.pressures) ?? unsupported(pod, room);
  if (refusal !== undefined) return refusal;
  const shortage = shortageOf(claim.requests, others, node);
  if (shortage !== undefined) return { reason: `OutOf${shortage.resource}`, message: shortageMessage(shortage) };
  if (!nodeSuitsPod(pod, node)) {
    return predicate('NodeAffinity', "node(s) didn't match Pod's node affinity/selector");
  }
  if (claim.hostPorts.some((own) => others.some((other) => other.hostPorts.some((port) => conflicts(own, port))))) {
    return predicate('NodePorts', "node(s) didn't have free ports for the requested pod ports");
  }
  const tolerations: readonly Toleration[] = pod.spec?.tolerations ?? [];
  if (!isStaticPod(pod) && untoleratedTaint(node.spec?.taints, tolerations, ['NoExecute']) !== undefined) {
    return predicate('TaintToleration', 'node(s) had untolerated taint(s)');
  }
  return undefined;
}
