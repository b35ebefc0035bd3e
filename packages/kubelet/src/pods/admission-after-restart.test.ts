// Upstream's issue 105523: a pod that has ended takes no room when a kubelet admits its pods again.
import { expect, test } from 'vitest';
import { isReady, putPod, statusOf } from '../testing/test-kubelet.ts';
import { startVirtualNode } from '../testing/virtual-node.ts';

const asks = (cpu) => ({ container: { resources: { requests: { cpu } } } });

test.each([
  { phase: 'Succeeded', cpu: '1500m' },
  { phase: 'Failed', cpu: '3' },
])('a running pod outlives a restart of the kubelet beside a $phase one', async ({ phase, cpu }) => {
  const { api, clock, runtime, secondsUntil, stop } = await startVirtualNode();
  const annotations = { 'hollow.wherry.io/run-time': '1s' };
  putPod(api, { name: 'ended', spec: { restartPolicy: 'Never' }, annotations, ...asks(cpu) });
  await secondsUntil(() => statusOf(api, 'ended').phase === phase);
  putPod(api, { name: 'server', ...asks('1500m') });
  await secondsUntil(() => isReady(api, 'server'));

  await stop();
  await startVirtualNode({ api, clock, runtime });

  expect(statusOf(api, 'server').phase).toBe('Running');
  expect(statusOf(api, 'ended').phase).toBe(phase);
});
