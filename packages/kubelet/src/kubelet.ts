// Puts a kubelet together from its adapters and starts it. The order matters: files and containers of pods are only
// touched once the API has said which pods there are.

import { mkdir } from 'node:fs/promises';
import { type Pod, resources } from '@wherry/api';
import { EventRecorder, InformerFactory } from '@wherry/client';
import { Health } from '@wherry/daemon';
import { assemble } from './assembly/assemble.ts';
import { relievePressure } from './assembly/eviction.ts';
import { describeNode, type KubeletAdapters, type KubeletConfig } from './config/kubelet-config.ts';
import { hasAppArmor, systemInfo } from './host/machine-info.ts';
import { primaryFirst } from './network/plan/ip-family.ts';
import { podCidrsOf } from './network/plan/node-routes.ts';
import { followNodes } from './network/sync-routes.ts';
import { keepNodeLease } from './node/node-lease.ts';
import { NodeAgent } from './node/node-status-manager.ts';
import { newNode, nodeResources } from './node/plan/node-object.ts';
import { PodsOfNode } from './pods/merged-pod-source.ts';
import { keepMirrorPods } from './pods/mirror-pods.ts';
import type { RuntimeCache } from './pods/pleg.ts';
import { PodAdmission } from './pods/pod-admission.ts';
import type { PodDirectory } from './pods/pod-directory.ts';
import { RunningCounts } from './pods/running-counts.ts';
import { StaticPods } from './pods/static-pods.ts';
import { StatusManager } from './pods/status-manager.ts';
import { GracefulShutdown } from './shutdown/graceful-shutdown.ts';
import { linuxMachine } from './stats/machine.ts';
import { type NodeStats, nodeStats } from './stats/node-stats.ts';

export interface Kubelet {
  readonly directory: PodDirectory;
  readonly health: Health;
  readonly stats: NodeStats;
}

/** Starts everything and returns at once: the API server may come later. */
export async function startKubelet(config: KubeletConfig, adapters: KubeletAdapters): Promise<Kubelet> {
  const { client, runtime, clock, random, logger } = adapters;
  const isHollow = adapters.stubs !== undefined;
  // Whatever goes wrong with one pod, one probe or one event must not end the kubelet and with it all others.
  const scope = adapters.scope.child('kubelet', (work, error) =>
    logger.error({ err: error, work }, 'background work failed'),
  );
  await mkdir(config.rootDirectory, { recursive: true });
  const description = await describeNode(config);
  const factory = new InformerFactory({ client, clock, random, logger, scope });
  const informers = {
    pods: factory.informer(resources.pods, { fieldSelector: `spec.nodeName=${config.nodeName}` }),
    nodes: factory.informer(resources.nodes),
    services: factory.informer(resources.services),
  };
  const events = new EventRecorder({ client, clock, logger, scope, component: 'kubelet', host: config.nodeName });
  const { manifestPath: path, nodeName } = config;
  const statics = path === undefined ? undefined : new StaticPods({ path, nodeName, clock, logger });
  const pods = statics === undefined ? informers.pods : new PodsOfNode(informers.pods, statics);
  const uidInApi = (key: string) =>
    statics?.get(key) === undefined ? undefined : informers.pods.get(key)?.metadata?.uid;
  const status = new StatusManager({ client: () => client, pods, uidInApi, clock, logger, scope });
  let pressures = (): readonly string[] => [];
  let isGoingOff = (): boolean => false;
  const surroundings = {
    pods,
    statics,
    // Their variables need the services.
    apiReady: (signal: AbortSignal) => informers.services.synced(signal),
    services: () => informers.services.list(),
    events,
    status,
    counts: new RunningCounts(adapters.metrics),
    admission: new PodAdmission({
      node: () => informers.nodes.get(config.nodeName) ?? newNode(description, nodeResources(description)),
      freshNode: () => client.get(resources.nodes, config.nodeName),
      allowedUnsafeSysctls: config.allowedUnsafeSysctls,
      hasAppArmor: await hasAppArmor(),
      pressures: () => pressures(),
      isGoingOff: () => isGoingOff(),
    }),
  };
  const { workers, cache, network, probes, devices, volumes } = await assemble(
    config,
    adapters,
    description,
    surroundings,
    scope,
  );
  const agent = new NodeAgent({
    client,
    nodes: informers.nodes,
    runtime,
    clock,
    logger,
    events,
    description,
    register: config.register,
    checkMs: config.statusCheckMs,
    systemInfo: async () => systemInfo(await runtime.version()),
    volumesInUse: () => volumes.inUse,
    ...(devices !== undefined && { devices: () => devices.amounts }),
    facts: () =>
      Promise.resolve({
        pressures: pressures(),
        problems: [network.problem, cache.problem, isGoingOff() ? 'node is shutting down' : undefined].filter(
          (problem) => problem !== undefined,
        ),
      }),
  });
  if (devices !== undefined) devices.onChange = () => agent.checkNow();
  if (!isHollow) {
    const onConditions = () => agent.checkNow();
    pressures = relievePressure(config, adapters, { workers, cache, events, onConditions, scope });
  }
  if (adapters.machine !== undefined) {
    const shutdown = new GracefulShutdown({
      machine: adapters.machine,
      grace: config.shutdown,
      workers,
      onChange: () => agent.checkNow(),
      clock,
      logger,
    });
    isGoingOff = () => shutdown.isGoingOff;
    scope.run('the end of the machine', (signal) => shutdown.run(signal));
  }
  await network.start();
  const podCidrs = () => {
    const cidrs = config.podCidrs.length > 0 ? config.podCidrs : podCidrsOf(agent.node ?? {});
    return primaryFirst(cidrs, config.nodeIps[0] ?? '');
  };
  const onReady = () => {
    agent.checkNow();
    workers.wakeAll();
  };
  followNodes({ nodeName: config.nodeName, network, nodes: informers.nodes, podCidrs, onReady, clock, logger, scope });
  const lease = { nodeName: config.nodeName, durationSeconds: config.leaseSeconds, node: () => agent.node };
  scope.run('node status', (signal) => agent.run(signal));
  scope.run('node lease', async (signal) => {
    await agent.registered;
    await keepNodeLease({ client, clock, logger, ...lease }, signal);
  });
  status.start();
  cache.start();
  if (statics !== undefined) {
    keepMirrorPods({ client, pods: informers.pods, statics, node: () => agent.node, clock, logger, scope });
    scope.run('static pods', (signal) => statics.run(signal));
  }
  scope.run('pods', (signal) => workers.start(signal));
  const directory: PodDirectory = {
    find: (namespace, name) => workers.find(namespace, name),
    list: () => workers.list().map((pod) => withStatus(pod, status)),
    runtimePod: (uid) => cache.get(uid),
  };
  const { rootDirectory } = config;
  const persistent = (podUid: string) => volumes.persistent(podUid);
  const place = isHollow ? undefined : { rootDirectory, persistent, machine: linuxMachine(clock), run: adapters.run };
  const stats = nodeStats({ description, directory, runtime, clock, probes: () => probes.families(), place });
  return { health: healthOf(cache), directory, stats };
}

function withStatus(pod: Pod, status: StatusManager): Pod {
  const reported = status.get(pod.metadata?.uid ?? '');
  return reported === undefined ? pod : { ...pod, status: { ...pod.status, ...reported } };
}

function healthOf(cache: RuntimeCache): Health {
  const health = new Health();
  health.addLive('runtime', () => cache.problem);
  return health;
}
