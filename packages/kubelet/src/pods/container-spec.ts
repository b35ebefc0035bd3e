// Everything a container is made of, gathered for the runtime. What cannot be resolved is a config error that the pod
// shows until it is resolved.
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { ConfigMap, Container, FileKeySelector, Pod, Secret, Service } from '@wherry/api';
import type { References } from '../apiclient/object-cache.ts';
import { podDescription } from '../apiclient/pod-events.ts';
import { cgroupNumbers } from '../cgroups/plan/container-cgroup.ts';
import type { GrantedDevices } from '../devices/device-manager.ts';
import type { RunCommand } from '../host/commands.ts';
import { containerHash } from '../podspec/container-hash.ts';
import { envFileValue } from '../podspec/env-file.ts';
import { ContainerConfigError, containerEnvironment } from '../podspec/environment.ts';
import { expandAll } from '../podspec/expand.ts';
import type { NodeAllocatable } from '../podspec/resource-ref.ts';
import { type EffectiveSecurity, effectiveSecurity, nonRootViolation } from '../podspec/security.ts';
import { latestContainer, type RuntimePod } from '../runtime/plan/runtime-state.ts';
import type { ContainerSpec, ImageFacts, Mount } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { visibleMounts } from '../volumes/mount/mount-points.ts';
import { podPaths } from '../volumes/mount/paths.ts';
import { readVolumeFile } from '../volumes/mount/volume-file.ts';
import { volumeDevices, volumeMounts } from '../volumes/volume-mounts.ts';
import { podGraceSeconds } from './plan/termination.ts';
import type { RuntimeHandlerOf } from './runtime-handlers.ts';

/** What pods are told of their node. */
export interface NodePlace {
  /** One, or one of each family, the primary first. */
  readonly hostIps: readonly string[];
  /** undefined on hollow nodes, which have no files. */
  readonly rootDirectory: string | undefined;
}

export interface SpecSources {
  readonly place: NodePlace;
  readonly references: References;
  readonly runtimeHandler: RuntimeHandlerOf;
  readonly services: () => readonly Service[];
  readonly allocatable: () => NodeAllocatable;
  readonly memoryCapacityBytes: number;
  readonly run: RunCommand;
  readonly devices: (pod: Pod, container: Container) => Promise<GrantedDevices>;
}

export interface ContainerInputs {
  readonly pod: Pod;
  readonly container: Container;
  /** The pod as it runs just before. */
  readonly runtime: RuntimePod;
  readonly sandboxId: string;
  readonly podIps: readonly string[];
  readonly attempt: number;
  readonly backoffMs: number;
  readonly image: ImageFacts;
  readonly imageReference: string;
  readonly volumes: HostVolumes;
  readonly notOlderThanMs: number;
}

type Objects = { readonly configMaps: ReadonlyMap<string, ConfigMap>; readonly secrets: ReadonlyMap<string, Secret> };

async function referredObjects(inputs: ContainerInputs, references: References): Promise<Objects> {
  const { container, pod, notOlderThanMs } = inputs;
  const namespace = pod.metadata?.namespace ?? 'default';
  const maps = new Set<string>();
  const secrets = new Set<string>();
  for (const from of container.envFrom ?? []) {
    if (from.configMapRef?.name) maps.add(from.configMapRef.name);
    if (from.secretRef?.name) secrets.add(from.secretRef.name);
  }
  for (const { valueFrom } of container.env ?? []) {
    if (valueFrom?.configMapKeyRef?.name) maps.add(valueFrom.configMapKeyRef.name);
    if (valueFrom?.secretKeyRef?.name) secrets.add(valueFrom.secretKeyRef.name);
  }
  const fetched = async <T>(names: ReadonlySet<string>, fetch: (name: string) => Promise<T | undefined>) => {
    const found = await Promise.all([...names].map(async (name) => [name, await fetch(name)] as const));
    return new Map(found.flatMap(([name, object]) => (object === undefined ? [] : [[name, object] as const])));
  };
  return {
    configMaps: await fetched(maps, (name) => references.configMap(namespace, name, notOlderThanMs)),
    secrets: await fetched(secrets, (name) => references.secret(namespace, name, notOlderThanMs)),
  };
}

/** Values that containers before this one left in files. Hollow nodes have no files, and nobody who would read the values. */
async function fileValues(
  { container, volumes }: ContainerInputs,
  { rootDirectory }: NodePlace,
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

async function ownMounts(rootDirectory: string, inputs: ContainerInputs): Promise<readonly Mount[]> {
  const { pod, container } = inputs;
  const paths = podPaths(rootDirectory, pod.metadata?.uid ?? '');
  const log = paths.terminationLog(container.name, inputs.attempt);
  await mkdir(dirname(log), { recursive: true });
  await writeFile(log, '');
  // Whatever user the container runs as must be able to leave its last words.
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

/** Profiles lie in the folder `seccomp` of the root directory, as upstream's. */
async function seccompProfile(
  { seccomp, privileged }: EffectiveSecurity,
  { rootDirectory }: NodePlace,
): Promise<{ readonly seccompProfile?: string }> {
  if (typeof seccomp === 'string' || privileged || rootDirectory === undefined) return {};
  const path = join(rootDirectory, 'seccomp', seccomp.file);
  try {
    return { seccompProfile: await readFile(path, 'utf8') };
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new ContainerConfigError(`cannot load seccomp profile "${path}": ${why}`);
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

/** @throws ContainerConfigError when the spec cannot be fulfilled as things are */
export async function containerSpec(inputs: ContainerInputs, sources: SpecSources): Promise<ContainerSpec> {
  const { pod, container, image } = inputs;
  const security = effectiveSecurity(
    pod,
    container,
    [...inputs.volumes.values()].flatMap(({ group }) => group ?? []),
  );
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
  const paths = podPaths(rootDirectory, pod.metadata?.uid ?? '');
  const mountInputs = { pod, container, volumes: inputs.volumes, paths, run: sources.run, lookUp };
  const volumes =
    rootDirectory === '' ? [] : [...(await ownMounts(rootDirectory, inputs)), ...(await volumeMounts(mountInputs))];
  // Last of all that may fail: whoever does not start holds no device.
  const granted = await sources.devices(pod, container);
  const { uid = '', name = '', namespace = '' } = pod.metadata ?? {};
  const given = (list: readonly string[] | undefined) =>
    list === undefined || list.length === 0 ? undefined : expandAll(list, lookUp);
  return {
    pod: { uid, name, namespace },
    sandboxId: inputs.sandboxId,
    name: container.name,
    attempt: inputs.attempt,
    specHash: containerHash(container),
    backoffMs: inputs.backoffMs,
    graceSeconds: podGraceSeconds(pod),
    image: inputs.imageReference,
    imageId: image.reference,
    imageFacts: image,
    command: given(container.command),
    args: given(container.args),
    environment: new Map([...granted.environment, ...environment]),
    workingDir: container.workingDir,
    mounts: visibleMounts([...granted.mounts, ...volumes]),
    devices: [...volumeDevices(mountInputs), ...granted.devices],
    cdiDevices: granted.cdiDevices,
    cgroup: cgroupNumbers(pod, container, sources.memoryCapacityBytes),
    security,
    tty: container.tty === true,
    stdin: container.stdin === true,
    stdinOnce: container.stdinOnce === true,
    stopSignal: container.lifecycle?.stopSignal,
    ...(await seccompProfile(security, sources.place)),
    runtimeHandler: await sources.runtimeHandler(pod),
    processes: processNamespace(inputs),
    hostIpc: pod.spec?.hostIPC === true,
  };
}
