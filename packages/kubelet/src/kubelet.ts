// Assembles a kubelet from its adapters and starts it. The order matters: no pod's files or containers are touched
// before the API server has listed the node's pods.
// Upstream: pkg/kubelet/kubelet.go, NewMainKubelet and Run.

import { type BoundPod, podCidrsOf, resources } from '@wherry/api';
import { EventRecorder, InformerFactory } from '@wherry/client';
import { declareWait, Health, logWaitFromNow } from '@wherry/daemon';
import { nodeReference } from './apiclient/pod-events.ts';
import { boundPods } from './apiclient/pod-source.ts';
import type { KubeletAdapters } from './assembly/adapters.ts';
import { assemble } from './assembly/assemble.ts';
import { failureChoices } from './assembly/mitigations.ts';
import { describeNode, type KubeletConfig } from './config/kubelet-config.ts';
import { PodCounters } from './metrics/pod-counters.ts';
import { podTimings } from './metrics/pod-timings.ts';
import { primaryFirst } from './network/plan/ip-family.ts';
import { followRuntimeNetwork } from './network/runtime-network.ts';
import { syncRoutes } from './network/sync-routes.ts';
import { heartbeatTimeoutMs, keepLeaseUnregistered, keepNodeLease } from './node/node-lease.ts';
import { NodeStatusManager } from './node/node-status-manager.ts';
import { newNode, nodeResources } from './node/plan/node-object.ts';
import { RUNTIME_CALL } from './node/waits.ts';
import { MergedPodSource } from './pods/merged-pod-source.ts';
import { keepMirrorPods } from './pods/mirror-pods.ts';
import { RunningCounts } from './pods/pleg/running-counts.ts';
import { PodAdmission } from './pods/pod-admission.ts';
import type { PodDirectory } from './pods/pod-directory.ts';
import { StatusManager } from './pods/status-manager.ts';
import { GracefulShutdown } from './shutdown/graceful-shutdown.ts';
import { type NodeStats, nodeStats } from './stats/node-stats.ts';

export interface Kubelet {
  readonly directory: PodDirectory;
  readonly health: Health;
  readonly stats: NodeStats;
}

/** Upstream looks this often whether it has its Node, and only then reads its pods. */
const FIRST_PODS = declareWait({
  id: 'kubelet-first-pods',
  kind: 'delay',
  reason: 'the kubelet had not begun to read its pods',
  ms: 1_000,
  promptMs: 0,
  upstream: { source: 'pkg/kubelet/config/apiserver.go, WaitForAPIServerSyncPeriod', length: '1 s' },
  standing: { kind: 'checked', experiment: 'kubelet-restart' },
});

