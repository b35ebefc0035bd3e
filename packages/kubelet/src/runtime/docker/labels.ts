// Container labels are the kubelet's persistent state: they hold what it must know after a restart. The io.kubernetes
// names are upstream's, so other tools can find pods.
import type { RuntimeContainer, RuntimeSandbox } from '../plan/runtime-state.ts';
import type { ContainerSpec, PodIdentity, SandboxSpec } from '../runtime.ts';

export const POD_UID_LABEL = 'io.kubernetes.pod.uid';
const POD_NAME_LABEL = 'io.kubernetes.pod.name';
const POD_NAMESPACE_LABEL = 'io.kubernetes.pod.namespace';
const CONTAINER_NAME_LABEL = 'io.kubernetes.container.name';
const RESTART_COUNT_LABEL = 'io.kubernetes.container.restartCount';
const GRACE_LABEL = 'io.kubernetes.pod.terminationGracePeriod';
const SANDBOX_ID_LABEL = 'io.kubernetes.sandbox.id';

const CLUSTER_LABEL = 'io.wherry.cluster';
const NODE_LABEL = 'io.wherry.node';
const ROLE_LABEL = 'io.wherry.role';
const ATTEMPT_LABEL = 'io.wherry.attempt';
const SPEC_HASH_LABEL = 'io.wherry.spec-hash';
/** One address, or two separated by a comma. */
const POD_IP_LABEL = 'io.wherry.pod-ip';
const HOST_NETWORK_LABEL = 'io.wherry.host-network';
const IMAGE_LABEL = 'io.wherry.image';
const IMAGE_ID_LABEL = 'io.wherry.image-id';
/** Differs from `POD_UID_LABEL`, which would make the container one of the pod's. */
const HOLDER_LABEL = 'io.wherry.image-volume-of';
const SANDBOX_NAME = 'POD';
const HELD_IMAGE_ROLE = 'image-volume';

export type Labels = Readonly<Record<string, string>>;

/** A kubelet manages only containers that have both of these labels. */
export interface Ownership {
  readonly cluster: string;
  readonly node: string;
}

function common(owner: Ownership, pod: PodIdentity, graceSeconds: number): Record<string, string> {
  return {
    [CLUSTER_LABEL]: owner.cluster,
    [NODE_LABEL]: owner.node,
    [POD_UID_LABEL]: pod.uid,
    [POD_NAME_LABEL]: pod.name,
    [POD_NAMESPACE_LABEL]: pod.namespace,
    [GRACE_LABEL]: String(graceSeconds),
  };
}

/** Labels of the temporary container that reveals the engine's cgroup parent. Removing the node finds it by them. */
export function scoutLabels(owner: Ownership): Record<string, string> {
  return { [CLUSTER_LABEL]: owner.cluster, [NODE_LABEL]: owner.node, [ROLE_LABEL]: 'scout' };
}

/** Labels of a container that is never started and only pins an image. */
export function heldImageLabels(owner: Ownership, podUid: string): Record<string, string> {
  return {
    [CLUSTER_LABEL]: owner.cluster,
    [NODE_LABEL]: owner.node,
    [ROLE_LABEL]: HELD_IMAGE_ROLE,
    [HOLDER_LABEL]: podUid,
  };
}

export function heldImageFilter(owner: Ownership): readonly string[] {
  return [`${CLUSTER_LABEL}=${owner.cluster}`, `${NODE_LABEL}=${owner.node}`, `${ROLE_LABEL}=${HELD_IMAGE_ROLE}`];
}

/** The pod that has the image as a volume. */
export function holderOf(labels: Labels): string {
  return labels[HOLDER_LABEL] ?? '';
}

export function sandboxLabels(owner: Ownership, spec: SandboxSpec): Labels {
  return {
    ...common(owner, spec.pod, spec.graceSeconds),
    [CONTAINER_NAME_LABEL]: SANDBOX_NAME,
    [ROLE_LABEL]: 'sandbox',
    [ATTEMPT_LABEL]: String(spec.attempt),
    [HOST_NETWORK_LABEL]: String(spec.hostNetwork),
    ...(spec.ips !== undefined && { [POD_IP_LABEL]: spec.ips.join() }),
  };
}

