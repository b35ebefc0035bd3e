// What a kubelet does to a Node that exists before it starts.
import { seededRandom } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { FakeApi } from '../testing/fake-api.ts';
import { hollowClock, startTestKubelet, until } from '../testing/test-kubelet.ts';

it('a kubelet reports a reboot and each cordon, and leaves attaching to the controller', async () => {
  const api = new FakeApi();
  api.put('nodes', {
    metadata: { name: 'n1' },
    spec: { unschedulable: true },
    status: { nodeInfo: { bootID: 'old' } },
  });
  const runtime = new HollowRuntime({ clock: hollowClock, random: seededRandom(1) });
  await using _ = await startTestKubelet({ runtime, api, config: { statusCheckMs: 20 } });
  const eventsOf = (reason) => api.list('events').filter((event) => event.reason === reason);
  await until('the cordon is reported', () => eventsOf('NodeNotSchedulable').length > 0);
  api.put('nodes', { ...api.get('nodes', '', 'n1'), spec: {} });
  await until('its end is reported', () => eventsOf('NodeSchedulable').length > 0);
  expect(eventsOf('Rebooted')).toMatchObject([
    { type: 'Warning', count: 1, message: expect.stringMatching(/^Node n1 has been rebooted, boot id: /) },
  ]);
  expect(api.get('nodes', '', 'n1').metadata.annotations).toMatchObject({
    'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
  });
});
