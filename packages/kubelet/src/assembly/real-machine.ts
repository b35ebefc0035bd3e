// The adapters of a kubelet on a real machine: its disk, devices, plugins and sockets.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { prepareNodeFolder } from '@wherry/daemon';
import { newStubRequest } from '../certificates/generate.ts';
import { claimedDevices } from '../claims/cdi.ts';
import { claimCheckpoint } from '../claims/checkpoint.ts';
import { ClaimManager } from '../claims/claim-manager.ts';
import { DraDrivers } from '../claims/dra-drivers.ts';
import type { KubeletConfig } from '../config/kubelet-config.ts';
import { DeviceManager } from '../devices/device-manager.ts';
import type { RunCommand } from '../host/commands.ts';
import { stateFile } from '../host/files.ts';
import { nodeCredentials } from '../images/node-credentials.ts';
import { realLogPath } from '../logs/plan/log-layout.ts';
import { PodLogs } from '../logs/pod-logs.ts';
import { rootedPath } from '../plugins/node-paths.ts';
import { AllocationCheckpoints } from '../pods/allocation/checkpoints.ts';
import { diskContainerFiles, diskPodFiles } from '../pods/disk-files.ts';
import { SYNC_FREQUENCY } from '../pods/waits/syncs.ts';
import { nodeSockets } from '../probes/node-sockets.ts';
import { realProber } from '../probes/prober.ts';
import { diskStats } from '../stats/disk-stats.ts';
import { linuxMachine } from '../stats/machine.ts';
import { csiCallMetrics } from '../volumes/csi/call-metrics.ts';
import { realCsiDisk } from '../volumes/csi/csi-disk.ts';
import { publishDrivers } from '../volumes/csi/csi-node.ts';
import { CsiVolumes } from '../volumes/csi/csi-volumes.ts';
import { scheduleLimitUpdates } from '../volumes/csi/limit-updates.ts';
import { PluginRegistry, type RegisteredDriver } from '../volumes/csi/plugin-registry.ts';
import { type Locate, locateOnMachine, NodeFiles } from '../volumes/node-files.ts';
import { PodCertificates } from '../volumes/objects/pod-certificates.ts';
import { apiStorageObjects } from '../volumes/objects/storage-objects.ts';
import type { PayloadSources } from '../volumes/payloads.ts';
import { PersistentVolumes } from '../volumes/persistent-volumes.ts';
import { DiskVolumes, type PodVolumes } from '../volumes/pod-volumes.ts';
import type { ContainerServices, KubeletAdapters, NodeAdapters, ServiceParts } from './adapters.ts';
import { startEviction } from './eviction.ts';
import { migrateFiles } from './migrate.ts';
import { processServices } from './process-services.ts';

type Base = Pick<NodeAdapters, 'client' | 'runtime' | 'clock' | 'random' | 'logger' | 'metrics'> & {
  readonly run: RunCommand;
};

const RELIST_MS = 30_000;

export function realMachine(
  config: KubeletConfig,
  base: Base,
): Pick<KubeletAdapters, 'prober' | 'startServices' | 'startEviction' | 'meters'> {
  const { runtime, clock, run } = base;
  const { rootDirectory } = config;
  return {
    prober: realProber(runtime, clock, nodeSockets),
    startServices: (parts) => startServices(config, base, parts),
    startEviction: (parts) => startEviction(config, base, parts),
    meters: (volumes) => ({
      machine: linuxMachine(clock),
      disks: diskStats({ rootDirectory, persistent: (podUid) => volumes.persistent(podUid), runtime, clock }, run),
    }),
  };
}

