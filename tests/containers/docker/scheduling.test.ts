import type { Event, Node, Pod } from '@wherry/api';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { cluster } from './shared-cluster.ts';

const namespace = 'scheduling';
const seat = 'example.com/seat';

/** A pod that requests the only unit of an extended resource. */
const sitting = (name: string, priorityClassName: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, finalizers: ['example.com/look-at-it'] },
    spec: {
      priorityClassName,
      terminationGracePeriodSeconds: 1,
      containers: [
        {
          name: 'main',
          image: 'wherry/pause:1',
          imagePullPolicy: 'Never',
          resources: { requests: { [seat]: '1' }, limits: { [seat]: '1' } },
        },
      ],
    },
  });

const advertise = (amount: string | null): Promise<string> => {
  const status = { capacity: { [seat]: amount } };
  const patch = JSON.stringify({ status });
  return cluster.kubectlOk(['patch', 'node', 'node-1', '--subresource=status', '--type=merge', '-p', patch]);
};
const release = (name: string): Promise<unknown> =>
  cluster.kubectl(['patch', 'pod', name, '-n', namespace, '--type=merge', '-p', '{"metadata":{"finalizers":null}}']);

beforeAll(async () => {
  await cluster.kubectlOk(['create', 'namespace', namespace]);
  for (const [name, value] of [
    ['guest', 1],
    ['host', 2],
  ]) {
    await cluster.kubectlOk(['create', 'priorityclass', String(name), `--value=${value}`]);
  }
});
afterAll(async () => {
  await Promise.all(['first', 'second'].map(release));
  await cluster.kubectlOk(['delete', 'namespace', namespace]);
  await cluster.kubectlOk(['delete', 'priorityclass', 'guest', 'host']);
  await advertise(null);
});

it('a high-priority pod preempts a lower one, and the reason is reported', async () => {
  await cluster.apply(sitting('first', 'guest'));
  const none = ['--for=jsonpath={.status.conditions[0].reason}=Unschedulable', '--timeout=60s'];
  await cluster.kubectlOk(['wait', 'pod/first', '-n', namespace, ...none]);
  expect(await cluster.wherryOk(['why', 'first', '-n', namespace])).toMatch(
    /node-1 +NodeResourcesFit +Insufficient example.com\/seat \(example.com\/seat: 1 needed, 0 of 0 free\)/,
  );
  // Advertises an extended resource on the node, which its kubelet then makes allocatable.
  await advertise('1');
  await cluster.kubectlOk(['wait', 'pod/first', '-n', namespace, '--for=condition=Ready', '--timeout=90s']);
  expect((await cluster.get<Node>(['node', 'node-1'])).status?.allocatable?.[seat]).toBe('1');

  await cluster.apply(sitting('second', 'host'));
  // Not --for=condition: deletion raises the pod's generation above the condition's observedGeneration, as upstream.
  const disrupted = '--for=jsonpath={.status.conditions[?(@.type=="DisruptionTarget")].status}=True';
  await cluster.kubectlOk(['wait', 'pod/first', '-n', namespace, disrupted, '--timeout=60s']);
  await cluster.kubectlOk(['wait', 'pod/first', '-n', namespace, '--for=jsonpath={.status.phase}=Succeeded']);
  await cluster.kubectlOk(['wait', 'pod/second', '-n', namespace, '--for=condition=Ready', '--timeout=60s']);
  expect((await cluster.get<Pod>(['pod', 'second', '-n', namespace])).spec?.nodeName).toBe('node-1');
  await vi.waitFor(async () => {
    const { items } = await cluster.get<{ items: readonly Event[] }>(['events', '-n', namespace]);
    expect(items.find(({ reason }) => reason === 'Preempted')?.involvedObject.name).toBe('first');
  }, 30_000);
  const why = await cluster.wherryOk(['why', 'pod/second', '-n', namespace, '--all']);
  expect(why).toContain(`Pod ${namespace}/second is on node-1`);
  expect(why).toContain(`it preempts ${namespace}/first on node-1`);
});
