import { expect, it } from 'vitest';
import { AllocationCheckpoints } from './checkpoints.ts';

/** As the official kubelet 1.34.3 has written it. */
const OFFICIAL = JSON.stringify({
  data: '{"entries":{"07747b1e-8a98-471b-89e9-d4455ab6d06d":{"ContainerResources":{"main":{"limits":{"memory":"64Mi"},"requests":{"cpu":"10m","memory":"64Mi"}}}},"0ee28cf1-4db6-46bf-ab9d-ef47636cc218":{"ContainerResources":{"main":{}}},"35d26908-ddf2-438a-b0d2-26bc0434538e":{"ContainerResources":{"logs":{},"writes":{}}},"36329aae-8a16-4d7c-b3cd-95882811187f":{"ContainerResources":{"main":{"limits":{"wherry.test/gpu":"1"},"requests":{"wherry.test/gpu":"1"},"claims":[{"name":"claim"}]}}},"55ac149d-1473-4731-b8c4-54876565d1f9":{"ContainerResources":{"main":{}}},"668062b4-0226-418d-b521-931f0a05d3fa":{"ContainerResources":{"main":{"limits":{"memory":"64Mi"},"requests":{"cpu":"10m","memory":"64Mi"}}}},"8c2e5102-c0d5-443a-a4ba-5bd3d6146e13":{"ContainerResources":{"main":{}}}}}',
  checksum: 3373625660,
});

function fileWith(text?: string) {
  const file = {
    path: '/state',
    text,
    read: async () => file.text,
    write: async (next: string) => {
      file.text = next;
    },
  };
  return file;
}

const podWith = (uid: string, cpu: string) => ({
  metadata: { uid },
  spec: { initContainers: [{ name: 'init' }], containers: [{ name: 'c', resources: { requests: { cpu } } }] },
});
const entriesOf = ({ text }) => JSON.parse(JSON.parse(text).data).entries;

it('records a resize as allocated at once, and as actuated when it is done', async () => {
  const [allocated, actuated] = [fileWith(), fileWith()];
  const checkpoints = new AllocationCheckpoints(allocated, actuated);
  await checkpoints.record(podWith('u', '1'), true);
  await checkpoints.record(podWith('u', '2'), false);
  expect(entriesOf(allocated)).toEqual({ u: { ContainerResources: { init: {}, c: { requests: { cpu: '2' } } } } });
  expect(entriesOf(actuated)).toEqual({ u: { ContainerResources: { init: {}, c: { requests: { cpu: '1' } } } } });

  const next = new AllocationCheckpoints(allocated, actuated);
  await next.start();
  expect(next.allocated('u')).toEqual(new Map(Object.entries({ init: {}, c: { requests: { cpu: '2' } } })));
  next.forget('u');
  await next.record(podWith('v', '1'), true);
  expect([allocated, actuated].map((file) => Object.keys(entriesOf(file)))).toEqual([['v'], ['v']]);
});

it("takes the official kubelet's checksum, and refuses a wrong one with its message", async () => {
  await new AllocationCheckpoints(fileWith(OFFICIAL), fileWith()).start();
  await expect(
    new AllocationCheckpoints(fileWith(OFFICIAL.replace('64Mi', '65Mi')), fileWith()).start(),
  ).rejects.toThrow(
    'could not restore state from checkpoint: checkpoint is corrupted, please drain this node and delete pod resource information checkpoint file "/state"',
  );
});
