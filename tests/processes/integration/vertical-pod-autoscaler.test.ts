// New pods get the recommended requests and old ones are evicted, with the RBAC that `wherry up` grants.
import { join, resolve } from 'node:path';
import type { Pod, PodList } from '@wherry/api';
import { createClient } from '@wherry/client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ensureVerticalPodAutoscaler } from '../../../packages/cli/src/addons/vertical-pod-autoscaler.ts';
import { ControlPlane } from '../../harness/control-plane.ts';
import { eventually, holds } from '../../harness/eventually.ts';
import { freePorts } from '../../harness/store-processes.ts';

let plane: ControlPlane;

beforeAll(async () => {
  plane = await ControlPlane.start(['--disable-admission-plugins=ServiceAccount']);
  const client = createClient({ server: plane.server, ...plane.credentials() });
  await ensureVerticalPodAutoscaler(
    { root: resolve(import.meta.dirname, '../../..'), signal: AbortSignal.timeout(30_000) },
    client,
  );
  await client.close();
  const [port] = await freePorts(1);
  const file = (name: string) => join(plane.home, 'pki', name);
  await plane.run('vertical-pod-autoscaler', 'vertical-pod-autoscaler', [
    '--bind-address=127.0.0.1',
    `--port=${port}`,
    `--tls-cert-file=${file('vertical-pod-autoscaler.crt')}`,
    `--tls-private-key=${file('vertical-pod-autoscaler.key')}`,
    `--client-ca-file=${file('ca.crt')}`,
    '--updater-interval=500ms',
  ]);
  await eventually('the webhook is registered', () =>
    plane.kubectlOk(['get', 'mutatingwebhookconfiguration', 'vpa-webhook-config']),
  );
});
afterAll(() => plane?.close());

const autoscaler = (name: string, spec: object = {}) =>
  JSON.stringify({
    apiVersion: 'autoscaling.k8s.io/v1',
    kind: 'VerticalPodAutoscaler',
    metadata: { name },
    spec: {
      targetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name },
      // No recommender has this name, so the test's recommendation is not overwritten.
      recommenders: [{ name: 'test' }],
      ...spec,
    },
  });

/** Creates a workload and its pods directly, since no controller runs. */
async function workload(name: string, pods: readonly string[]): Promise<void> {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'none' }] } };
  const spec = { replicas: 2, serviceName: name, selector: { matchLabels: labels }, template };
  await plane.apply(JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name }, spec }));
  const { metadata } = await plane.get<Pod>(['statefulset', name]);
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', name, uid: metadata?.uid, controller: true };
  for (const pod of pods) {
    const resources = { requests: { cpu: '100m' }, limits: { cpu: '200m' } };
    const containers = [{ name: 'main', image: 'none', resources }];
    const own = { name: pod, labels, ownerReferences: [owner] };
    const podSpec = { nodeName: 'n1', terminationGracePeriodSeconds: 0, containers };
    await plane.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: own, spec: podSpec }));
    // A budget that is met does not protect a pod that is not ready.
    await setStatus('pod', pod, { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] });
  }
}

const setStatus = (kind: string, name: string, status: object) =>
  plane.kubectlOk(['patch', kind, name, '--subresource=status', '--type=merge', '-p', JSON.stringify({ status })]);

const recommend = (name: string, cpu: string) => {
  const amounts = { target: { cpu }, lowerBound: { cpu }, upperBound: { cpu } };
  return setStatus('vpa', name, {
    recommendation: { containerRecommendations: [{ containerName: 'main', ...amounts }] },
  });
};

const podsOf = async (name: string) => {
  const { items } = await plane.get<PodList>(['pods', '-l', `app=${name}`]);
  return items.map(({ metadata }) => metadata?.name);
};

test('an autoscaler gets the default mode, and an invalid one is rejected', async () => {
  await plane.apply(autoscaler('plain'));
  expect(await plane.kubectlOk(['get', 'vpa', 'plain', '--no-headers'])).toMatch(/^plain\s+Recreate\s/);
  const { stderr } = await plane.kubectl(['apply', '-f', '-'], {
    input: autoscaler('bad', { updatePolicy: { updateMode: 'Off', minReplicas: 0 } }),
  });
  expect(stderr).toContain('admission webhook "vpa.k8s.io" denied the request: minReplicas has to be positive, got 0');
});

test('a new pod gets the recommended requests, and limits in proportion', async () => {
  await plane.apply(autoscaler('initial', { updatePolicy: { updateMode: 'Initial' } }));
  await recommend('initial', '300m');
  await eventually('a pod is changed', async () => {
    await plane.kubectlOk(['delete', 'pod', 'initial-0', '--ignore-not-found', '--force']);
    await workload('initial', ['initial-0']);
    const { spec, metadata } = await plane.get<Pod>(['pod', 'initial-0']);
    expect(spec?.containers[0]?.resources).toEqual({ requests: { cpu: '300m' }, limits: { cpu: '600m' } });
    expect(metadata?.annotations?.['vpaUpdates']).toBe(
      'Pod resources updated by initial: container 0: cpu request, cpu limit',
    );
  });
});

test('running pods are evicted one after the other, unless a PodDisruptionBudget forbids it', async () => {
  await workload('guarded', ['guarded-0', 'guarded-1']);
  await workload('free', ['free-0', 'free-1']);
  const budget = { minAvailable: 2, selector: { matchLabels: { app: 'guarded' } } };
  await plane.apply(
    JSON.stringify({
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'guarded' },
      spec: budget,
    }),
  );
  // No disruption controller runs. Without a status, each eviction would be told to wait and try again.
  const counts = { currentHealthy: 2, desiredHealthy: 2, expectedPods: 2, disruptionsAllowed: 0 };
  await setStatus('pdb', 'guarded', { observedGeneration: 1, ...counts });
  for (const name of ['guarded', 'free']) {
    await plane.apply(autoscaler(name));
    await recommend(name, '300m');
  }
  await eventually('one is evicted', async () => expect(await podsOf('free')).toHaveLength(1));
  await holds(async () => {
    // The other one has to wait for the first one's successor.
    expect(await podsOf('free')).toHaveLength(1);
    expect(await podsOf('guarded')).toHaveLength(2);
  }, 2_000);
});