export function containerLabels(owner: Ownership, spec: ContainerSpec): Labels {
  return {
    ...common(owner, spec.pod, spec.graceSeconds),
    [CONTAINER_NAME_LABEL]: spec.name,
    [ROLE_LABEL]: 'container',
    [SANDBOX_ID_LABEL]: spec.sandboxId,
    [RESTART_COUNT_LABEL]: String(spec.attempt),
    [ATTEMPT_LABEL]: String(spec.attempt),
    [SPEC_HASH_LABEL]: spec.specHash,
    [IMAGE_LABEL]: spec.image,
    [IMAGE_ID_LABEL]: spec.imageId,
  };
}

/** Docker's filter for this kubelet's pods. Anchors have the first two labels, but no pod UID. */
export function ownedFilter(owner: Ownership, podUid?: string): readonly string[] {
  return [
    `${CLUSTER_LABEL}=${owner.cluster}`,
    `${NODE_LABEL}=${owner.node}`,
    podUid === undefined ? POD_UID_LABEL : `${POD_UID_LABEL}=${podUid}`,
  ];
}

/** CRI's label selector for this kubelet's pods, or for one of them. */
export function ownedLabels(owner: Ownership, podUid?: string): Labels {
  return {
    [CLUSTER_LABEL]: owner.cluster,
    [NODE_LABEL]: owner.node,
    ...(podUid !== undefined && { [POD_UID_LABEL]: podUid }),
  };
}

export function isOwned(owner: Ownership, labels: Labels): boolean {
  return (
    labels[CLUSTER_LABEL] === owner.cluster && labels[NODE_LABEL] === owner.node && labels[POD_UID_LABEL] !== undefined
  );
}

/** Whether it is a pod's, and no kubelet of Wherry has made it. */
export function isOfOfficialKubelet(labels: Labels): boolean {
  return labels[CLUSTER_LABEL] === undefined && labels[POD_UID_LABEL] !== undefined;
}

export function podOf(labels: Labels): PodIdentity {
  return {
    uid: labels[POD_UID_LABEL] ?? '',
    name: labels[POD_NAME_LABEL] ?? '',
    namespace: labels[POD_NAMESPACE_LABEL] ?? '',
  };
}

export function isSandbox(labels: Labels): boolean {
  // CRI-O gives a sandbox this name, and containerd none.
  if (isOfOfficialKubelet(labels)) {
    return (labels[CONTAINER_NAME_LABEL] ?? SANDBOX_NAME) === SANDBOX_NAME;
  }
  return labels[ROLE_LABEL] === 'sandbox';
}

function number(text: string | undefined, fallback: number): number {
  const value = Number(text);
  return text === undefined || Number.isNaN(value) ? fallback : value;
}

export function sandboxFromLabels(labels: Labels): Pick<RuntimeSandbox, 'podUid' | 'attempt' | 'hostNetwork' | 'ips'> {
  const ips = labels[POD_IP_LABEL]?.split(',');
  return {
    podUid: labels[POD_UID_LABEL] ?? '',
    attempt: number(labels[ATTEMPT_LABEL], 0),
    hostNetwork: labels[HOST_NETWORK_LABEL] === 'true',
    ...(ips !== undefined && { ips }),
  };
}

type LabelledContainer = Pick<
  RuntimeContainer,
  'podUid' | 'name' | 'attempt' | 'specHash' | 'image' | 'imageId' | 'sandboxId' | 'graceSeconds'
>;

export function containerFromLabels(labels: Labels): LabelledContainer {
  return {
    podUid: labels[POD_UID_LABEL] ?? '',
    name: labels[CONTAINER_NAME_LABEL] ?? '',
    attempt: number(labels[RESTART_COUNT_LABEL], 0),
    specHash: labels[SPEC_HASH_LABEL] ?? '',
    image: labels[IMAGE_LABEL] ?? '',
    imageId: labels[IMAGE_ID_LABEL] ?? '',
    sandboxId: labels[SANDBOX_ID_LABEL] ?? '',
    graceSeconds: number(labels[GRACE_LABEL], 30),
  };
}