async function startServices(config: KubeletConfig, base: Base, parts: ServiceParts): Promise<ContainerServices> {
  const { client, runtime, clock, logger, run } = base;
  const { rootDirectory, nodeName } = config;
  const { isOver, scope } = parts;
  await migrateFiles(rootDirectory, logger);
  const drivers = new DraDrivers({ client, nodeName, clock, logger, scope });
  const checkpoint = claimCheckpoint(rootDirectory, config.hasUpstreamFiles);
  const claims = new ClaimManager({ client, findDriver: (name) => drivers.find(name), checkpoint });
  const devices = new DeviceManager({ rootDirectory, isOver, clock, logger, scope });
  await devices.start();
  await claims.start();
  drivers.start();
  const cdi = { runtimeVersion: () => runtime.version(), rootDirectory };
  const files = diskContainerFiles({
    rootDirectory,
    run,
    devices: (pod, container) => devices.allocate(pod, container),
    claimedDevices: (pod, container) => claimedDevices(claims.cdiDevices(pod, container), cdi),
  });
  const places = config.credentialPlaces;
  const images = {
    keys: stateFile(join(rootDirectory, 'image-keys.json')),
    suggestsLoad: config.suggestsImageLoad,
    verification: config.pullVerification,
    nodeCredentials: places && (() => nodeCredentials(places, logger)),
  };
  const { sources, ...services } = processServices(
    base,
    parts,
    { ...files, hasSeccompDefault: config.hasSeccompDefault, ignoresStopSignals: config.ignoresStopSignals },
    images,
  );
  const certificates = new PodCertificates({ ...base, ...parts, newRequest: newStubRequest });
  const logs = config.logs && new PodLogs({ ...config.logs, runtime, clock, logger });
  await logs?.prepare();
  return {
    ...services,
    logs,
    volumes: await diskVolumes(config, base, { ...sources, certificates }, drivers, parts),
    claims,
    checkpoints: config.hasUpstreamFiles === true ? await allocationCheckpoints(rootDirectory) : undefined,
    devices,
    files: diskPodFiles(rootDirectory, config.resolvConf),
    lastAddress: stateFile(join(rootDirectory, 'last-pod-address'), (path, text) => writeFile(path, text)),
    httpGet: nodeSockets.httpGet,
    resyncMs: config.syncFrequencyMs ?? SYNC_FREQUENCY.ms,
    relistMs: RELIST_MS,
  };
}

async function allocationCheckpoints(rootDirectory: string): Promise<AllocationCheckpoints> {
  const file = (name: string) => stateFile(join(rootDirectory, name));
  const checkpoints = new AllocationCheckpoints(file('allocated_pods_state'), file('actuated_pods_state'));
  await checkpoints.start();
  return checkpoints;
}

async function diskVolumes(
  config: KubeletConfig,
  { client, clock, random, runtime, logger, metrics, run }: Base,
  sources: PayloadSources,
  draDrivers: DraDrivers,
  { eventSink, wake, reportStatus, scope }: ServiceParts,
): Promise<PodVolumes> {
  const { references, tokens } = sources;
  const { rootDirectory, nodeName, hasUpstreamFiles } = config;
  const objects = apiStorageObjects(client, clock, nodeName);
  const publish = (drivers: readonly RegisteredDriver[]) => publishDrivers(client, nodeName, drivers);
  const registerDra = draDrivers.register.bind(draDrivers);
  const registry = new PluginRegistry({
    rootDirectory,
    publish,
    registerDra,
    observeCalls: csiCallMetrics(metrics),
    onCsiDriver: ({ name, updateLimit }, driverScope) =>
      scheduleLimitUpdates(name, updateLimit, { client, clock, random, logger, scope: driverScope }),
    clock,
    logger,
    scope,
  });
  const csi = new CsiVolumes({
    rootDirectory,
    nodeName,
    registry,
    references,
    objects,
    tokens,
    disk: realCsiDisk(rootDirectory, run, logger),
    events: eventSink,
    wake,
    reportStatus,
    clock,
    logger,
    scope,
  });
  const own = await locateInNode(config);
  const persistentVolumes = new PersistentVolumes({
    rootDirectory,
    hasUpstreamFiles,
    locate: own ?? locateOnMachine,
    objects,
    csi,
    run,
    logger,
  });
  const volumes = new DiskVolumes({
    rootDirectory,
    hasUpstreamFiles,
    locate: own ?? ((path) => locateOnMachine(sharedPath(path, config))),
    sources,
    csi,
    persistentVolumes,
    runtime,
    run,
    clock,
    logger,
    metrics,
  });
  await volumes.prepare();
  await registry.start();
  return volumes;
}

/** @returns undefined if the node has the files of its machine */
async function locateInNode({ nodePlaces, nodeName }: KubeletConfig): Promise<Locate | undefined> {
  if (nodePlaces === undefined) {
    return undefined;
  }
  await prepareNodeFolder(nodePlaces.rootDirectory, nodeName);
  const files = new NodeFiles(nodePlaces);
  return (path) => files.locate(path);
}

/** Even a node with the files of its machine has a root directory and logs of its own. */
function sharedPath(path: string, { rootDirectory, logs }: KubeletConfig): string {
  const rooted = rootedPath(path, rootDirectory);
  return logs === undefined ? rooted : realLogPath(rooted, logs.directories);
}
