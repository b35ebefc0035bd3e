// Builds the runtime's spec of a container. An unresolvable reference is a ContainerConfigError, which the pod's status
// shows until it is resolved.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, generateContainerConfig.

import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type {
  BoundPod,
  ConfigMap,
  Container,
  FileKeySelector,
  LocalObjectReference,
  Secret,
  Service,
} from '@wherry/api';
import { messageOf } from '@wherry/formats';
import type { References } from '../apiclient/object-cache.ts';
import { podDescription } from '../apiclient/pod-events.ts';
import { cgroupSettings } from '../cgroups/plan/container-cgroup.ts';
import type { AllocatedDevices } from '../devices/device-manager.ts';
import type { RunCommand } from '../host/commands.ts';
import { containerHash } from '../podspec/container-hash.ts';
import { envFileValue } from '../podspec/env-file.ts';
import { ContainerConfigError, containerEnvironment } from '../podspec/environment.ts';
import { expandAll } from '../podspec/expand.ts';
import type { NodeAllocatable } from '../podspec/resource-ref.ts';
import { type EffectiveSecurity, effectiveSecurity, nonRootViolation } from '../podspec/security.ts';
import { latestContainer, type RuntimePod } from '../runtime/plan/runtime-state.ts';
import { type ContainerSpec, type ImageInfo, identityOf, type Mount } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { visibleMounts } from '../volumes/mount/mount-points.ts';
import { podPaths } from '../volumes/mount/paths.ts';
import { readVolumeFile } from '../volumes/mount/volume-file.ts';
import { volumeDevices, volumeMounts } from '../volumes/volume-mounts.ts';
import { podGraceSeconds } from './plan/termination.ts';
import type { RuntimeHandlerOf } from './runtime-handlers.ts';

/** The node's addresses and root directory. */
export interface NodeHost {
  /** One address, or one for each IP family with the primary first. */
  readonly hostIps: readonly string[];
  /** undefined on hollow nodes, which have no files. */
  readonly rootDirectory: string | undefined;
}

export interface SpecSources {
  readonly place: NodeHost;
  readonly references: References;
  readonly runtimeHandler: RuntimeHandlerOf;
  readonly services: () => readonly Service[];
  readonly allocatable: () => NodeAllocatable;
  readonly memoryCapacityBytes: number;
  readonly run: RunCommand;
  readonly devices: (pod: BoundPod, container: Container) => Promise<AllocatedDevices>;
  /** The devices of the container's ResourceClaims. */
  readonly claimedDevices: (pod: BoundPod, container: Container) => Promise<AllocatedDevices>;
}

