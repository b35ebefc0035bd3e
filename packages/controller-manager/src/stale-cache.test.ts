import { resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from './testing/world.ts';

let world: World;
afterEach(() => world.close());

const labels = { app: 'web' };
const template = (restartPolicy: string) => ({
  metadata: { labels },
  spec: { restartPolicy, containers: [{ name: 'c', image: 'web' }] },
});
const selected = { selector: { matchLabels: labels }, template: template('Always') };

it.each([
  ['ReplicaSet', 'replicasets', { ...selected, replicas: 1 }],
  ['DaemonSet', 'daemonsets', selected],
  ['StatefulSet', 'statefulsets', { ...selected, replicas: 1 }],
  ['Job', 'jobs', { ...selected, template: template('Never') }],
])('a %s whose cache lacks its pod creates it again only with its gate off', async (kind, resource, spec) => {
  const creations = [];
  for (const isOn of [true, false]) {
    await world?.close();
    const gates = new Map([[`StaleControllerConsistency${kind}`, isOn]]);
    world = new World({ controllers: [`${kind.toLowerCase()}-controller`], gates });
    await world.addNode('n');
    const { send } = world;
    let count = 0;
    world.send = async (request) => {
      if (/pods\?.*watch=true/.test(request.path)) {
        await world.clock.sleep(3_600_000, request.signal);
      }
      if (request.method === 'POST' && /\/pods(\?|$)/.test(request.path)) {
        count++;
      }
      return send(request);
    };
    await world.restart();
    await world.client.create(resources[resource], { metadata: { name: 'web', namespace: 'ns' }, spec });
    await world.run(310_000, 1_000);
    creations.push(count > 1);
  }
  expect(creations).toEqual([false, true]);
});
