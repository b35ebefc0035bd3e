import { readFileSync } from 'node:fs';
import { getCondition, isConditionTrue, isPodReady, resources } from '@wherry/api';
import { readDocuments } from '@wherry/client';
import { expect, it } from 'vitest';
import { daemonSet, deployment, job, template } from '../load/objects.ts';
import { inDefault, nodeOf, scenario } from '../scenarios/scenario.ts';

const distinct = (values) => new Set(values).size;
const namesOf = (objects) => objects.map(({ metadata }) => metadata.name);

it('on twenty nodes a Deployment spreads, a DaemonSet has a pod on each, and every Lease is renewed', async () => {
  const { client, stored, until, advance, deploy, ready } = await scenario({ hollowNodes: 20 });
  await deploy('web', 40);
  expect(distinct(ready('web').map(nodeOf))).toBe(20);
  expect(distinct(ready('web').map(({ status }) => status.podIP))).toBe(40);
  await client.create(resources.daemonsets, daemonSet('default', 'each', {}));
  await until(() => distinct(ready('each').map(nodeOf)) === 20);
  // The first renewals are spread over one period.
  await advance(10);
  const before = stored.list('Lease').filter(({ metadata }) => metadata.namespace === 'kube-node-lease');
  await advance(10.1);
  expect(before).toHaveLength(20);
  expect(before.filter((lease) => stored.list('Lease').includes(lease))).toEqual([]);
});

it('a deleted pod is replaced; a deleted Deployment takes its ReplicaSet and pods along, unless it orphans them', async () => {
  const { client, stored, until, advance, deploy, pods, ready } = await scenario({ hollowNodes: 1 });
  await deploy('web', 2);
  const [victim] = namesOf(pods('web'));
  await client.delete(resources.pods, victim, inDefault);
  await until(() => ready('web').length === 2 && !namesOf(pods('web')).includes(victim));

  await client.delete(resources.deployments, 'web', inDefault);
  await until(() => stored.list('ReplicaSet').length + pods('web').length === 0);

  await deploy('web', 2);
  await client.delete(resources.deployments, 'web', { ...inDefault, propagationPolicy: 'Orphan' });
  await advance(10);
  expect([stored.list('Deployment').length, stored.list('ReplicaSet').length, ready('web').length]).toEqual([0, 1, 2]);
});

it('a pod of high priority preempts a lower one for an extended resource', async () => {
  const { client, stored, until } = await scenario({ nodes: 1 });
  const seat = { 'example.com/seat': '1' };
  const pod = (name) => stored.get('Pod', `default/${name}`);
  const condition = (name, type) => getCondition(pod(name).status.conditions, type);
  const sit = async (name, value) => {
    await client.create(resources.priorityclasses, { metadata: { name }, value });
    const containers = [{ name: 'main', image: 'wherry/echo:1', resources: { limits: seat } }];
    const metadata = { name, ...inDefault, finalizers: ['example.com/look-at-it'] };
    await client.create(resources.pods, { metadata, spec: { priorityClassName: name, containers } });
  };
  await until(() => stored.get('ServiceAccount', 'default/default'));
  await sit('guest', 1);
  await until(() => condition('guest', 'PodScheduled')?.message?.includes('1 Insufficient example.com/seat'));
  // The kubelet makes the capacity allocatable.
  await client.patch(resources.nodes, 'node-1', { status: { capacity: seat } }, { subresource: 'status' });
  await until(() => isPodReady(pod('guest')));

  await sit('host', 2);
  await until(() => isPodReady(pod('host')));
  expect(condition('guest', 'DisruptionTarget').reason).toBe('PreemptionByScheduler');
  expect(pod('guest').status.phase).toBe('Succeeded');
  expect(stored.list('Event').find(({ reason }) => reason === 'Preempted').involvedObject.name).toBe('guest');
});

