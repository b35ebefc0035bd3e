import { resources } from '@wherry/api';
import { InformerCache, WholeBody } from '@wherry/client';
import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { ModelChecker } from './model-checker.ts';

const object = (resource, name, rest = {}, metadata = {}) => ({
  apiVersion: resource.group === '' ? 'v1' : `${resource.group}/${resource.version}`,
  kind: resource.kind,
  metadata: { name, uid: `uid-${name}`, ...(resource.namespaced && { namespace: 'default' }), ...metadata },
  ...rest,
});
const pod = (name, spec = {}, metadata = {}) =>
  object(
    resources.pods,
    name,
    { spec: { schedulerName: 'default-scheduler', containers: [{ name: 'app' }], ...spec } },
    metadata,
  );
const large = { containers: [{ name: 'app', resources: { requests: { cpu: '3' } } }] };
const node = (spec = {}) =>
  object(resources.nodes, 'node-1', { spec, status: { allocatable: { cpu: '4', pods: '110' } } });
const ownedBy = ({ apiVersion, kind, metadata: { name, uid } }) => ({
  ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
});

/** A store and one daemon, played by hand. */
function cluster(kind, account = '') {
  const clock = new VirtualClock();
  const process = { name: `${kind}-1`, kind, hadClockFault: false };
  const faults = [];
  let observer = {};
  let revision = 1;
  const internals = {
    containerRuns: [],
    faults: () => faults,
    running: () => new Map([[process.name, process]]),
    nodeGraceMs: () => 50_000,
    observe(given) {
      observer = given;
      observer.onState(revision, []);
      return () => undefined;
    },
  };
  const checker = new ModelChecker(internals, clock, true);
  checker.start();
  const write = (written, isRemoved = false) => {
    revision++;
    const value = isRemoved ? undefined : Buffer.from(JSON.stringify(written));
    observer.onWrite({ key: `/registry/${written.kind}/${written.metadata.name}`, value, revision });
    return { ...written, metadata: { ...written.metadata, resourceVersion: String(revision) } };
  };
  const request = (method, path, written, isRemoved) => {
    const respond = observer.onRequest(process, {
      method,
      path: `/api/v1/namespaces/default/${path}`,
      headers: { 'user-agent': account },
    });
    respond({ status: 200, headers: {}, body: new WholeBody(Buffer.from(JSON.stringify(write(written, isRemoved)))) });
  };
  return {
    clock,
    process,
    faults,
    containerRuns: internals.containerRuns,
    write,
    request,
    bind: ({ metadata, spec }) =>
      request('POST', `pods/${metadata.name}/binding`, pod(metadata.name, { ...spec, nodeName: 'node-1' })),
    /** A cache that has the given objects, and claims the present revision. */
    cache(resource, items = []) {
      const cache = new InformerCache({}, (each) => each);
      observer.onCache(process, { resource, selection: {}, cache, signal: new AbortController().signal });
      cache.replace(items, String(revision));
      return cache;
    },
    problems: (id) => checker.findings([])[id].problems,
  };
}

test('a cache that skips an event differs from the history, although a later event repairs it', () => {
  const { cache, write, problems } = cluster('scheduler');
  const pods = cache(resources.pods);
  const deliver = (written) => {
    pods.upsert(written);
    pods.progress(written.metadata.resourceVersion);
  };
  deliver(write(pod('a')));
  expect(problems('caches-match-history')).toEqual([]);
  write(pod('b'));
  deliver(write(pod('c')));
  deliver(write(pod('b')));
  expect(problems('caches-match-history')).toEqual([
    'scheduler-1 has reached revision 4 with Pod default/b absent, where the store has it at 3',
  ]);
});

test('a cache that drops an object must tell its handlers', () => {
  const { cache, write, problems } = cluster('scheduler');
  const written = write(pod('a'));
  const pods = cache(resources.pods, [written]);
  const { metadata } = write(written, true);
  pods.get = () => undefined;
  pods.progress(metadata.resourceVersion);
  expect(problems('caches-match-history')).toEqual([
    'scheduler-1 has reached revision 3 without telling its handlers what became of Pod default/a',
  ]);
});

