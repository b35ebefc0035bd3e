import { expect, test } from 'vitest';
import { pod, simulatedCluster } from '../cluster.ts';

const claim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];

/** A pod with these runs for 20 s after it is deleted. */
const containers = [
  {
    name: 'main',
    image: 'wherry/echo:1',
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
    lifecycle: { preStop: { sleep: { seconds: 20 } } },
  },
];

/** Starts the pod `db` with the claim `data`. */
async function start() {
  const { run, apply } = await simulatedCluster({ nodes: 1 });
  await apply(claim);
  await apply(pod('db', { containers, volumes }));
  await run('kubectl wait pod/db --for condition=Ready');
  const existing = () => run('kubectl get pods,pvc,pv -o jsonpath={.items[*].kind}');
  return { run, apply, existing };
}

test('a deleted claim keeps its volume while its pod shuts down', async () => {
  const { run, existing } = await start();
  await run('kubectl delete pod db --wait=false && sleep 1');
  await run('kubectl delete pvc data --wait=false && sleep 10');
  expect(await existing()).toBe('Pod PersistentVolumeClaim PersistentVolume');
});

test('a deleted claim stays while its pod runs, and goes when the pod has ended', async () => {
  const { run, existing } = await start();
  await run('kubectl delete pvc data --wait=false && sleep 10');
  expect(await existing()).toBe('Pod PersistentVolumeClaim PersistentVolume');
  await run('kubectl delete pod db && sleep 10');
  expect(await existing()).toBe('');
});

test('a pod without a node does not hold a claim', async () => {
  const { run, apply, existing } = await start();
  await apply(pod('waiting', { containers, volumes, nodeSelector: { 'example.com/never': 'true' } }));
  await run('kubectl delete pod db && kubectl delete pvc data --wait=false && sleep 10');
  expect(await existing()).toBe('Pod');
});
