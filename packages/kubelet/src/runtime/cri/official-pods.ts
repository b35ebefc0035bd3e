// Reads the sandboxes and containers that the official kubelet has made, so that they keep running when a node changes
// its kubelet. They lack Wherry's labels, and have the same facts in CRI's metadata and in annotations.
// Upstream: pkg/kubelet/kuberuntime/labels.go.
import { basename, resolve } from 'node:path';
import { type Labels, podOf } from '../docker/labels.ts';
import type { RuntimeContainer, RuntimeSandbox } from '../plan/runtime-state.ts';
import type { ContainerSpec } from '../runtime.ts';
import type { ContainerStatus, SandboxStatus } from './messages.ts';

const HASH_ANNOTATION = 'io.kubernetes.container.hash';
const RESTART_COUNT_ANNOTATION = 'io.kubernetes.container.restartCount';
const GRACE_ANNOTATION = 'io.kubernetes.pod.terminationGracePeriod';
const MESSAGE_PATH_ANNOTATION = 'io.kubernetes.container.terminationMessagePath';
const MESSAGE_POLICY_ANNOTATION = 'io.kubernetes.container.terminationMessagePolicy';
const PRE_STOP_ANNOTATION = 'io.kubernetes.container.preStopHandler';
const PORTS_ANNOTATION = 'io.kubernetes.container.ports';
const GRACE_SECONDS_DEFAULT = 30;

/** The value of NODE in CRI's NamespaceMode enum. */
export const NODE_NAMESPACE = 2;

/** The request that made a sandbox, as containerd repeats it in the verbose status. */
export interface RequestedSandbox {
  readonly hostname?: string;
  readonly dns_config?: Partial<Record<'servers' | 'searches' | 'options', readonly string[]>>;
  readonly linux?: {
    readonly cgroup_parent?: string;
    readonly security_context?: { readonly privileged?: boolean };
    readonly sysctls?: Labels;
  };
}

/** The official kubelet names a slice by its whole path, and systemd knows it by the last part. */
export function podCgroupName(cgroupParent: string | undefined): string | undefined {
  return cgroupParent?.endsWith('.slice') === true ? basename(cgroupParent) : cgroupParent;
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
    graceSeconds: Number(annotations[GRACE_ANNOTATION] ?? GRACE_SECONDS_DEFAULT),
  };
}

/** What the annotations of either kubelet tell. */
export function annotatedFacts({
  annotations,
  mounts,
}: ContainerStatus): Pick<RuntimeContainer, 'terminationLog' | 'preStop'> {
  const messagePath = annotations[MESSAGE_PATH_ANNOTATION];
  const isLog = (path: string) => messagePath !== undefined && resolve('/', path) === resolve('/', messagePath);
  const log = mounts.findLast(({ containerPath }) => isLog(containerPath));
  const preStop = annotations[PRE_STOP_ANNOTATION];
  return {
    ...(log !== undefined && { terminationLog: log.hostPath }),
    ...(preStop !== undefined && { preStop: JSON.parse(preStop) }),
  };
}

/** With these annotations, the official kubelet in turn keeps a container of Wherry's. */
export function officialAnnotations(spec: ContainerSpec): Labels {
  const { terminationMessagePath = '', terminationMessagePolicy = '', ports = [], lifecycle } = spec.recorded ?? {};
  const ofPlugins = Object.entries(spec.annotations ?? {}).filter(([key]) => key !== PRE_STOP_ANNOTATION);
  return {
    ...Object.fromEntries(ofPlugins),
    [HASH_ANNOTATION]: spec.officialSpecHash ?? '',
    [RESTART_COUNT_ANNOTATION]: String(spec.attempt),
    [GRACE_ANNOTATION]: String(spec.graceSeconds),
    [MESSAGE_PATH_ANNOTATION]: terminationMessagePath,
    [MESSAGE_POLICY_ANNOTATION]: terminationMessagePolicy,
    ...(lifecycle?.preStop !== undefined && { [PRE_STOP_ANNOTATION]: JSON.stringify(lifecycle.preStop) }),
    ...(ports.length > 0 && { [PORTS_ANNOTATION]: JSON.stringify(ports) }),
  };
}