test.each([
  [true, []],
  [false, ['scheduler-1 bound Pod default/a at revision 5, although node-1 is cordoned']],
])('a cordon counts only if the scheduler has seen it (its cache lags: %s)', async (lags, wanted) => {
  const { cache, write, bind, clock, problems } = cluster('scheduler');
  const nodes = cache(resources.nodes, [write(node())]);
  const cordoned = write(node({ unschedulable: true }));
  if (!lags) {
    nodes.replace([cordoned], cordoned.metadata.resourceVersion);
  }
  await clock.advance(5_000);
  bind(write(pod('a')));
  expect(problems('writes-have-reasons')).toEqual(wanted);
});

test('a scheduler must count its own bindings, however old its cache is', () => {
  const { cache, write, bind, problems } = cluster('scheduler');
  write(node());
  const pending = [write(pod('a', large)), write(pod('b', large))];
  cache(resources.pods, pending);
  for (const each of pending) {
    bind(each);
  }
  expect(problems('writes-have-reasons')).toEqual([
    expect.stringMatching(/bound Pod default\/b .* node-1 has 4000 cpu for requests of 6000/),
  ]);
});

test.each([
  [1, []],
  [0, [expect.stringContaining('although no pod of a higher priority waited')]],
])('a pod of priority %i preempts one of priority 0', (priority, wanted) => {
  const { write, request, problems } = cluster('scheduler');
  write(node());
  const victim = write(pod('victim', { ...large, nodeName: 'node-1' }));
  write(pod('waiting', { ...large, priority }));
  request('DELETE', 'pods/victim', victim, true);
  expect(problems('writes-have-reasons')).toEqual(wanted);
});

test('a pod whose binding has not been stored yet can be preempted', () => {
  const { write, request, problems } = cluster('scheduler');
  write(node());
  const victim = write(pod('victim', large));
  write(pod('waiting', { ...large, priority: 1 }));
  request('DELETE', 'pods/victim', victim, true);
  expect(problems('writes-have-reasons')).toEqual([]);
});

test.each([
  [true, []],
  [false, [expect.stringContaining('although it had a living owner')]],
])(
  'the garbage collector deletes a dependent whose owner its cache lacks (the owner is gone: %s)',
  (isGone, wanted) => {
    const { cache, write, request, problems } = cluster('controller-manager', 'generic-garbage-collector');
    cache(resources.configmaps);
    const owner = write(object(resources.configmaps, 'owner'));
    const dependent = write(pod('a', {}, ownedBy(owner)));
    if (isGone) {
      write(owner, true);
    }
    request('DELETE', 'pods/a', dependent, true);
    expect(problems('writes-have-reasons')).toEqual(wanted);
  },
);

test('the pod garbage collector gets no reason from failing a pod itself', async () => {
  const { write, request, clock, problems } = cluster('controller-manager', 'pod-garbage-collector');
  write(node());
  const failed = { ...write(pod('a', { nodeName: 'node-1' })), status: { phase: 'Failed' } };
  await clock.advance(5_000);
  request('PATCH', 'pods/a/status', failed);
  request('DELETE', 'pods/a', failed, true);
  expect(problems('writes-have-reasons')).toEqual([expect.stringContaining('although its node may still run it')]);
});

test('a ReplicaSet must count the pods that it has created', () => {
  const { cache, write, request, problems } = cluster('controller-manager', 'replicaset-controller');
  const set = write(object(resources.replicasets, 'web', { spec: { replicas: 2, selector: {} } }));
  cache(resources.pods);
  for (const name of ['a', 'b', 'c']) {
    request('POST', 'pods', pod(name, {}, ownedBy(set)));
  }
  expect(problems('writes-have-reasons')).toEqual([
    expect.stringMatching(/created Pod default\/c .* had all its pods/),
  ]);
});

test('an eviction is due after the toleration, and not while the control plane has a fault', async () => {
  const { write, faults, clock, problems } = cluster('controller-manager');
  const late = () => problems('in-time').filter((text) => text.includes('evicted'));
  write(node({ taints: [{ key: 'repair', effect: 'NoExecute' }] }));
  write(pod('a', { nodeName: 'node-1', tolerations: [{ operator: 'Exists', tolerationSeconds: 20 }] }));
  faults.push({ kind: 'kill', targets: ['store'] });
  await clock.advance(60_000);
  faults.pop();
  await clock.advance(25_000);
  expect(late()).toEqual([]);
  await clock.advance(10_000);
  expect(late()).toEqual(['Pod default/a is not evicted from node-1']);
});

