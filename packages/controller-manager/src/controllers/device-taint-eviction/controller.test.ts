import { resources } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

const taint = (effect = 'NoExecute') => ({ key: 'worn', effect, timeAdded: rfc3339(world.clock.now()) });
const toleration = (more = {}) => ({ key: 'worn', operator: 'Exists', effect: 'NoExecute', ...more });
const podNames = () =>
  world.api
    .list(resources.pods)
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name);
const condition = () => world.api.list(resources.devicetaintrules)[0].status.conditions[0];
const addRule = (effect, deviceSelector = {}) =>
  world.client.create(resources.devicetaintrules, {
    metadata: { name: 'r' },
    spec: { deviceSelector, taint: taint(effect) },
  });

/** Each pod has a claim and a device of its name. */
async function start(tolerationsByPod) {
  world = new World('device-taint-eviction-controller');
  world.kubeletsRun = false;
  for (const [name, tolerations] of Object.entries(tolerationsByPod)) {
    const metadata = { name, namespace: 'default' };
    const spec = { nodeName: 'n', containers: [], resourceClaims: [{ name: 'c', resourceClaimName: name }] };
    const pod = await world.client.create(resources.pods, { metadata, spec });
    const claim = await world.client.create(resources.resourceclaims, { metadata, spec: {} });
    const results = [{ request: 'r', driver: 'd', pool: 'p', device: name, tolerations }];
    const status = {
      allocation: { devices: { results } },
      reservedFor: [{ resource: 'pods', name, uid: pod.metadata.uid }],
    };
    await world.client.update(resources.resourceclaims, { ...claim, status }, { subresource: 'status' });
  }
  await world.run(1_000, 100);
}

it("a taint of a slice evicts that device's pod, unless the slice is outdated", async () => {
  await start({ a: [], b: [], c: [] });
  const slice = (name, generation, tainted) => {
    const devices = ['a', 'b', 'c'].map((device) => ({
      name: device,
      taints: [taint(device === tainted ? 'NoExecute' : 'NoSchedule')],
    }));
    return world.client.create(resources.resourceslices, {
      metadata: { name },
      spec: { driver: 'd', pool: { name: 'p', generation }, devices },
    });
  };
  await slice('new', 2, 'a');
  await slice('old', 1, 'b');
  await world.run(1_000, 100);
  expect(podNames()).toEqual(['b', 'c']);
  expect(world.events()).toEqual(['DeviceTaintManagerEviction: Marking for deletion']);
});

it('a rule evicts each pod when its toleration ends, and reports the progress', async () => {
  await start({ a: [toleration({ effect: '' })], b: [toleration({ tolerationSeconds: 60 })], c: [toleration()] });
  await addRule('NoExecute');
  await world.run(58_000, 500);
  expect(podNames()).toEqual(['b', 'c']);
  expect(condition()).toMatchObject({
    status: 'True',
    message: '1 pod needs to be evicted in 1 namespace. 1 pod evicted since starting the controller.',
  });
  await world.run(15_000, 500);
  expect(podNames()).toEqual(['c']);
  expect(condition()).toMatchObject({ reason: 'Completed', message: '2 pods evicted since starting the controller.' });
});

it('a pod stays if the rule goes before its toleration ends', async () => {
  await start({ a: [toleration({ tolerationSeconds: 60 })] });
  await addRule('NoExecute');
  await world.run(30_000, 500);
  await world.client.delete(resources.devicetaintrules, 'r');
  await world.run(60_000, 500);
  expect(podNames()).toEqual(['a']);
  expect(world.events()).toEqual(['DeviceTaintManagerEviction: Cancelling deletion']);
});

it('a rule with the effect None only says what it would evict', async () => {
  await start({ a: [], b: [] });
  await addRule('None', { device: 'a' });
  await world.run(1_000, 100);
  expect(podNames()).toEqual(['a', 'b']);
  expect(condition().message).toContain('1 allocated device selected. 1 pod would be evicted in 1 namespace if');
});
