import { expect, test } from 'vitest';
import { pod, simulatedCluster } from '../cluster.ts';

test('a pod that has finished leaves its room on the node to the next', async () => {
  const { run, apply } = await simulatedCluster({ nodes: 1 });
  // The node has four CPUs, so these run one after the other. Each succeeds after a second.
  const containers = [{ name: 'main', image: 'task:1', resources: { requests: { cpu: '3' } } }];
  for (const name of ['first', 'second']) {
    await apply(pod(name, { containers, restartPolicy: 'Never' }));
  }
  await run('sleep 30');
  const phase = (name) => run(`kubectl get pod ${name} -o jsonpath={.status.phase}`);
  expect(await phase('first')).toBe('Succeeded');
  expect(await phase('second'), await run('kubectl events --for pod/second')).toBe('Succeeded');
});

test('a watch tells the same story as two lists', async () => {
  const { run } = await simulatedCluster({ nodes: 0 });
  const path = '/api/v1/namespaces/default/configmaps?labelSelector=tier';
  const list = async () => JSON.parse(await run(`kubectl get --raw '${path}'`));
  await run('kubectl create configmap a && kubectl create configmap b && kubectl label configmap a tier=web');
  const before = await list();
  await run('kubectl label configmap a tier- && kubectl label configmap b tier=web');
  const events = await run(
    `kubectl get --raw '${path}&watch=1&timeoutSeconds=1&resourceVersion=${before.metadata.resourceVersion}'`,
  );

  const cache = new Set(before.items.map(({ metadata }) => metadata.name));
  for (const { type, object } of events.split('\n').map((line) => JSON.parse(line))) {
    cache[type === 'DELETED' ? 'delete' : 'add'](object.metadata.name);
  }
  expect([...cache]).toEqual((await list()).items.map(({ metadata }) => metadata.name));
});

test('a watch says nothing of an object that it never selected', async () => {
  const { run } = await simulatedCluster({ nodes: 0 });
  const version = await run('kubectl create configmap a -o jsonpath={.metadata.resourceVersion}');
  await run('kubectl label configmap a other=yes && kubectl delete configmap a');
  const path = '/api/v1/namespaces/default/configmaps?labelSelector=tier&watch=1&timeoutSeconds=1';
  expect(await run(`kubectl get --raw '${path}&resourceVersion=${version}'`)).toBe('');
});