/** Returns without waiting for the API server, which may come up later. */
export async function startKubelet(config: KubeletConfig, adapters: KubeletAdapters): Promise<Kubelet> {
  const { client, runtime, machine, statics, clock, logger, metrics } = adapters;
  const { eventClient = client, heartbeatClient = client } = adapters;
  // A failure in one pod, probe or event is logged; it must not stop the kubelet.
  const scope = adapters.scope.child('kubelet', (work, error) =>
    logger.error({ err: error, work }, 'background work failed'),
  );
  const nameGauge = metrics.gauge('kubelet_node_name', "The node's name. The count is always 1.", ['node']);
  nameGauge.set({ node: config.nodeName }, 1);
  const startedAtMs = clock.monotonicMs();
  const choices = failureChoices(adapters);
  const description = describeNode(config, machine);
  const factory = new InformerFactory({ ...adapters, scope });
  // Only the routes to other nodes need their objects, which the Node authorizer does not let a kubelet read.
  const watchedNodes =
    adapters.networkPlugin === undefined ? { fieldSelector: `metadata.name=${config.nodeName}` } : {};
  const informers = {
    pods: factory.informer(boundPods, { fieldSelector: `spec.nodeName=${config.nodeName}` }),
    nodes: factory.informer(resources.nodes, watchedNodes),
    services: factory.informer(resources.services),
  };
  const events = new EventRecorder({
    client: eventClient,
    clock,
    random: adapters.random,
    logger,
    scope,
    component: 'kubelet',
    host: config.nodeName,
  });
  if (config.resolvConfProblem !== undefined) {
    logger.warn({ err: config.resolvConfProblem }, 'pods cannot start without the file of --resolv-conf');
    events.event(nodeReference(config.nodeName), 'Warning', 'CheckLimitsForResolvConf', config.resolvConfProblem);
  }
  const merged = statics && new MergedPodSource(informers.pods, statics);
  const pods = merged ?? informers.pods;
  const uidInApi = merged?.uidInApi.bind(merged);
  const status = new StatusManager({ client: () => client, pods, uidInApi, clock, logger, scope, ...choices.status });
  let pressures = (): readonly string[] => [];
  let isShuttingDown = (): boolean => false;
  let reportStatus = (): Promise<void> => Promise.resolve();
  const shared = {
    reportStatus: () => reportStatus(),
    pods,
    statics,
    Pleg: choices.Pleg,
    lengthOf: choices.lengthOf,
    // Service environment variables need the list of Services, and admission needs the Node.
    async apiReady(signal: AbortSignal) {
      logger.info({}, 'Waiting for node sync before watching apiserver pods');
      await informers.nodes.synced(signal);
      const sincePollMs = (clock.monotonicMs() - startedAtMs) % FIRST_PODS.ms;
      const ms = choices.lengthOf(FIRST_PODS, FIRST_PODS.ms - sincePollMs);
      logWaitFromNow(logger, { ...FIRST_PODS, ms });
      await clock.sleep(ms, signal);
      logger.info({}, 'Watching apiserver');
      await informers.services.synced(signal);
    },
    services: () => informers.services.list(),
    events,
    status,
    counts: new RunningCounts(metrics),
    timings: podTimings(metrics),
    counters: new PodCounters(metrics),
    admission: new PodAdmission({
      node: () => informers.nodes.get(config.nodeName) ?? newNode(description, nodeResources(description)),
      freshNode: () => client.get(resources.nodes, config.nodeName),
      allowedUnsafeSysctls: config.allowedUnsafeSysctls,
      hasAppArmor: machine.hasAppArmor,
      keepsRoom: choices.keepsRoom,
      pressures: () => pressures(),
      isShuttingDown: () => isShuttingDown(),
    }),
  };
  const parts = await assemble(config, adapters, description, shared, scope);
  const { workers, cache, network, probes, devices, volumes } = parts;
  const heartbeat = {
    client: heartbeatClient,
    timeoutMs: heartbeatTimeoutMs(config.statusCheckMs, config.leaseSeconds),
    onRepeatedFailure: adapters.closeIdleConnections,
    random: adapters.random,
  };
  const nodeStatus = new NodeStatusManager({
    ...heartbeat,
    nodes: informers.nodes,
    runtime,
    clock,
    logger,
    events,
    description,
    runtimeWaitMs: Math.min(config.runtimeTimeoutMs ?? RUNTIME_CALL.ms, choices.runtimeWaitMsMax),
    register: config.register,
    onMissingNode: choices.onMissingNode,
    checkMs: config.statusCheckMs,
    systemInfo: async () => machine.systemInfo(await runtime.version()),
    volumesInUse: () => volumes.inUse,
    ...(devices !== undefined && { devices: () => devices.amounts }),
    health: () =>
      Promise.resolve({
        pressures: pressures(),
        problems: [
          ...cache.problems,
          networkProblem() ?? runtime.networkProblem,
          isShuttingDown() ? 'node is shutting down' : undefined,
        ].filter((problem) => problem !== undefined),
      }),
  });
  const podCidrs = (): readonly string[] => {
    const cidrs = config.podCidrs.length > 0 ? config.podCidrs : podCidrsOf(nodeStatus.node);
    return primaryFirst(cidrs, config.nodeIps[0] ?? '');
  };
  const networkProblem = (): string | undefined =>
    informers.nodes.hasSynced ? network?.problem : network?.problemBeforeList(podCidrs());
  reportStatus = () => nodeStatus.reportNow();
  if (devices !== undefined) {
    devices.onChange = () => nodeStatus.checkNow();
  }
  informers.nodes.onChange(({ kind, key, object }) => {
    if (key !== config.nodeName) {
      return;
    }
    if (kind === 'deleted') {
      nodeStatus.nodeDeleted();
    } else {
      adapters.onNode?.(object);
    }
  });
  const onConditions = () => nodeStatus.checkNow();
  const nodeProblem = () => nodeStatus.nodeProblem;
  const evicting = { workers, cache, events, onConditions, scope, nodeProblem };
  pressures = adapters.startEviction?.(evicting) ?? pressures;
  if (adapters.inhibitor !== undefined) {
    const shutdown = new GracefulShutdown({
      inhibitor: adapters.inhibitor,
      grace: config.shutdown,
      workers,
      onChange: () => nodeStatus.checkNow(),
      clock,
      logger,
    });
    isShuttingDown = () => shutdown.isShuttingDown;
    scope.run('graceful node shutdown', (signal) => shutdown.run(signal));
  }
  await network?.start();
  const onReady = () => {
    nodeStatus.checkNow();
    workers.wakeAll();
  };
  const following = { podCidrs, onReady, clock, logger };
  if (network === undefined) {
    scope.run('runtime network', (signal) => followRuntimeNetwork({ ...following, runtime }, signal));
  } else {
    syncRoutes({ ...config, ...following, network, nodes: informers.nodes, client, scope });
  }
  const lease = { nodeName: config.nodeName, durationSeconds: config.leaseSeconds, node: () => nodeStatus.node };
  scope.run('node status', (signal) => nodeStatus.run(signal));
  scope.run('node lease', async (signal) => {
    const options = { clock, logger, ...lease, ...heartbeat, retry: choices.leaseRetry };
    if (await nodeStatus.failsToRegister) {
      await keepLeaseUnregistered(options, nodeStatus.registered);
    }
    await keepNodeLease(options, signal);
  });
  status.start();
  cache.start();
  if (statics !== undefined) {
    const isTerminating = (key: string) => workers.isRemovedAndTerminating(key);
    const node = () => nodeStatus.node;
    keepMirrorPods({ client, pods: informers.pods, statics, isTerminating, node, nodeProblem, clock, logger, scope });
    scope.run('static pods', (signal) => statics.run(signal));
  }
  scope.run('pods', (signal) => workers.start(signal));
  const directory: PodDirectory = {
    find: (namespace, name) => workers.find(namespace, name),
    list: () => workers.list().map((pod) => withStatus(pod, status)),
    runtimePod: (uid) => cache.get(uid),
  };
  const place = adapters.meters?.(volumes);
  const stats = nodeStats({ description, directory, runtime, clock, logger, probes: () => probes.families(), place });
  const health = new Health();
  health.addLive('runtime', () => cache.problems[0]);
  return { health, directory, stats };
}

function withStatus(pod: BoundPod, status: StatusManager): BoundPod {
  const reported = status.get(pod.metadata.uid);
  return reported === undefined ? pod : { ...pod, status: { ...pod.status, ...reported } };
}