export interface ContainerInputs {
  readonly pod: BoundPod;
  readonly container: Container;
  /** The pod's current runtime state. */
  readonly runtime: RuntimePod;
  readonly sandboxId: string;
  readonly podIps: readonly string[];
  readonly attempt: number;
  readonly backoffMs: number;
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

/** Reads the values of `fileKeyRef` variables. Hollow nodes have no files, so there the values are empty. */
async function fileValues(
  { container, volumes }: ContainerInputs,
  { rootDirectory }: NodeHost,
): Promise<(source: FileKeySelector) => string | undefined> {
  if (rootDirectory === undefined) return () => '';
  const values = new Map<FileKeySelector, string | undefined>();
  for (const { valueFrom } of container.env ?? []) {
    const source = valueFrom?.fileKeyRef;
    const volume = source === undefined ? undefined : volumes.get(source.volumeName);
    if (source === undefined || volume === undefined) continue;
    const text = await readVolumeFile(volume.path, source.path);
    values.set(source, text === undefined ? undefined : envFileValue(text, source.key));
  }
  return (source) => values.get(source);
}

async function kubeletMounts(rootDirectory: string, inputs: ContainerInputs): Promise<readonly Mount[]> {
  const { pod, container } = inputs;
  const paths = podPaths(rootDirectory, pod.metadata.uid);
  const log = paths.terminationLog(container.name, inputs.attempt);
  await mkdir(dirname(log), { recursive: true });
  await writeFile(log, '');
  // The container must be able to write its termination message as any user.
  await chmod(log, 0o666);
  const bind = (hostPath: string, containerPath: string, readOnly = false): Mount => ({
    hostPath,
    containerPath,
    readOnly,
    propagation: 'private',
    relabel: true,
  });
  return [
    bind(paths.etcHosts, '/etc/hosts'),
    bind(paths.resolvConf, '/etc/resolv.conf', container.securityContext?.readOnlyRootFilesystem === true),
    bind(log, container.terminationMessagePath ?? '/dev/termination-log'),
  ];
}

/** Localhost profiles are in `<root-dir>/seccomp`, as upstream. */
async function seccompProfile(
  { seccomp, privileged }: EffectiveSecurity,
  { rootDirectory }: NodeHost,
): Promise<Pick<ContainerSpec, 'seccompProfile' | 'seccompPath'>> {
  if (typeof seccomp === 'string' || privileged || rootDirectory === undefined) return {};
  const path = join(rootDirectory, 'seccomp', seccomp.file);
  try {
    return { seccompProfile: await readFile(path, 'utf8'), seccompPath: path };
  } catch (cause) {
    throw new ContainerConfigError(`cannot load seccomp profile "${path}": ${messageOf(cause)}`);
  }
}

function processNamespace({ pod, container, runtime }: ContainerInputs): ContainerSpec['processes'] {
  if (pod.spec?.hostPID === true) return 'host';
  if (pod.spec?.shareProcessNamespace === true) return 'pod';
  const target = pod.spec?.ephemeralContainers?.find(({ name }) => name === container.name)?.targetContainerName;
  if (target === undefined || target === '') return 'own';
  const found = latestContainer(runtime, target);
  if (found?.phase !== 'running') throw new ContainerConfigError(`unable to find target container ${target}`);
  return { container: found.id };
}

/** The part of a spec that says which run of which container it is. Simulated containers have it too. */
export function containerIdentity({
  pod,
  container,
  sandboxId,
  attempt,
  backoffMs,
  image,
  imageReference,
}: ContainerInputs) {
  const run = { name: container.name, attempt, specHash: containerHash(container), backoffMs };
  const ofImage = { image: imageReference, imageId: image.reference, imageInfo: image };
  return { pod: identityOf(pod), sandboxId, graceSeconds: podGraceSeconds(pod), ...run, ...ofImage };
}

/** @throws ContainerConfigError when a reference cannot be resolved now */
export async function containerSpec(inputs: ContainerInputs, sources: SpecSources): Promise<ContainerSpec> {
  const { pod, container, image } = inputs;
  const volumeGroups = [...inputs.volumes.values()].flatMap(({ group }) => group ?? []);
  const security = effectiveSecurity(pod, container, volumeGroups);
  const violation = nonRootViolation(security, image.user);
  if (violation !== undefined)
    throw new ContainerConfigError(`${violation} (pod: "${podDescription(pod)}", container: ${container.name})`);
  const objects = await referredObjects(inputs, sources.references);
  const environment = containerEnvironment(container, {
    pod,
    podIps: inputs.podIps,
    hostIps: sources.place.hostIps,
    allocatable: sources.allocatable(),
    configMap: (name) => objects.configMaps.get(name),
    secret: (name) => objects.secrets.get(name),
    fileValue: await fileValues(inputs, sources.place),
    services: sources.services(),
  });
  for (const [name, value] of environment) {
    // runc refuses it too, but quotes the value, which may be a Secret's, in events and logs.
    if (value.includes('\0')) throw new ContainerConfigError(`environment variable "${name}" contains a nul byte`);
  }
  const lookUp = (name: string) => environment.get(name);
  const { rootDirectory = '' } = sources.place;
  const paths = podPaths(rootDirectory, pod.metadata.uid);
  const mountInputs = { pod, container, volumes: inputs.volumes, paths, run: sources.run, lookUp };
  const volumes =
    rootDirectory === '' ? [] : [...(await kubeletMounts(rootDirectory, inputs)), ...(await volumeMounts(mountInputs))];
  const claimed = await sources.claimedDevices(pod, container);
  // Devices come last, so that a container that fails earlier holds none.
  const granted = await sources.devices(pod, container);
  const given = (list: readonly string[] | undefined) =>
    list === undefined || list.length === 0 ? undefined : expandAll(list, lookUp);
  return {
    ...containerIdentity(inputs),
    command: given(container.command),
    args: given(container.args),
    environment: new Map([...granted.environment, ...environment, ...claimed.environment]),
    workingDir: container.workingDir,
    mounts: visibleMounts([...granted.mounts, ...volumes, ...claimed.mounts]),
    devices: [...volumeDevices(mountInputs), ...granted.devices, ...claimed.devices],
    cdiDevices: [...granted.cdiDevices, ...claimed.cdiDevices],
    cgroup: cgroupSettings(pod, container, sources.memoryCapacityBytes),
    security,
    tty: container.tty === true,
    stdin: container.stdin === true,
    stdinOnce: container.stdinOnce === true,
    stopSignal: container.lifecycle?.stopSignal,
    ...(await seccompProfile(security, sources.place)),
    runtimeHandler: await sources.runtimeHandler(pod),
    processes: processNamespace(inputs),
    hostIpc: pod.spec?.hostIPC === true,
    podAnnotations: pod.metadata.annotations,
  };
}
