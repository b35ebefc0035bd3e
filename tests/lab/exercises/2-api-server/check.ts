import { expect, test } from 'vitest';
import { pod, simulatedCluster } from '../cluster.ts';

const cluster = await simulatedCluster({ nodes: 1 });

const refused = (image) => ({
  code: 1,
  output: expect.stringContaining(`image "${image}" needs a tag other than latest`),
});

test.each(['nginx', 'nginx:latest', 'registry.example:5000/nginx'])(
  'a pod with the image %s is forbidden',
  async (image) => {
    const result = await cluster.attempt(`kubectl run web --image ${image} --dry-run=server`);
    expect(result).toEqual(refused(image));
    expect(result.output).toContain('(Forbidden)');
  },
);

test.each([
  'nginx:1.27',
  'nginx:latest-alpine',
  'registry.example:5000/nginx:1.27',
  `nginx@sha256:${'a'.repeat(64)}`,
  `nginx:latest@sha256:${'a'.repeat(64)}`,
])('a pod with the image %s is accepted', async (image) => {
  expect(await cluster.run(`kubectl run web --image ${image} --dry-run=server`)).toContain('created');
});

test('init containers are checked too', async () => {
  const manifest = pod('init', { initContainers: [{ name: 'prepare', image: 'busybox' }] });
  expect(await cluster.attempt('kubectl apply -f manifest.json', manifest)).toEqual(refused('busybox'));
});

test('so is a second container', async () => {
  const containers = ['nginx:1.27', 'busybox'].map((image, index) => ({ name: `c${index}`, image }));
  expect(await cluster.attempt('kubectl apply -f manifest.json', pod('two', { containers }))).toEqual(
    refused('busybox'),
  );
});

test('a pod runs, cannot be changed to such an image, and can be evicted', async () => {
  await cluster.run('kubectl run web --image wherry/echo:1 && kubectl wait pod/web --for condition=Ready');
  expect(await cluster.attempt('kubectl set image pod/web web=nginx')).toEqual(refused('nginx'));
  await cluster.run('kubectl drain node-1 --force --timeout 2m && kubectl uncordon node-1');
});

test('a Deployment with such an image is accepted, and its ReplicaSet reports why it has no pods', async () => {
  await cluster.run('kubectl create deployment app --image nginx && sleep 1');
  expect(await cluster.run('kubectl describe replicaset -l app=app')).toMatch(/FailedCreate.*needs a tag/);
});
