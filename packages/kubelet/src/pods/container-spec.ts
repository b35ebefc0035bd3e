// Builds the runtime's spec of a container. An unresolvable reference is a ContainerConfigError, which the pod's status
// shows until it is resolved.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, generateContainerConfig.

import type {
  BoundPod,
  ConfigMap,
  Container,
  FileKeySelector,
  LocalObjectReference,
  Secret,
  Service,
} from '@wherry/api';
import type { References } from '../apiclient/object-cache.ts';
import { podDescription } from '../apiclient/pod-events.ts';
import { cgroupSettings } from '../cgroups/plan/container-cgroup.ts';
import { containerHash, officialContainerHash } from '../podspec/container-hash.ts';
import { ContainerConfigError, containerEnvironment } from '../podspec/environment.ts';
import { expandAll } from '../podspec/expand.ts';
import type { NodeAllocatable } from '../podspec/resource-ref.ts';
import { type EffectiveSecurity, effectiveSecurity, nonRootViolation } from '../podspec/security.ts';
import { latestContainer, type RuntimePod } from '../runtime/plan/runtime-state.ts';
import { type ContainerSpec, type ImageInfo, identityOf } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { podGraceSeconds } from './plan/termination.ts';
import type { RuntimeHandlerOf } from './runtime-handlers.ts';

export interface SpecSources extends ContainerFiles {
  readonly hostIps: readonly string[];
  readonly references: References;
  readonly runtimeHandler: RuntimeHandlerOf;
  readonly services: () => readonly Service[];
  readonly allocatable: () => NodeAllocatable;
  readonly memoryCapacityBytes: number;
}

/** The parts of a spec that come from the node's files and devices. */
export interface ContainerFiles {
  /** Whether a container that names no seccomp profile gets the runtime's. */
  readonly hasSeccompDefault?: boolean | undefined;
  /** Whether `lifecycle.stopSignal` is ignored, so that the image's signal holds. */
  readonly ignoresStopSignals?: boolean | undefined;
  /** Reads the values of `fileKeyRef` variables. */
  fileValues(inputs: ContainerInputs): Promise<(source: FileKeySelector) => string | undefined>;
  /** @returns the environment with the variables of devices added */
  attachments(
    inputs: ContainerInputs,
    environment: ContainerSpec['environment'],
    security: EffectiveSecurity,
  ): Promise<
    Pick<
      ContainerSpec,
      'environment' | 'mounts' | 'devices' | 'cdiDevices' | 'annotations' | 'seccompProfile' | 'seccompPath'
    >
  >;
}

export interface ContainerInputs {
  readonly pod: BoundPod;
  readonly container: Container;
  /** The pod's current runtime state. */
  readonly runtime: RuntimePod;
  readonly sandboxId: string;
  /** Whether the runtime provides /etc/resolv.conf in that sandbox. */
  readonly hasResolvConf?: boolean | undefined;
  readonly podIps: readonly string[];
  readonly attempt: number;
  readonly image: ImageInfo;
  readonly imageReference: string;
  readonly volumes: HostVolumes;
  readonly notOlderThanMs: number;
}

type Objects = { readonly configMaps: ReadonlyMap<string, ConfigMap>; readonly secrets: ReadonlyMap<string, Secret> };

async function referredObjects(inputs: ContainerInputs, references: References): Promise<Objects> {
  const { container, pod, notOlderThanMs } = inputs;
  const { namespace } = pod.metadata;
  const { envFrom = [], env = [] } = container;
  const maps = [...envFrom.map((from) => from.configMapRef), ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef)];
  const secrets = [...envFrom.map((from) => from.secretRef), ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef)];
  const fetched = async <T>(
    referred: readonly (LocalObjectReference | undefined)[],
    fetch: (name: string) => Promise<T | undefined>,
  ) => {
    const names = new Set(referred.flatMap((reference) => reference?.name || []));
    const found = await Promise.all([...names].map(async (name) => [name, await fetch(name)] as const));
    return new Map(found.flatMap(([name, object]) => (object === undefined ? [] : [[name, object] as const])));
  };
  return {
    configMaps: await fetched(maps, (name) => references.configMap(namespace, name, notOlderThanMs)),
    secrets: await fetched(secrets, (name) => references.secret(namespace, name, notOlderThanMs)),
  };
}

