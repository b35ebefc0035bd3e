import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { Comparison, comparisonFlags } from './plane/comparison.ts';
import type { ControlPlane } from './plane/control-plane.ts';
import { each } from './plane/each.ts';
import { eventsWritten } from './plane/events.ts';
import { createNode } from './scheduler/nodes.ts';
import { podOf, type Shape, shapes } from './scheduler/shapes.ts';

const SHAPE_MS_MAX = 300_000;
const namespace = 'default';

/**
 * Pods bound per second, durably through the API server, for the workloads of upstream's scheduler_perf.
 * Compares Wherry's three daemons with the official ones.
 * `npm run bench -- scheduler [--nodes 5000] [basic spread …] [--profile scheduler]`
 */
export async function run(args: readonly string[]): Promise<void> {
  const options = { ...comparisonFlags, nodes: { type: 'string', default: '1000' } } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const nodes = Number(values.nodes);
  await using comparison = await Comparison.of(['wherry'], 'official', values);
  for (const shape of shapes) {
    if (positionals.length > 0 && !positionals.includes(shape.name)) continue;
    const count = shape.count(nodes);
    const cpu = { unit: 'µs', goal: '' };
    const figures = {
      rate: { what: `${shape.name}: ${count} pods, ${nodes} nodes`, unit: '/s', goal: '≥ 10 ×' },
      events: { what: '  Events', unit: '', goal: `≥ ${count}` },
      scheduler: { ...cpu, what: '  CPU for each pod until they are written: scheduler' },
      apiserver: { ...cpu, what: '  API server' },
    };
    await comparison.measure(figures, async (plane) => {
      await arrange(plane, shape, nodes);
      const stop = new AbortController();
      const [taken] = await Promise.all([
        schedule(comparison, plane, count).finally(() => stop.abort()),
        shape.beside && churn(plane.client, stop.signal),
      ]);
      await plane.empty();
      return taken;
    });
  }
}

async function arrange(plane: ControlPlane, shape: Shape, nodes: number): Promise<void> {
  const { client } = plane;
  const create = (pod: Pod) => client.create(resources.pods, pod, { namespace });
  await plane.serveAnew();
  await client.create(resources.priorityclasses, { metadata: { name: 'bench-high' }, value: 1_000 });
  await each(nodes, (index) => createNode(client, `node-${index}`, index));
  const { before } = shape;
  if (before !== undefined) {
    await each(nodes * before.perNode, (index) => create(before.pod(`old-${index}`, `node-${index % nodes}`)));
  }
  if (shape.beside === 'unschedulable') await each(200, (index) => create(podOf(`huge-${index}`, {}, {}, '64')));
  await each(shape.count(nodes), (index) => create(shape.pod(`pod-${index}`)));
}

/** Starts a scheduler for the pending pods. Timing begins at its first pod update, to exclude its startup. */
async function schedule(comparison: Comparison, plane: ControlPlane, count: number) {
  const { client } = plane;
  const { resourceVersion = '' } = (await client.list(resources.pods, { namespace, limit: 1 })).metadata;
  const signal = AbortSignal.timeout(SHAPE_MS_MAX);
  const events = client.watch<Pod>(resources.pods, { resourceVersion, signal })[Symbol.asyncIterator]();
  plane.start('scheduler');
  let event = await events.next();
  const before = { ms: performance.now(), scheduler: plane.cpuMs('scheduler'), apiserver: plane.cpuMs('apiserver') };
  await comparison.observed(plane, async () => {
    const bound = new Set<string>();
    for (; !event.done; event = await events.next()) {
      const { metadata, spec } = event.value.object;
      if (spec?.nodeName && metadata?.name?.startsWith('pod-') && bound.add(metadata.name).size === count) return;
    }
    throw new Error(`The watch ended after ${bound.size} of ${count} pods`);
  });
  const rate = (count * 1000) / (performance.now() - before.ms);
  await events.return?.(undefined);
  // Some shapes have more Events than pods, so this waits until no more come.
  const written = await eventsWritten(plane, Number.POSITIVE_INFINITY);
  const cost = (daemon: 'scheduler' | 'apiserver') => ((plane.cpuMs(daemon) - before[daemon]) * 1000) / count;
  return { rate, events: written.count, scheduler: cost('scheduler'), apiserver: cost('apiserver') };
}

/** Creates and deletes nodes continuously. */
async function churn(client: ApiClient, signal: AbortSignal): Promise<void> {
  for (let round = 0; !signal.aborted; round++) {
    await createNode(client, `guest-${round}`, round);
    await sleep(500);
    await client.delete(resources.nodes, `guest-${round}`);
  }
}
