// Each mitigation of the clients, the leaders and the controllers, switched off and on.
import { resources } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { deployment, template } from '../load/objects.ts';
import { inDefault, scenario } from '../scenarios/scenario.ts';

const holder = (stored, kind) => stored.get('Lease', `kube-system/kube-${kind}`)?.spec.holderIdentity?.split('_')[0];
const logOf = (cluster, name) => cluster.process(name).log.lines().join('\n');

function addFlags({ cluster, kill, start }, name, ...flags) {
  const process = cluster.process(name);
  process.spec = { ...process.spec, args: [...process.spec.args, ...flags] };
  kill(name);
  start(name);
}

describe.each([false, true])('mitigated: %s', (isMitigated) => {
  const withOr = (name, settings) => scenario({ mitigations: isMitigated ? [name] : [], hollowNodes: 1, ...settings });

  it('no-request-limit: a ReplicaSet gets 20 pods a second after the first 30', async () => {
    const { client, until, pods } = await withOr('no-request-limit', { hollowNodes: 0, nodes: 0 });
    await client.create(resources.deployments, deployment('default', 'web', 130, template('web', 1), {}));
    const seconds = await until(() => pods('web').length === 130);
    expect(seconds >= 5).toBe(!isMitigated);
    expect(seconds).toBeLessThan(7);
  });

  it('no-request-limit: a Deployment is given up after 15 retries, until it changes', async () => {
    const { cluster, client, advance, until, pods } = await withOr('no-request-limit', { hollowNodes: 0, nodes: 0 });
    const quota = { metadata: { name: 'none', ...inDefault }, spec: { hard: { 'count/replicasets.apps': '0' } } };
    await client.create(resources.resourcequotas, quota);
    await advance(5);
    await client.create(resources.deployments, deployment('default', 'web', 1, template('web', 1), {}));
    await advance(170);
    expect(logOf(cluster, 'controller-manager-1').includes('Dropping deployment out of the queue')).toBe(!isMitigated);
    await client.delete(resources.resourcequotas, 'none', inDefault);
    await advance(400);
    expect(pods('web')).toHaveLength(isMitigated ? 1 : 0);
    await client.patch(resources.deployments, 'web', { metadata: { labels: { touched: 'yes' } } }, inDefault);
    await until(() => pods('web').length === 1);
  });

  it('restart-in-place: a leader that has lost its Lease exits', async () => {
    const { cluster, advance, pause } = await withOr('restart-in-place');
    pause('apiserver-1');
    // After 12 s the scheduler tries for 5 s more to release its Lease.
    await advance(18);
    const states = ['scheduler-1', 'controller-manager-1'].map((name) => cluster.process(name).state);
    expect(states).toEqual(isMitigated ? ['running', 'running'] : ['gone', 'gone']);
  });

  it('release-lease: only the scheduler releases its Lease when it stops', async () => {
    const { cluster, stored } = await withOr('release-lease');
    await cluster.run(Promise.all(['scheduler-1', 'controller-manager-1'].map((name) => cluster.process(name).stop())));
    expect(holder(stored, 'scheduler')).toBeUndefined();
    expect(holder(stored, 'controller-manager')).toBe(isMitigated ? undefined : 'controller-manager-1');
  });

  it('step-down-at-once: a leader that was paused leads on for its renew deadline', async () => {
    const { cluster, stored, until, pause, resume } = await withOr('step-down-at-once', { schedulers: 2 });
    const first = holder(stored, 'scheduler');
    pause(first);
    await until(() => holder(stored, 'scheduler') !== first);
    resume(first);
    const seconds = await until(() => logOf(cluster, first).includes('leaderelection lost'));
    expect(Math.round(seconds)).toBe(isMitigated ? 0 : 10);
  });
});

it('--kube-api-qps limits each controller with every mitigation on, and the wait is logged', async () => {
  const running = await scenario({ hollowNodes: 0, nodes: 0, failures: 'mitigated' });
  const { cluster, client, until, advance, pods } = running;
  addFlags(running, 'controller-manager-1', '--leader-elect=false', '--kube-api-qps=2.5', '--kube-api-burst=60');
  await advance(10);
  await client.create(resources.deployments, deployment('default', 'web', 100, template('web', 1), {}));
  expect(await until(() => pods('web').length === 100, 40)).toBeGreaterThan(16);
  expect(logOf(cluster, 'controller-manager-1')).toContain('client-side throttling');
});

it('a policy that exempts the ServiceAccounts of kube-system stops no controller', async () => {
  const { client, stored, until, advance, deploy } = await scenario({ hollowNodes: 1 });
  const metadata = { name: 'only-controllers' };
  const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], operations: ['CREATE'] }];
  const expression = "request.userInfo.username == 'system:serviceaccount:kube-system:replicaset-controller'";
  const spec = { matchConstraints: { resourceRules }, validations: [{ expression }] };
  await client.create(resources.validatingadmissionpolicies, { metadata, spec });
  const binding = { policyName: metadata.name, validationActions: ['Deny'] };
  await client.create(resources.validatingadmissionpolicybindings, { metadata, spec: binding });
  await advance(2);
  expect(stored.get('ServiceAccount', 'kube-system/generic-garbage-collector')).toBeDefined();
  const pod = { metadata: { name: 'own', namespace: 'default' }, spec: template('own', 1).spec };
  await expect(client.create(resources.pods, pod)).rejects.toThrow('only-controllers');
  await deploy('web', 1);

  await client.delete(resources.serviceaccounts, 'replicaset-controller', { namespace: 'kube-system' });
  // The API server has cached the token's review for 10 s. The 401 after that makes the manager create the account.
  await advance(10);
  await deploy('second', 1);
  await until(() => stored.get('ServiceAccount', 'kube-system/replicaset-controller'));
});