function processNamespace({ pod, container, runtime }: ContainerInputs): ContainerSpec['processes'] {
  if (pod.spec?.hostPID === true) {
    return 'host';
  }
  if (pod.spec?.shareProcessNamespace === true) {
    return 'pod';
  }
  const target = pod.spec?.ephemeralContainers?.find(({ name }) => name === container.name)?.targetContainerName;
  if (target === undefined || target === '') {
    return 'own';
  }
  const found = latestContainer(runtime, target);
  if (found?.phase !== 'running') {
    throw new ContainerConfigError(`unable to find target container ${target}`);
  }
  return { container: found.id };
}

/** The part of a spec that says which run of which container it is. Simulated containers have it too. */
export function containerIdentity({ pod, container, sandboxId, attempt, image, imageReference }: ContainerInputs) {
  const hashes = { specHash: containerHash(container), officialSpecHash: officialContainerHash(container) };
  const run = { name: container.name, attempt, ...hashes };
  const ofImage = { image: imageReference, imageId: image.reference, imageInfo: image };
  return { pod: identityOf(pod), sandboxId, graceSeconds: podGraceSeconds(pod), ...run, ...ofImage };
}

/**
 * runc fails to start a container with a nul byte in a variable, and quotes the value, which may be a Secret's, in the
 * status and in events. So only that byte is passed on.
 */
function withoutRefusedValues(environment: ContainerSpec['environment']): ContainerSpec['environment'] {
  return new Map([...environment].map(([name, value]) => [name, value.includes('\0') ? '\0' : value]));
}

/** @throws ContainerConfigError when a reference cannot be resolved now */
export async function containerSpec(inputs: ContainerInputs, sources: SpecSources): Promise<ContainerSpec> {
  const { pod, container, image } = inputs;
  const volumeGroups = [...inputs.volumes.values()].flatMap(({ group }) => group ?? []);
  const security = effectiveSecurity(pod, container, volumeGroups, sources.hasSeccompDefault);
  const violation = nonRootViolation(security, image.user);
  if (violation !== undefined) {
    throw new ContainerConfigError(`${violation} (pod: "${podDescription(pod)}", container: ${container.name})`);
  }
  const objects = await referredObjects(inputs, sources.references);
  const environment = containerEnvironment(container, {
    pod,
    podIps: inputs.podIps,
    hostIps: sources.hostIps,
    allocatable: sources.allocatable(),
    configMap: (name) => objects.configMaps.get(name),
    secret: (name) => objects.secrets.get(name),
    fileValue: await sources.fileValues(inputs),
    services: sources.services(),
  });
  const lookUp = (name: string) => environment.get(name);
  const attachments = await sources.attachments(inputs, environment, security);
  const given = (list: readonly string[] | undefined) =>
    list === undefined || list.length === 0 ? undefined : expandAll(list, lookUp);
  return {
    ...containerIdentity(inputs),
    command: given(container.command),
    args: given(container.args),
    ...attachments,
    environment: withoutRefusedValues(attachments.environment),
    workingDir: container.workingDir,
    cgroup: cgroupSettings(pod, container, sources.memoryCapacityBytes),
    security,
    tty: container.tty === true,
    stdin: container.stdin === true,
    stdinOnce: container.stdinOnce === true,
    stopSignal: sources.ignoresStopSignals ? undefined : container.lifecycle?.stopSignal,
    runtimeHandler: await sources.runtimeHandler(pod),
    processes: processNamespace(inputs),
    hostIpc: pod.spec?.hostIPC === true,
    podAnnotations: pod.metadata.annotations,
    recorded: container,
  };
}
