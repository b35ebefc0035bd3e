import { expect, test } from 'vitest';
import { pod, simulatedCluster } from '../cluster.ts';

/** A pod with these goes on answering for 20 s after it is deleted. */
const containers = [{ name: 'main', image: 'wherry/echo:1', lifecycle: { preStop: { sleep: { seconds: 20 } } } }];

/** Starts pods behind the Service `web`. */
async function start(...names) {
  const { run, apply } = await simulatedCluster({ nodes: 1 });
  for (const name of names) {
    await apply(pod(name, { containers }, { labels: { app: 'web' } }));
  }
  await run('kubectl create service clusterip web --tcp 80:8080');
  await run('kubectl wait pod --all --for condition=Ready && sleep 2');
  /** The pods that answer 20 requests. */
  async function answering() {
    const answers = await run(Array(20).fill('curl web').join(' && '));
    return names.filter((name) => answers.includes(name));
  }
  return { run, answering };
}

test('a pod that is being deleted gets no new connections', async () => {
  const { run, answering } = await start('web-a', 'web-b');
  expect(await answering()).toEqual(['web-a', 'web-b']);
  await run('kubectl delete pod web-a --wait=false && sleep 3');
  const slices = await run('kubectl get endpointslices -l kubernetes.io/service-name=web -o yaml');
  expect(await answering(), slices).toEqual(['web-b']);
});

test('unless it is the last one', async () => {
  const { run, answering } = await start('web-a');
  await run('kubectl delete pod web-a --wait=false && sleep 3');
  expect(await answering()).toEqual(['web-a']);
});

test('a pod that is not ready gets none, even if it is the last one or is being deleted', async () => {
  const { run, apply, attempt } = await simulatedCluster({ nodes: 1 });
  const readinessGates = [{ conditionType: 'example.com/never' }];
  await apply(pod('web', { containers, readinessGates }, { labels: { app: 'web' } }));
  await run('kubectl create service clusterip web --tcp 80:8080 && sleep 10');
  expect((await attempt('curl web')).output).toContain('Connection refused');
  await run('kubectl delete pod web --wait=false && sleep 3');
  expect((await attempt('curl web')).output).toContain('Connection refused');
});