test('a Job that started in the future cannot complete before that time', async () => {
  const { write, clock, problems } = cluster('controller-manager');
  const late = () => problems('in-time').filter((text) => text.includes('has not finished'));
  const time = (ms) => new Date(clock.now() + ms).toISOString();
  const conditions = [{ type: 'SuccessCriteriaMet', status: 'True', lastTransitionTime: time(0) }];
  write(object(resources.namespaces, 'default', { status: { phase: 'Active' } }));
  const spec = { completions: 1, parallelism: 1, selector: {}, template: { spec: {} } };
  write(object(resources.jobs, 'job', { spec, status: { startTime: time(300_000), conditions } }));
  await clock.advance(350_000);
  expect(late()).toEqual([]);
  await clock.advance(50_000);
  expect(late()).toHaveLength(1);
});

const onlyProblem = (text) => (text === undefined ? [] : [expect.stringContaining(text)]);
const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
const podOf = (owner, name, status = ready, spec = {}) => ({ ...pod(name, spec, ownedBy(owner)), status });

/** The violations in one request of a controller that has had the time to see these objects. */
async function violationsBy(author, existing, ...request) {
  const played = cluster('controller-manager', author);
  for (const each of existing) {
    played.write(each);
  }
  await played.clock.advance(5_000);
  played.request(...request);
  return played.problems('writes-have-reasons');
}

test.each([
  [ready, undefined],
  [{ phase: 'Pending' }, 'needed all its ready pods'],
])('a ReplicaSet deletes a ready pod, and keeps one that is $phase', async (status, wanted) => {
  const set = object(resources.replicasets, 'web', { spec: { replicas: 1, selector: {} } });
  const existing = [set, podOf(set, 'a'), podOf(set, 'b', status)];
  expect(await violationsBy('replicaset-controller', existing, 'DELETE', 'pods/a', existing[1], true)).toEqual(
    onlyProblem(wanted),
  );
});

test.each([
  [ready, 'takes the ready pod a out of its Service'],
  [{ phase: 'Failed' }, undefined],
])('an EndpointSlice loses a pod that is $phase', async (status, wanted) => {
  const service = object(resources.services, 'web', { spec: { selector: { app: 'web' } } });
  const member = { ...pod('a', { nodeName: 'node' }, { labels: { app: 'web' } }), status };
  const slice = (endpoints) => object(resources.endpointslices, 'web-1', { endpoints }, ownedBy(service));
  const existing = [object(resources.nodes, 'node'), service, member, slice([{ targetRef: member.metadata }])];
  expect(await violationsBy('endpointslice-controller', existing, 'PUT', 'endpointslices/web-1', slice([]))).toEqual(
    onlyProblem(wanted),
  );
});

test.each([
  [5, undefined],
  [6, 'fewer than 1 of its pods were available'],
])('a pod counts as available after 5 s of a minReadySeconds of %i', async (minReadySeconds, wanted) => {
  const set = object(resources.replicasets, 'web', { spec: { minReadySeconds, selector: {} } });
  const lastTransitionTime = new Date(new VirtualClock().now()).toISOString();
  const existing = [set, podOf(set, 'a', { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime }] })];
  const counted = { ...set, status: { availableReplicas: 1 } };
  expect(await violationsBy('replicaset-controller', existing, 'PUT', 'replicasets/web/status', counted)).toEqual(
    onlyProblem(wanted),
  );
});

test.each([
  ['Failed', undefined],
  ['Running', 'old pods had not ended'],
])('Recreate starts new pods while an old one is %s', async (phase, wanted) => {
  const deployment = object(resources.deployments, 'web', { spec: { strategy: { type: 'Recreate' } } });
  const set = (name, replicas) => object(resources.replicasets, name, { spec: { replicas } }, ownedBy(deployment));
  const existing = [deployment, set('old', 0), podOf(set('old', 0), 'a', { phase })];
  expect(await violationsBy('deployment-controller', existing, 'POST', 'replicasets', set('new', 1))).toEqual(
    onlyProblem(wanted),
  );
});

test.each([
  [{ replicas: 0, podManagementPolicy: 'Parallel' }, undefined],
  [{ replicas: 0 }, 'a surplus pod after it was still there'],
  [{ replicas: 2, updateStrategy: { rollingUpdate: { partition: 0 } } }, undefined],
  [{ replicas: 2, updateStrategy: { rollingUpdate: { partition: 1 } } }, 'its update strategy leaves it alone'],
  [{ replicas: 2, updateStrategy: { type: 'OnDelete' } }, 'its update strategy leaves it alone'],
])('a StatefulSet with %j deletes the first of two outdated pods', async (spec, wanted) => {
  const set = object(resources.statefulsets, 'db', { spec: { ...spec, template: { spec: large } } });
  const existing = [set, podOf(set, 'db-0'), podOf(set, 'db-1')];
  expect(await violationsBy('statefulset-controller', existing, 'DELETE', 'pods/db-0', existing[1], true)).toEqual(
    onlyProblem(wanted),
  );
});

