import { flags as managerFlags } from '@wherry/controller-manager';
import { parseFlags } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import type { ClusterInternals, DaemonProcess, InternalsObserver } from '@wherry/lab';
import type { DaemonObserver, ObservedHost } from '../process/world.ts';
import type { SimulatedCluster } from './cluster.ts';

/** What the lab's models see of a simulated cluster. */
export function internalsOf(cluster: SimulatedCluster): ClusterInternals {
  const processes = new Map<ObservedHost, DaemonProcess>();
  const processOf = (host: ObservedHost) => getOrInsert(processes, host, () => daemonProcess(cluster, host));
  return {
    containerRuns: cluster.nodes.runs,
    faults: () => [...cluster.faults.active.values()].map(({ request }) => request),
    observe: (observer) => observe(cluster, observer, processOf),
    running() {
      const removed = cluster.store.slots.filter(({ isMember }) => !isMember).map(({ name }) => name);
      const daemons = [...cluster.processes.values()].filter(({ name }) => !removed.includes(name));
      return new Map(daemons.map(({ name, host }) => [name, host?.life.isRunning ? processOf(host) : undefined]));
    },
    nodeGraceMs() {
      const { args } = cluster.process('controller-manager-1').spec;
      const given = args.filter((arg) => arg.startsWith(`--${GRACE_FLAG}=`));
      return parseFlags({ [GRACE_FLAG]: managerFlags[GRACE_FLAG] }, given)[GRACE_FLAG];
    },
  };
}

const GRACE_FLAG = 'node-monitor-grace-period';

function observe(
  { world, store, processes }: SimulatedCluster,
  observer: InternalsObserver,
  processOf: (host: ObservedHost) => DaemonProcess,
): () => void {
  const stopWrites = store.followState(observer);
  const stopRaft = store.checkRaft((problem) => observer.onRaftStep(problem));
  const daemons: DaemonObserver = {
    onReflect: (host, cache) => observer.onCache(processOf(host), cache),
    onRequest: (host, request) => observer.onRequest(processOf(host), request),
  };
  world.observers = [...(world.observers ?? []), daemons];
  for (const host of [...processes.values()].flatMap((process) => process.host ?? [])) {
    for (const cache of host.caches) {
      daemons.onReflect(host, cache);
    }
  }
  return () => {
    stopWrites();
    stopRaft();
    world.observers = (world.observers ?? []).filter((other) => other !== daemons);
  };
}

function daemonProcess(cluster: SimulatedCluster, host: ObservedHost): DaemonProcess {
  const { name, kind } = cluster.process(host.name).spec;
  const process = { name, kind, hadClockFault: false };
  const lookAtClock = (): void => {
    if (host.linkFaults.of('clock') !== undefined) {
      process.hadClockFault = true;
    }
  };
  lookAtClock();
  host.linkFaults.onChange(lookAtClock);
  return process;
}