it('a Job counts each index once, though a container, a pod and the controller are killed', async () => {
  const { client, stored, until, kill, start, ready } = await scenario({ nodes: 2 });
  const spec = { completionMode: 'Indexed', completions: 8, parallelism: 4, backoffLimit: 20 };
  await client.create(resources.jobs, job('default', 'count', template('count', 1, { runTime: '3s' }), spec));
  await until(() => ready('count').length === 4);
  const [killed, deleted] = ready('count');
  const { runtime, containers } = (await stored.pods()).find(({ uid }) => uid === killed.metadata.uid);
  runtime.exit(containers[0].id, 137);
  kill('controller-manager-1');
  await client.delete(resources.pods, deleted.metadata.name, inDefault);
  start('controller-manager-1');
  const status = () => stored.get('Job', 'default/count').status;
  await until(() => isConditionTrue(status().conditions, 'Complete'), 90);
  // The deleted pod exits with 0 before the next leader sees it, and so has succeeded.
  expect(status()).toMatchObject({ succeeded: 8, completedIndexes: '0-7', failed: 1, uncountedTerminatedPods: {} });
});

it('a crashing container is restarted at once, then after 10, 20, 40 s and so on, up to five minutes', async () => {
  // Otherwise each back-off ends at a sync of the pod, which `oracles/times` compares with the official kubelet's.
  const { client, stored, until, pods } = await scenario({ hollowNodes: 1, mitigations: ['prompt-kubelet'] });
  const crashing = template('crash', 1, { runTime: '1s', exitCode: '3' });
  await client.create(resources.deployments, deployment('default', 'crash', 1, crashing, {}));
  const main = () => pods('crash')[0]?.status.containerStatuses?.[0];
  await until(() => main()?.restartCount === 1, 5);
  for (const [seconds, text] of Object.entries({
    10: '10s',
    20: '20s',
    40: '40s',
    80: '1m20s',
    160: '2m40s',
    300: '5m0s',
  })) {
    const { restartCount } = main();
    await until(() => main().state.terminated?.exitCode === 3, 2);
    // As upstream, only the sync after the one that has found the exit reports the back-off.
    const reported = await until(() => main().state.waiting?.reason === 'CrashLoopBackOff', 3);
    expect(main().state.waiting.message).toMatch(
      new RegExp(`^back-off ${text} restarting failed container=c pod=crash-`),
    );
    expect(main().lastState.terminated).toMatchObject({ exitCode: 3, reason: 'Error' });
    const rest = await until(() => main().restartCount > restartCount, Number(seconds) + 1 - reported);
    expect(reported + rest).toBeGreaterThan(seconds - 1);
  }
  expect(pods('crash')[0].status.phase).toBe('Running');
  const event = stored.list('Event').find(({ reason }) => reason === 'BackOff');
  expect(event.message).toContain('Back-off restarting failed container c in pod crash-');
});

it('pods share out the devices of a node, and one that waits gets the next free one', async () => {
  const { client, stored, until, pods, ready } = await scenario({ hollowNodes: 1 });
  await client.patch(resources.nodes, 'hollow-node-1', {
    metadata: { annotations: { 'hollow.wherry.io/devices': '2' } },
  });
  const example = readFileSync(new URL('../../../../examples/dra-pods.yaml', import.meta.url), 'utf8');
  const [kind, claims, trainer] = readDocuments(example.replace('replicas: 2', 'replicas: 3'));
  await client.create(resources.deviceclasses, kind);
  await client.create(resources.resourceclaimtemplates, claims, inDefault);
  await client.create(resources.deployments, trainer, inDefault);
  const waiting = () =>
    pods('trainer').find(({ status }) => status.conditions?.[0].message?.includes('cannot allocate all claims'));
  await until(() => ready('trainer').length === 2 && waiting());
  const allocated = stored.list('ResourceClaim').flatMap(({ status }) => status.allocation?.devices.results ?? []);
  expect(allocated.map(({ device }) => device).sort()).toEqual(['gpu-0', 'gpu-1']);

  const [gone, next] = namesOf([ready('trainer')[0], waiting()]);
  await client.delete(resources.pods, gone, inDefault);
  await until(() => ready('trainer').length === 2 && waiting());
  expect([next, ...namesOf(ready('trainer'))]).not.toContain(gone);
  await client.delete(resources.deployments, 'trainer', { ...inDefault, propagationPolicy: 'Foreground' });
  await until(() => stored.list('ResourceClaim').length === 0);
});
