import { parseArgs } from 'node:util';
import { type Resource, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { soon } from './cluster/session.ts';
import { Comparison, comparisonFlags } from './plane/comparison.ts';
import { each } from './plane/each.ts';
import { podOf } from './scheduler/shapes.ts';

const REPLICAS = 500;
const namespace = 'bench';

/**
 * `npm run bench -- controllers`. Compares store, API server and controller-manager with the official ones.
 */
export async function run(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...args], options: comparisonFlags });
  await using comparison = await Comparison.of(['wherry'], 'official', values);
  for (const plane of comparison.planes) {
    await plane.serveAnew();
    plane.start('controller-manager');
    // The official garbage collector takes a while to begin.
    await round(plane.client);
  }
  const row = { unit: 'ms', goal: '≤ 0.5 ×' };
  const figures = {
    madeMs: { ...row, what: `Deployment of ${REPLICAS} → its pods exist`, goal: '≤ 0.33 ×' },
    goneMs: { ...row, what: 'deleted → they are gone', goal: '≤ 0.2 ×' },
    namespaceMs: { ...row, what: 'namespace with 700 objects deleted → gone' },
  };
  await comparison.measure(figures, (plane) => comparison.observed(plane, () => round(plane.client)));
}

async function round(client: ApiClient) {
  await client.create(resources.namespaces, { metadata: { name: namespace } });
  await soon(() => client.get(resources.serviceaccounts, 'default', { namespace }));
  const labels = { app: 'many' };
  const { spec = { containers: [] } } = podOf('', labels, {});
  const deployment = {
    metadata: { name: 'many' },
    spec: { replicas: REPLICAS, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
  const madeMs = await until(client, resources.pods, 'ADDED', REPLICAS, () =>
    client.create(resources.deployments, deployment, { namespace }),
  );
  const goneMs = await until(client, resources.pods, 'DELETED', REPLICAS, () =>
    client.delete(resources.deployments, 'many', { namespace }),
  );
  const named = (index: number) => ({ metadata: { name: `object-${index}` } });
  await each(500, (index) => client.create(resources.pods, { ...named(index), spec }, { namespace }));
  await each(200, (index) => client.create(resources.configmaps, named(index), { namespace }));
  const namespaceMs = await until(client, resources.namespaces, 'DELETED', 1, () =>
    client.delete(resources.namespaces, namespace),
  );
  return { madeMs, goneMs, namespaceMs };
}

/** Milliseconds from `cause` until so many events of a type were seen. */
async function until(
  client: ApiClient,
  resource: Resource,
  type: 'ADDED' | 'DELETED',
  count: number,
  cause: () => Promise<unknown>,
): Promise<number> {
  const { resourceVersion = '' } = (await client.list(resource, { limit: 1 })).metadata;
  const startMs = performance.now();
  await cause();
  let seen = 0;
  for await (const event of client.watch(resource, { resourceVersion, signal: AbortSignal.timeout(120_000) })) {
    if (event.type === type && ++seen === count) return performance.now() - startMs;
  }
  throw new Error(`The watch ended after ${seen} of ${count} events`);
}
