// Reads the sandboxes and containers that the official kubelet has made, so that they keep running when a node changes
// its kubelet. They lack Wherry's labels, and have the same facts in CRI's metadata and in annotations.
// Upstream: pkg/kubelet/kuberuntime/labels.go.
import { type Labels, podOf } from '../docker/labels.ts';
import type { RuntimeContainer, RuntimeSandbox } from '../plan/runtime-state.ts';
import type { ContainerSpec } from '../runtime.ts';
import type { ContainerStatus, SandboxStatus } from './messages.ts';

const HASH_ANNOTATION = 'io.kubernetes.container.hash';
const RESTART_COUNT_ANNOTATION = 'io.kubernetes.container.restartCount';
const GRACE_ANNOTATION = 'io.kubernetes.pod.terminationGracePeriod';
const GRACE_SECONDS_DEFAULT = 30;

/** In CRI's NamespaceMode enum. */
export const NODE_NAMESPACE = 2;

/** The request that made a sandbox, as containerd repeats it in the verbose status. */
export interface RequestedSandbox {
  readonly hostname?: string;
  readonly linux?: {
    readonly cgroup_parent?: string;
    readonly security_context?: { readonly privileged?: boolean };
    readonly sysctls?: Labels;
  };
}

export function officialSandbox({
  labels,
  metadata,
  linux,
}: SandboxStatus): Pick<RuntimeSandbox, 'podUid' | 'attempt' | 'hostNetwork'> {
  return {
    podUid: podOf(labels).uid,
    attempt: metadata?.attempt ?? 0,
    hostNetwork: linux?.namespaces?.options?.network === NODE_NAMESPACE,
  };
}

/** The official kubelet keeps a container's back-off in memory, so it starts anew. */
export function officialContainer(
  { labels, annotations, metadata, image, imageRef }: ContainerStatus,
  sandboxId: string,
): Omit<RuntimeContainer, 'id' | 'phase' | 'createdAtMs'> {
  return {
    podUid: podOf(labels).uid,
    name: metadata?.name ?? '',
    attempt: metadata?.attempt ?? 0,
    specHash: annotations[HASH_ANNOTATION] ?? '',
    image: image?.userSpecifiedImage || (image?.image ?? ''),
    imageId: imageRef,
    sandboxId,
    backoffMs: 0,
    graceSeconds: Number(annotations[GRACE_ANNOTATION] ?? GRACE_SECONDS_DEFAULT),
  };
}

/** With these, the official kubelet in turn keeps a container of Wherry's. */
export function officialAnnotations(spec: ContainerSpec): Labels {
  return {
    [HASH_ANNOTATION]: spec.officialSpecHash ?? '',
    [RESTART_COUNT_ANNOTATION]: String(spec.attempt),
    [GRACE_ANNOTATION]: String(spec.graceSeconds),
  };
}
