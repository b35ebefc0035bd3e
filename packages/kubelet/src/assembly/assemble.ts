// Builds the components that run the pods of one node, and connects them. Real and hollow nodes both start here.

import type { Service } from '@wherry/api';
import { InformerFactory } from '@wherry/client';
import { routineClock, type Scope, type WaitLengths } from '@wherry/daemon';
import { type EventSink, podEvents } from '../apiclient/pod-events.ts';
import type { PodSource } from '../apiclient/pod-source.ts';
import type { KubeletConfig } from '../config/kubelet-config.ts';
import type { DeviceManager } from '../devices/device-manager.ts';
import type { PodCounters } from '../metrics/pod-counters.ts';
import type { PodTimings } from '../metrics/pod-timings.ts';
import { PodNetwork } from '../network/pod-network.ts';
import type { NodeDescription } from '../node/plan/node-object.ts';
import type { PodCache } from '../pods/pleg/pod-cache.ts';
import type { RunningCounts } from '../pods/pleg/running-counts.ts';
import type { PodAdmission } from '../pods/pod-admission.ts';
import type { PodEnvironment } from '../pods/pod-environment.ts';
import { PodWorkers } from '../pods/pod-workers.ts';
import { SyncPacing } from '../pods/queue/sync-pacing.ts';
import type { StaticPods } from '../pods/static-pods.ts';
import type { StatusManager } from '../pods/status-manager.ts';
import { ProbeManager } from '../probes/probe-manager.ts';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import type { PodVolumes } from '../volumes/pod-volumes.ts';
import type { NodeAdapters } from './adapters.ts';
import type { FailureChoices } from './mitigations.ts';

/** Dependencies that all nodes of one process share. */
export interface SharedDependencies {
  readonly Pleg: FailureChoices['Pleg'];
  readonly lengthOf: WaitLengths;
  readonly pods: PodSource;
  readonly services: () => readonly Service[];
  readonly events: EventSink;
  readonly status: StatusManager;
  readonly counts: RunningCounts;
  readonly timings: PodTimings;
  readonly counters: PodCounters;
  readonly statics?: StaticPods | undefined;
  readonly apiReady?: (signal: AbortSignal) => Promise<void>;
  /** Absent on nodes that attach no volumes. */
  readonly reportStatus?: () => Promise<void>;
  /** Undefined when every bound pod is accepted (hollow nodes). */
  readonly admission: PodAdmission | undefined;
}

export interface Parts {
  readonly workers: PodWorkers;
  readonly cache: PodCache;
  readonly network: PodNetwork | undefined;
  readonly probes: ProbeManager;
  /** Undefined on hollow nodes. */
  readonly devices: DeviceManager | undefined;
  readonly volumes: PodVolumes;
}

export async function assemble(
  config: KubeletConfig,
  adapters: NodeAdapters,
  description: NodeDescription,
  shared: SharedDependencies,
  scope: Scope,
): Promise<Parts> {
  const { runtime, clock, random, logger, networkPlugin, cni } = adapters;
  const { services, pods, status, counts, timings, lengthOf } = shared;
  const events = podEvents(shared.events);
  const isOver = (podUid: string): boolean => workers.isOver(podUid) && cache.get(podUid) === undefined;
  const wake = (uid: string): void => workers.wake(uid);
  const { events: eventSink, reportStatus = () => Promise.resolve() } = shared;
  const parts = {
    description,
    events,
    eventSink,
    wake,
    reportStatus,
    services,
    pods,
    informers: new InformerFactory({ ...adapters, scope }),
    isOver,
    pulls: config.pulls,
    scope,
  };
  const { relistMs, lastAddress, devices, ...containerServices } = await adapters.startServices(parts);
  const complete = cni && ((pod: RuntimePod) => cni.withAddresses(pod));
  const cache = new shared.Pleg(
    { runtime, clock: routineClock(clock), logger, scope, counts, timings, complete, onChange: wake },
    relistMs,
  );
  const network =
    networkPlugin &&
    new PodNetwork({
      networkPlugin,
      cni,
      nodeName: config.nodeName,
      clusterCidrs: config.clusterCidrs,
      asksForOverlay: config.asksForOverlay,
      stateFile: lastAddress,
    });
  const probes = new ProbeManager({
    run: adapters.prober,
    events,
    clock,
    random,
    logger,
    scope,
    lengthOf,
    onStatusChange: (uid) => workers.probeChanged(uid),
  });
  const environment: PodEnvironment = {
    runtime,
    cache,
    network,
    probes,
    status,
    events,
    hostIps: config.nodeIps,
    ...containerServices,
    services,
    clock,
    logger,
    dns: { nameservers: config.clusterDns, domain: config.clusterDomain },
    pacing: new SyncPacing({ lengthOf, clock, random }),
    lengthOf,
    drainMs: config.drainMs,
    restartBackoffMsMax: config.restartBackoffMsMax,
    admission: shared.admission,
    counters: shared.counters,
  };
  const { logs } = containerServices;
  if (logs !== undefined) {
    scope.run('pod logs', (signal) => logs.run(() => cache.list(), signal));
  }
  const workers: PodWorkers = new PodWorkers({ ...shared, scope, podsMax: config.podsMax }, environment);
  return { workers, cache, network, probes, devices, volumes: environment.volumes };
}
