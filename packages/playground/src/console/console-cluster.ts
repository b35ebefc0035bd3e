import {
  type ConsoleCluster,
  type Count,
  faultView,
  type Item,
  keyOf,
  nextCount,
  Refused,
  ratesOf,
} from '@wherry/console';
import { pause } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { eventsOfLogs, historyText, objectHistory, parseFaultFlags } from '@wherry/lab';
import { type FailureSettings, hasMitigation, heldMessage } from '@wherry/presets';
import { reach, type SimulatedCluster, type SimulatedProcess, whyNotSimulatedFault } from '@wherry/simulation';
import { countServiceRequests } from './service-requests.ts';
import { SimulatedDaemons } from './simulated-daemons.ts';

const LOG_LINES = 300;
const LOGS_EVERY_MS = 200;
const POD_RATES_EVERY_MS = 3_000;

/** Implements `ConsoleCluster` for a simulated cluster. What a page asks for is read from memory, also while time is paused. */
export function simulatedConsole(
  cluster: SimulatedCluster,
  experiments: Pick<ConsoleCluster, 'experiments' | 'runExperiment' | 'clients'>,
): ConsoleCluster {
  const { faults, processes } = cluster;
  const daemons = new SimulatedDaemons(cluster);
  const serviceRequests = countServiceRequests(cluster);
  let podRequests: ReadonlyMap<string, Count> = new Map();
  const requireDaemon = (name: string): SimulatedProcess => {
    const found = processes.get(name);
    if (found === undefined) throw new Refused(404, `There is no daemon "${name}".`);
    return found;
  };
  return {
    name: 'simulated Kubernetes',
    failures: () => failuresInWords(cluster.settings),
    asksAllMembers: () => !hasMitigation(cluster.settings, 'leader-only'),
    simulation: {
      lacks: { 'slow-cpu': whyNotSimulatedFault({ kind: 'slow-cpu', targets: [], forMs: 0 }) ?? '' },
      daemonsNow: () => daemons.now(),
      present: () => ({ otherRequests: serviceRequests(), notSimulated: notesOnPods(cluster) }),
    },
    daemons() {
      podRequests = countRequests(cluster, podRequests);
      return daemons.sample(experiments.clients?.() ?? []);
    },
    faults() {
      const specs = [...processes.values()].map(({ spec }) => spec);
      return faults.inForce.map((fault) => faultView({ ...fault, owner: 'the playground' }, specs));
    },
    async beginFault({ kind, targets, ...flags }) {
      try {
        await faults.begin(parseFaultFlags(kind, targets, flags));
      } catch (error) {
        throw new Refused(400, messageOf(error));
      }
    },
    async endFault(id) {
      if (!faults.active.has(id)) throw new Refused(404, `Fault "${id}" has ended.`);
      await faults.end(id);
    },
    async revive(name) {
      const hold = requireDaemon(name).faults?.hold();
      if (hold?.state === requireDaemon(name).state) throw new Refused(400, heldMessage(hold));
      const isPaused = requireDaemon(name).state === 'paused';
      await (isPaused ? faults.target.resume(name) : faults.target.start(name));
    },
    events: (...given) => followLogs(cluster, ...given),
    reach: (service) => reach(cluster, service, cluster.client),
    podTraffic: () => ratesOf(podRequests),
    podLog: (pod, container, lines) => podLog(cluster, pod, container, lines),
    async daemonLog(name) {
      const { log } = requireDaemon(name);
      return log.lines(log.count - LOG_LINES).join('\n');
    },
    async why(resource, object) {
      const logs = [...processes.values()].map(({ name, log }) => ({ member: name, ...log.kept() }));
      return historyText(objectHistory(logs, resource, object), false).join('\n');
    },
    experiments: () => experiments.experiments(),
    clients: () => experiments.clients?.() ?? [],
    runExperiment: (...given) => experiments.runExperiment(...given),
  };
}

async function* followLogs(
  cluster: SimulatedCluster,
  ...[signal, onRead, onGap]: Parameters<ConsoleCluster['events']>
) {
  const { clock } = cluster.world;
  const read = new Map<string, number>();
  do {
    const logs: { member: string; lines: readonly string[] }[] = [];
    for (const { name, log } of cluster.processes.values()) {
      if (log.count === read.get(name)) continue;
      const { lines, isCut } = log.kept(read.get(name));
      if (isCut) onGap(name, 'its log has dropped older lines');
      logs.push({ member: name, lines });
      read.set(name, log.count);
    }
    if (logs.length > 0) yield* eventsOfLogs(logs).toSorted((a, b) => a.atMs - b.atMs);
    onRead(clock.now());
  } while (await pause(clock, LOGS_EVERY_MS, signal));
}

function notesOnPods({ nodes }: SimulatedCluster): Record<string, string> {
  const notes = nodes.machines.flatMap(({ runtime }) => runtime.notes);
  return Object.fromEntries(notes.map(({ pod, text }) => [keyOf('pods', pod.namespace, pod.name), text]));
}

function countRequests({ nodes, world }: SimulatedCluster, last: ReadonlyMap<string, Count>): Map<string, Count> {
  const sandboxes = nodes.machines.flatMap(({ runtime }) => runtime.sandboxes);
  return new Map(
    sandboxes.map(({ spec: { pod }, requests }) => {
      const key = keyOf('pods', pod.namespace, pod.name);
      const count = last.get(key);
      const nowMs = world.clock.now();
      return [key, count && nowMs - count.atMs < POD_RATES_EVERY_MS ? count : nextCount(count, requests, nowMs)];
    }),
  );
}

async function podLog({ nodes }: SimulatedCluster, pod: Item, container: string, tailLines: number): Promise<string> {
  for (const { runtime } of nodes.machines) {
    const found = (await runtime.list()).findLast(
      ({ name, namespace }) => name === pod.name && namespace === pod.namespace,
    );
    const latest = found?.containers.find(({ name }) => name === container);
    if (latest === undefined) continue;
    let text = '';
    const options = { tailLines, follow: false, timestamps: false, sinceMs: undefined };
    for await (const line of await runtime.logs(latest.id, options)) text += line;
    return text;
  }
  throw new Error('the container has not started, has been removed, or is on a hollow node');
}

/** To a visitor, the "Failures: upstream" of `wherry status` would read like an alarm. */
function failuresInWords({ failures, mitigations = [] }: FailureSettings): string {
  if (failures === 'mitigated') return 'with all mitigations';
  return mitigations.length === 0 ? '' : `with ${mitigations.join(', ')}`;
}