test.each([
  [2, undefined],
  [1, 'that exceeds maxUnavailable'],
])('a DaemonSet with maxUnavailable %i replaces a pod while another node has none', async (maxUnavailable, wanted) => {
  const spec = { updateStrategy: { rollingUpdate: { maxUnavailable } }, template: { spec: large } };
  const set = object(resources.daemonsets, 'agent', { spec });
  const existing = [set, podOf(set, 'a', ready, { nodeName: 'node-1' }), node(), object(resources.nodes, 'node-2')];
  expect(await violationsBy('daemon-set-controller', existing, 'DELETE', 'pods/a', existing[1], true)).toEqual(
    onlyProblem(wanted),
  );
});

const jobSpec = { completions: 2, backoffLimit: 1, template: { spec: { restartPolicy: 'Never' } } };

test.each([
  [{ succeeded: 1, failed: 1 }, undefined],
  [{ succeeded: 2 }, 'fewer than 2 of its pods had succeeded'],
  [{ failed: 2 }, 'fewer than 2 of its pods had failed'],
  [{ conditions: [{ type: 'Complete', status: 'True' }] }, 'fewer than 2 of its pods had succeeded'],
  [{ conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' }] }, 'had not exceeded'],
])('a Job gets the status %j after one success and one failure', async (status, wanted) => {
  const job = object(resources.jobs, 'job', { spec: jobSpec });
  const existing = [job, podOf(job, 'a', { phase: 'Succeeded' }), podOf(job, 'b', { phase: 'Failed' })];
  expect(await violationsBy('job-controller', existing, 'PUT', 'jobs/job/status', { ...job, status })).toEqual(
    onlyProblem(wanted),
  );
});

test.each([
  [['uid-a'], undefined],
  [[], 'had not recorded its success'],
])('a Job removes the finalizer of a pod after it has recorded %j', async (succeeded, wanted) => {
  const job = object(resources.jobs, 'job', { spec: jobSpec, status: { uncountedTerminatedPods: { succeeded } } });
  const released = podOf(job, 'a', { phase: 'Succeeded' });
  const tracked = { ...released, metadata: { ...released.metadata, finalizers: ['batch.kubernetes.io/job-tracking'] } };
  expect(await violationsBy('job-controller', [job, tracked], 'PATCH', 'pods/a', released)).toEqual(
    onlyProblem(wanted),
  );
});

test.each([
  [-2, -1, undefined],
  [-2, 1, 'had Failed while its container app still ran'],
  [1, 2, 'started its container app after it had Failed'],
])('a container runs from %i ms to %i ms after its pod has failed', (from, to, wanted) => {
  const { write, clock, containerRuns, problems } = cluster('kubelet');
  write({ ...pod('a'), status: { phase: 'Failed' } });
  containerRuns.push({
    identity: 'default/a/app',
    podUid: 'uid-a',
    startedMs: clock.now() + from,
    endedMs: clock.now() + to,
  });
  expect(problems('containers-follow-spec')).toEqual(onlyProblem(wanted));
});

test.each([
  [[3], 'after 2000 ms of a grace period of 3000 ms'],
  [[3, 1], undefined],
])('a container ends 2 s after deletions with the grace periods %j', (periods, wanted) => {
  const { write, clock, containerRuns, problems } = cluster('kubelet');
  const metadata = { ...pod('a').metadata, annotations: { 'lab.wherry.io/outcome': 'ready' } };
  const deletionTimestamp = new Date(clock.now()).toISOString();
  for (const deletionGracePeriodSeconds of periods) {
    write({ ...pod('a'), metadata: { ...metadata, deletionTimestamp, deletionGracePeriodSeconds } });
  }
  containerRuns.push({ identity: 'default/a/app', podUid: 'uid-a', startedMs: 0, endedMs: clock.now() + 2_000 });
  expect(problems('containers-follow-spec')).toEqual(onlyProblem(wanted));
});

test.each([
  [1, undefined],
  [2, 'stays at 2 new and 1 old replicas of 2'],
])('a rollout with %i of 2 new pods available keeps a broken old one', async (availableReplicas, wanted) => {
  const { write, clock, problems } = cluster('controller-manager');
  write(object(resources.namespaces, 'default', { status: { phase: 'Active' } }));
  const spec = { replicas: 2, template: { spec: large } };
  const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } };
  const deployment = write(object(resources.deployments, 'web', { spec: { ...spec, strategy } }));
  write(object(resources.replicasets, 'old', { spec: { replicas: 1 } }, ownedBy(deployment)));
  write(object(resources.replicasets, 'new', { spec, status: { availableReplicas } }, ownedBy(deployment)));
  await clock.advance(40_000);
  expect(problems('in-time').filter((text) => text.includes('stays at'))).toEqual(onlyProblem(wanted));
});

