// What a cluster of a control plane and a worker must do, with Wherry's programs or the official ones. It has examples/echo.yaml.
import { expect } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { FIRST, SLOW, type TestMachines } from './test-machines.ts';

const apply = (cluster: TestMachines, object: object) =>
  cluster.wherry('apply -f -', { input: JSON.stringify(object) });

const sleeper = (name: string, spec: object, container: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { client: name } },
  spec: {
    terminationGracePeriodSeconds: 0,
    containers: [{ name, image: 'wherry/echo:1', command: ['sleep', '3600'], ...container }],
    ...spec,
  },
});

export async function expectPoliciesEnforced(cluster: TestMachines): Promise<void> {
  const clients = { far: FIRST, near: 'node-1', allowed: FIRST };
  for (const [name, nodeName] of Object.entries(clients)) {
    await apply(cluster, sleeper(name, { nodeName }));
  }
  await cluster.wherry('wait pods -l client --for condition=Ready --timeout 3m');
  const pod = await cluster.wherry('get pods -l app=echo -o jsonpath={.items[0].status.podIP}');
  const script = `for client in ${Object.keys(clients).join(' ')}; do for target in echo ${pod}:8080; do
    if kubectl exec $client -- wget -q -T 3 -O /dev/null $target; then echo $client; fi; done; done`;
  const expectReachedBy = (...names: readonly string[]) =>
    eventually(
      `only ${names.join(', ')} reach echo, directly and through its Service`,
      async () => expect(await cluster.on(FIRST, script)).toBe(names.map((name) => `${name}\n${name}\n`).join('')),
      SLOW,
    );

  await expectReachedBy('far', 'near', 'allowed');
  await apply(cluster, {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'echo' },
    spec: {
      podSelector: { matchLabels: { app: 'echo' } },
      ingress: [{ from: [{ podSelector: { matchLabels: { client: 'allowed' } } }] }],
    },
  });
  await expectReachedBy('allowed');

  await cluster.wherry('delete daemonset network-policy -n kube-system');
  await expectReachedBy('far', 'near', 'allowed');
  expect(await cluster.wherry('doctor')).toContain('NetworkPolicies have no effect');
  await cluster.wherry('delete networkpolicy echo');
  await cluster.wherry('delete pods -l client');
  await cluster.on(FIRST, 'kubectl apply -f /etc/kubernetes/network-policy.yaml');
}

export async function expectAddonsWork(cluster: TestMachines, port: number): Promise<void> {
  expect(await cluster.wherry('up')).toContain('--addons');
  expect(await cluster.wherry('get storageclasses,ingressclasses -o name')).toBe('');
  expect(await cluster.wherry(`up --addons --publish ${port}:80`)).not.toContain('--addons');

  await cluster.on(FIRST, 'kubectl create ingress echo --class nginx --rule "/*=echo:80"');
  await cluster.on(FIRST, 'kubectl autoscale deployment echo --min 3 --max 3');
  await apply(cluster, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
  });
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  await apply(cluster, sleeper('writer', { volumes }, { volumeMounts: [{ name: 'data', mountPath: '/data' }] }));

  const throughIngress = async () => {
    const response = await fetch(`http://127.0.0.1:${port}/`, { signal: AbortSignal.timeout(3000) });
    expect(await response.text()).toContain('echo-');
  };
  await eventually('echo answers through the Ingress', throughIngress, SLOW);

  await cluster.wherry('wait pod/writer --for condition=Ready --timeout 3m');
  await cluster.on(FIRST, 'kubectl exec writer -- sh -c "echo kept >/data/file"');
  expect(await cluster.on('node-1', 'cat /var/local-path-provisioner/*_default_data/file')).toBe('kept\n');
  await cluster.wherry('delete pod/writer pvc/data');
  const isRemoved = async () => expect(await cluster.on('node-1', 'ls /var/local-path-provisioner')).toBe('');
  await eventually("the volume's directory is removed", isRemoved, SLOW);

  const top = async () =>
    expect(await cluster.on(FIRST, 'kubectl top nodes; kubectl top pods')).toMatch(/^node-1 +\d+m.*^echo-\S+ +\d+m/ms);
  await eventually('kubectl top has figures', top, SLOW);
  await cluster.wherry('wait hpa/echo --for condition=ScalingActive --timeout 3m');
  await cluster.wherry('delete hpa/echo ingress/echo');
  expect(await cluster.wherry('doctor')).toContain('ingress, local-path, metrics-server are ready');
}
