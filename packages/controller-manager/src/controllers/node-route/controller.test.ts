import { type Node, resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

it('routes are removed with their node, and the CIDR can be reused', async () => {
  world = new World('node-route-controller');
  const commands: string[] = [];
  let shown = '[]';
  world.hostCommand = (_program, _args, input) => {
    if (input === undefined) {
      return shown;
    }
    commands.push(input.trim());
    const [, destination, via] = /replace (\S+) via (\S+)/.exec(input) ?? [];
    shown = JSON.stringify(via === undefined ? [] : [{ dst: destination, gateway: via }]);
    return '';
  };
  const node = (name: string, address: string): Node => ({
    metadata: { name },
    spec: { podCIDR: '10.244.1.0/24' },
    status: { addresses: [{ type: 'InternalIP', address }] },
  });
  await world.client.create(resources.nodes, node('old', '172.30.0.11'));
  await world.run(1_000);
  // Resyncs without changes must not forget the gateway of the route.
  await world.run(60_000, 10_000);
  await world.client.delete(resources.nodes, 'old');
  await world.client.create(resources.nodes, node('new', '172.30.0.12'));
  await world.run(1_000);
  expect(commands).toEqual([
    'route replace 10.244.1.0/24 via 172.30.0.11 proto 88',
    'route del 10.244.1.0/24 proto 88',
    'route replace 10.244.1.0/24 via 172.30.0.12 proto 88',
  ]);
});
