import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'devices';
const example = (name: string) => readFileSync(join(repository, 'examples', name), 'utf8');
const kubectl = (...args: readonly string[]) => cluster.kubectlOk(['-n', namespace, ...args]);

beforeAll(() => cluster.kubectlOk(['create', 'namespace', namespace]));
afterAll(async () => {
  // Pods cannot end once their driver has gone.
  await kubectl('delete', 'deployment/trainer', '--cascade=foreground', '--ignore-not-found');
  await cluster.kubectlOk(['delete', 'namespace', namespace]);
  const shared = [
    'deviceclass/example-device-class',
    'clusterrole/example-dra-driver',
    'clusterrolebinding/example-dra-driver',
  ];
  await cluster.kubectlOk(['delete', '--ignore-not-found', ...shared]);
});

it('the example driver gives a container its device, and unprepares it when the pod is deleted', async () => {
  // One node is enough, and the driver goes with the namespace.
  const node = await kubectl('get', 'nodes', '-o', 'jsonpath={.items[0].metadata.name}');
  const pinned = `      nodeSelector: { kubernetes.io/hostname: ${node.trim()} }\n      containers:`;
  await cluster.apply(
    example('dra-driver.yaml').replaceAll('kube-system', namespace).replace('      containers:', pinned),
  );
  const pods = example('dra-pods.yaml')
    .replace('replicas: 2', 'replicas: 1')
    .replace('      containers:', '      terminationGracePeriodSeconds: 1\n      containers:');
  await cluster.apply(pods, ['-n', namespace]);
  await kubectl('rollout', 'status', 'deployment/trainer', '--timeout=150s');
  const script = 'console.log(process.env.GPU_DEVICE_0, fs.statSync("/dev/gpu-0").isCharacterDevice())';
  expect(await kubectl('exec', 'deployment/trainer', '--', 'node', '-e', script)).toBe('gpu-0 true\n');
  await kubectl('delete', 'deployment/trainer', '--cascade=foreground');
  await eventually('the claim is gone', async () =>
    expect(await kubectl('get', 'resourceclaims', '-o', 'name')).toBe(''),
  );
  expect(await kubectl('logs', 'daemonset/dra-driver')).toMatch(/^unprepared devices\/trainer-/m);
});
