import { createMetrics, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { expect, onTestFinished, test } from 'vitest';
import { podTimings } from '../../metrics/pod-timings.ts';
import { Pleg } from './pleg.ts';
import { RunningCounts } from './running-counts.ts';

const podWith = (uid, phase) => ({ uid, name: uid, namespace: 'n', sandboxes: [], containers: [{ id: uid, phase }] });

function startPleg() {
  const clock = new VirtualClock();
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  const pods = new Map([['a', podWith('a', 'running')]]);
  const woken = [];
  const runtime = {
    list: async () => [...pods.values()],
    pod: async ({ uid }) => pods.get(uid) ?? { uid, sandboxes: [], containers: [] },
    version: async () => 'test://1',
    watch: async (onHint) => onHint({ kind: 'container', podUid: 'a', id: 'a', action: 'die' }),
  };
  const metrics = createMetrics();
  const pleg = new Pleg({
    runtime,
    clock,
    logger: silentLogger,
    scope,
    counts: new RunningCounts(metrics),
    timings: podTimings(metrics),
    onChange: (uid) => woken.push(uid),
  });
  pleg.start();
  return { clock, pods, woken, runtime, pleg, metrics };
}

test('wakes a pod at the next relist, also if a worker has read the change before', async () => {
  const { clock, pods, woken, pleg } = startPleg();
  await clock.advance(2_500);
  expect(woken).toEqual(['a']);
  pods.set('a', podWith('a', 'exited'));
  await pleg.refresh(pods.get('a'));
  const noticed = pleg.noticed().then(() => clock.monotonicMs());
  await clock.advance(600);
  expect([woken, await noticed]).toEqual([['a', 'a'], 3_000]);
  pods.clear();
  await clock.advance(1_000);
  expect([woken.length, pleg.list()]).toEqual([3, []]);
});

test('one inspection that hangs stops the news of all pods, and after three minutes the node', async () => {
  const { clock, pods, woken, runtime, pleg } = startPleg();
  const hung = Promise.withResolvers();
  const inspect = runtime.pod;
  runtime.pod = (pod) => (pod.uid === 'a' ? hung.promise : inspect(pod));
  pods.set('b', podWith('b', 'running'));
  await clock.advance(181_000);
  expect([woken, pleg.problems, pleg.holdsSyncs]).toEqual([[], [], false]);
  await clock.advance(500);
  expect(pleg.problems).toEqual(['PLEG is not healthy: pleg was last seen active 3m0.5s ago; threshold is 3m0s']);
  expect(pleg.holdsSyncs).toBe(true);
  hung.resolve(pods.get('a'));
  await clock.advance(2_000);
  expect([woken, pleg.problems]).toEqual([['a', 'b'], []]);
});

test('the runtime is down 30 s after its last health check', async () => {
  const { clock, runtime, pleg } = startPleg();
  await clock.advance(7_000);
  runtime.version = () => Promise.reject(new Error('connection refused'));
  await clock.advance(27_000);
  expect(pleg.problems).toEqual([]);
  await clock.advance(1_000);
  expect(pleg.problems).toEqual(['container runtime is down']);
});

test('the metrics have the seconds of each relist and between two, and count what runs', async () => {
  const { clock, pods, runtime, metrics } = startPleg();
  pods.set('a', { ...podWith('a', 'running'), sandboxes: [{ id: 's', ready: true }] });
  pods.set('b', { ...podWith('b', 'exited'), sandboxes: [{ id: 't', ready: false }] });
  await clock.advance(500);
  const list = runtime.list;
  runtime.list = () => clock.sleep(250).then(list);
  // As upstream, the period of one second begins when a relist ends: they begin at 1 and 2.25 s.
  await clock.advance(2_500);
  expect(await scrape(metrics)).toMatchObject({
    kubelet_pleg_relist_duration_seconds_sum: 0.5,
    kubelet_pleg_relist_interval_seconds_sum: 1.25,
    kubelet_running_pods: 1,
    'kubelet_running_containers{container_state=running}': 1,
    'kubelet_running_containers{container_state=exited}': 1,
  });
});

test('a worker that has changed its pod does not wait for the next relist', async () => {
  const { clock, pods, woken, pleg } = startPleg();
  await clock.advance(1_100);
  pods.set('b', podWith('b', 'running'));
  const noticed = pleg.noticed(pods.get('b')).then(() => clock.monotonicMs());
  await clock.advance(2_000);
  expect([await noticed, woken]).toEqual([1_100, ['a', 'b']]);
});
