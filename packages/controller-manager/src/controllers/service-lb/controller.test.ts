import { resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

it('a LoadBalancer gets an address and a route, and releases both before it is deleted', async () => {
  world = new World('service-lb-controller');
  const commands: string[] = [];
  let shown = '';
  world.hostCommand = (_program, _args, input) => {
    if (input === undefined) {
      return shown;
    }
    commands.push(input.trim());
    shown = input.includes('replace') ? '[{"dst":"192.0.2.8","gateway":"10.0.0.1"}]' : '[]';
    return '';
  };
  await world.client.create(resources.nodes, {
    metadata: { name: 'n1' },
    status: {
      addresses: [{ type: 'InternalIP', address: '10.0.0.1' }],
      conditions: [{ type: 'Ready', status: 'True' }],
    },
  });
  await world.client.create(resources.services, {
    metadata: { name: 'web', namespace: 'ns' },
    spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
  });
  const stored = () => world.api.list(resources.services)[0];
  await world.run(1_000);
  expect(stored()?.status?.loadBalancer?.ingress).toEqual([{ ip: '192.0.2.8', ipMode: 'VIP' }]);
  expect(commands).toEqual(['route replace 192.0.2.8 via 10.0.0.1 proto 88']);
  await world.client.delete(resources.services, 'web', { namespace: 'ns' });
  await world.run(1_000);
  expect(stored()).toBeUndefined();
  expect(commands.slice(1)).toEqual(['route del 192.0.2.8 proto 88']);
  const reasons = world.api.list(resources.events).map(({ reason }) => reason);
  expect(reasons).toEqual([
    'EnsuringLoadBalancer',
    'EnsuredLoadBalancer',
    'DeletingLoadBalancer',
    'DeletedLoadBalancer',
  ]);
});

it('Services that request one address concurrently do not both get it', async () => {
  world = new World('service-lb-controller');
  const spec = { type: 'LoadBalancer', loadBalancerIP: '192.0.2.9', ports: [{ port: 80 }] } as const;
  for (const name of ['a', 'b']) {
    await world.client.create(resources.services, { metadata: { name, namespace: 'ns' }, spec });
  }
  await world.run(1_000);
  const addresses = world.api.list(resources.services).map(({ status }) => status?.loadBalancer?.ingress?.[0]?.ip);
  expect(addresses).toEqual(['192.0.2.9', undefined]);
});
