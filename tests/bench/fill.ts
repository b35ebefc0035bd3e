import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { type Pod, resources } from '@wherry/api';
import { createNode } from './api/nodes.ts';
import { createPods } from './api/pods.ts';
import { DAEMONS, type Daemon, RAISED_LIMITS } from './plane/commands.ts';
import { Comparison, comparisonFlags } from './plane/comparison.ts';
import { each } from './plane/each.ts';
import { countEvents, eventsWritten } from './plane/events.ts';
import type { MeasuredDaemons } from './plane/measured-daemons.ts';

const NODES = 1_000;
const POD_COUNT = 3_000;
/** The controller-manager is idle when it uses less CPU than this in a second. */
const IDLE_CPU_MS = 40;
const IDLE_SECONDS_MAX = 90;

/** `npm run bench -- fill`: pods are created and scheduled with all four daemons running, beside the official ones. */
export async function run(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...args], options: comparisonFlags });
  await using comparison = await Comparison.of(['wherry'], 'official', values);
  const cpu = { unit: 'ms', goal: '' };
  const figures = {
    rate: { what: `${POD_COUNT} Pods created and scheduled onto ${NODES} nodes`, unit: '/s', goal: '≥ 5 ×' },
    fullRate: { what: '  until their Events are written too', unit: '/s', goal: '' },
    events: { what: '  Events', unit: '', goal: `≥ ${POD_COUNT}` },
    'controller-manager': { ...cpu, what: '  CPU until then: controller-manager', goal: '≤ 0.5 ×' },
    scheduler: { ...cpu, what: '  scheduler' },
    apiserver: { ...cpu, what: '  API server' },
    store: { ...cpu, what: '  store' },
    generator: { ...cpu, what: '  load generator' },
    allMs: { ...cpu, what: 'CPU of the controller-manager with its start and the new nodes', goal: '≤ 0.5 ×' },
  };
  await comparison.measure(figures, async (plane) => {
    await plane.serveAnew();
    plane.start('scheduler', ...RAISED_LIMITS);
    // The nodes have no kubelets, and the default range has pod CIDRs for 256 of them.
    plane.start(
      'controller-manager',
      ...RAISED_LIMITS,
      '--node-monitor-grace-period=1h',
      '--cluster-cidr=10.192.0.0/10',
    );
    await each(NODES, (index) => createNode(plane.client, `node-${index}`, index));
    await untilIdle(plane);
    const taken = await comparison.observed(plane, () => fill(plane));
    await untilIdle(plane);
    const allMs = plane.cpuMs('controller-manager');
    await plane.empty();
    return { ...taken, allMs };
  });
}

async function fill(plane: MeasuredDaemons) {
  const earlier = await countEvents(plane);
  const before = new Map(DAEMONS.map((daemon) => [daemon, plane.cpuMs(daemon)]));
  const ownBefore = process.cpuUsage();
  const startMs = performance.now();
  await createAndSchedule(plane);
  const rate = (POD_COUNT * 1000) / (performance.now() - startMs);
  const { count, atMs } = await eventsWritten(plane, earlier + POD_COUNT);
  const { user, system } = process.cpuUsage(ownBefore);
  const used = Object.fromEntries([...before].map(([daemon, ms]) => [daemon, plane.cpuMs(daemon) - ms]));
  return {
    ...(used as Record<Daemon, number>),
    rate,
    fullRate: (POD_COUNT * 1000) / (atMs - startMs),
    events: count - earlier,
    generator: (user + system) / 1000,
  };
}

/** Waits until every node has its pod CIDR and the controller-manager is idle. */
async function untilIdle(plane: MeasuredDaemons): Promise<void> {
  for (let seconds = 0; seconds < IDLE_SECONDS_MAX; seconds++) {
    const beforeMs = plane.cpuMs('controller-manager');
    await sleep(1_000);
    if (plane.cpuMs('controller-manager') - beforeMs >= IDLE_CPU_MS) {
      continue;
    }
    if ((await plane.client.list(resources.nodes)).items.every(({ spec }) => spec?.podCIDR)) {
      return;
    }
  }
  throw new Error(`The controller-manager of ${plane.make} is not done after ${IDLE_SECONDS_MAX} s`);
}

async function createAndSchedule(plane: MeasuredDaemons): Promise<void> {
  const client = await plane.connect();
  const bound = async (): Promise<void> => {
    const options = { resourceVersion: '0', fieldSelector: 'spec.nodeName!=', signal: AbortSignal.timeout(300_000) };
    const names = new Set<string>();
    // kube-apiserver ends a watch that falls behind.
    for (;;) {
      for await (const { object } of plane.client.watch<Pod>(resources.pods, options)) {
        options.resourceVersion = object.metadata.resourceVersion;
        if (object.spec?.nodeName && names.add(object.metadata.name).size === POD_COUNT) {
          return;
        }
      }
    }
  };
  await Promise.all([bound(), createPods(client, POD_COUNT)]).finally(() => client.close());
}