test.each([
  [true, undefined],
  [false, 'has status.availableReplicas 0, not 1'],
])('minReadySeconds takes much longer (the clock was wrong: %s)', async (hadClockFault, wanted) => {
  const { write, clock, process, problems } = cluster('controller-manager');
  process.hadClockFault = hadClockFault;
  write(object(resources.namespaces, 'default', { status: { phase: 'Active' } }));
  const set = write(object(resources.replicasets, 'web', { spec: { minReadySeconds: 3, selector: {} } }));
  write(podOf(set, 'a'));
  await clock.advance(40_000);
  expect(problems('in-time').filter((text) => text.includes('availableReplicas'))).toEqual(onlyProblem(wanted));
});

test.each([
  [['batch.kubernetes.io/job-tracking'], 'its Job had enough pods'],
  [[], undefined],
])('a success that a Job has yet to count leaves no room for a pod (finalizers: %j)', async (finalizers, problem) => {
  const spec = { completions: 1, parallelism: 1, backoffLimit: 6, selector: {}, template: { spec: {} } };
  const job = object(resources.jobs, 'job', { spec });
  const ended = { ...pod('a', {}, { ...ownedBy(job), finalizers }), status: { phase: 'Succeeded' } };
  const problems = await violationsBy('job-controller', [job, ended], 'POST', 'pods', pod('b', {}, ownedBy(job)));
  expect(problems).toEqual(onlyProblem(problem));
});

test.each([
  ['has seen the gap', false, 5_000, '5000 ms of its toleration were left'],
  ['has waited anew', false, 10_000, undefined],
  ['has missed the gap', true, 5_000, undefined],
])('a second taint evicts a pod, and the controller %s', async (_, lags, waitMs, wanted) => {
  const { cache, write, request, clock, problems } = cluster('controller-manager', 'node-controller');
  const tainted = node({ taints: [{ key: 'repair', effect: 'NoExecute' }] });
  const victim = write(pod('a', { nodeName: 'node-1', tolerations: [{ operator: 'Exists', tolerationSeconds: 10 }] }));
  const first = write(tainted);
  if (lags) {
    cache(resources.nodes, [first]);
  }
  write(node());
  await clock.advance(5_000);
  request('PUT', 'leases/leader', object(resources.leases, 'leader'));
  write(tainted);
  await clock.advance(waitMs);
  request('DELETE', 'pods/a', victim, true);
  expect(problems('writes-have-reasons')).toEqual(onlyProblem(wanted));
});

test('a cache must not go back in time', () => {
  const { cache, write, problems } = cluster('scheduler');
  cache(resources.pods, [write(pod('a'))]).replace([], '1');
  expect(problems('caches-match-history')).toEqual(onlyProblem('gone back from revision 2 to 1'));
});

test.each([
  [1, { a: '' }, undefined],
  [0, { a: '' }, 'had not allowed that'],
  [1, {}, 'had not allowed that'],
])('a pod is evicted under a budget that allowed %i, and lists %j', (disruptionsAllowed, disruptedPods, wanted) => {
  const { write, problems } = cluster('controller-manager');
  const budget = (status) => object(resources.poddisruptionbudgets, 'web', { spec: { selector: {} }, status });
  write(budget({ disruptionsAllowed }));
  write({ ...pod('a'), status: ready });
  write(budget({ disruptionsAllowed: 0, disruptedPods }));
  write({ ...pod('a'), status: { conditions: [{ type: 'DisruptionTarget', reason: 'EvictionByEvictionAPI' }] } });
  expect(problems('writes-have-reasons')).toEqual(onlyProblem(wanted));
});
