import { type ConsoleHost, type Count, type Item, keyOf, nextCount, ratesOf } from '@wherry/console';
import { type FailureSettings, hasMitigation } from '@wherry/presets';
import { type SimulatedCluster, whyNotSimulatedFault } from '@wherry/simulation';
import { countServiceRequests } from './service-requests.ts';
import type { SimulatedDaemons } from './simulated-daemons.ts';

const POD_RATES_EVERY_MS = 3_000;

/** The playground as the console's host. What a page asks for is read from memory, also while time is paused. */
export function simulatedConsole(
  cluster: SimulatedCluster,
  daemons: SimulatedDaemons,
  experiments: Pick<ConsoleHost, 'experiments' | 'runExperiment' | 'clients'>,
): ConsoleHost {
  const serviceRequests = countServiceRequests(cluster);
  let podRequests: ReadonlyMap<string, Count> = new Map();
  return {
    name: 'simulated Kubernetes',
    owner: 'the playground',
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
    podTraffic: () => ratesOf(podRequests),
    podLog: (pod, container, lines) => podLog(cluster, pod, container, lines),
    experiments: () => experiments.experiments(),
    clients: () => experiments.clients?.() ?? [],
    runExperiment: (...given) => experiments.runExperiment(...given),
  };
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
    if (latest === undefined) {
      continue;
    }
    let text = '';
    const options = { tailLines, follow: false, timestamps: false, sinceMs: undefined };
    for await (const line of await runtime.logs(latest.id, options)) {
      text += line;
    }
    return text;
  }
  throw new Error('the container has not started, has been removed, or is on a hollow node');
}

/** To a visitor, the "Failures: upstream" of `wherry status` would read like an alarm. */
function failuresInWords({ failures, mitigations = [] }: FailureSettings): string {
  if (failures === 'mitigated') {
    return 'with all mitigations';
  }
  return mitigations.length === 0 ? '' : `with ${mitigations.join(', ')}`;
}
