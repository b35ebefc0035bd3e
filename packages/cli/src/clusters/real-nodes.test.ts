import { Failure } from '@wherry/kubectl/failure';
import { expect, test } from 'vitest';
import { placeOfRealNodes } from './real-nodes.ts';

const fallenBack = { hollowReason: 'no engine' };
const refuses = () => Promise.reject(new Failure('no engine answers'));

async function decide(recorded, flags, engine) {
  const notes = [];
  const findEngine = typeof engine === 'string' ? async () => ({ kind: engine }) : engine;
  return [await placeOfRealNodes(recorded, flags, findEngine, { note: (text) => notes.push(text) }), ...notes];
}

test.each([
  [fallenBack, {}, 'ready', 'host'],
  [fallenBack, {}, 'container', 'container'],
  [fallenBack, {}, 'unavailable', undefined],
  [fallenBack, { runtime: 'hollow' }, 'ready', undefined],
  [{ runtime: 'hollow' }, {}, 'ready', undefined],
  [undefined, {}, 'ready', undefined],
])('%j with %j and an engine that is %s gets real nodes: %s', async (recorded, flags, engine, place) => {
  expect(await decide(recorded, flags, engine)).toEqual([place]);
});

test.each([
  [{ etcd: { servers: [] } }, 'external etcd'],
  [{ official: {} }, 'official programs'],
  [{ bindAddress: '192.0.2.1' }, 'listens on 192.0.2.1'],
  [{ extraFlags: { kubelet: { config: '/etc/kubelet.yaml' } } }, 'config names a file'],
])('a cluster with %j does not move into a container', async (settings, reason) => {
  expect(await decide({ ...fallenBack, ...settings }, {}, 'container')).toEqual([
    undefined,
    expect.stringContaining(reason),
  ]);
});

test('an engine that cannot be used stops only an up that asks for a runtime', async () => {
  expect(await decide(fallenBack, {}, refuses)).toEqual([undefined, 'the nodes stay hollow: no engine answers']);
  await expect(decide(fallenBack, { runtime: 'docker' }, refuses)).rejects.toThrow('no engine answers');
});
