import type { Stored } from '@wherry/api';
import { conflict, type Node, type Pod, type PodCondition, type PodDisruptionBudget } from '@wherry/api';
import {
  ApiClient,
  type ApiRequest,
  type ApiResponse,
  InformerCache,
  type PlanRecord,
  SeriesRecorder,
} from '@wherry/client';
import { createMetrics, type Logger, Scope, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Cluster } from '../cluster/cluster.ts';
import { defaultProfile } from '../configuration/profiles.ts';
import { AttemptLog } from '../explanation/attempt-log.ts';
import { Extender } from '../extenders/extender.ts';
import { SchedulingCycle } from '../framework/cycle.ts';
import { SchedulingQueue } from '../queue/scheduling-queue.ts';
import { node, pod, storageOf } from '../testing/cluster-builder.ts';
import { asStored } from '../testing/stored.ts';
import { Binder } from './binder.ts';
import { FailureReporter } from './failure-reporter.ts';
import { Preemptor } from './preemptor.ts';
import { Scheduler, type SchedulerOptions } from './scheduler.ts';
import { createSchedulerMetrics } from './scheduler-metrics.ts';

const NO_VICTIMS = 'preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.';

async function* text(body: unknown): AsyncGenerator<Uint8Array> {
  yield Buffer.from(JSON.stringify(body));
}

describe('Scheduler', () => {
  let clock: VirtualClock;
  let scope: Scope;
  let pods: InformerCache<Stored<Pod>>;
  let nodes: InformerCache<Stored<Node>>;
  /** A summary of the requests to the API server. */
  let told: string[];
  let conditions: PodCondition[];
  let nominations: string[];
  let refuseBinding: boolean;
  /** This many requests take effect but lose their response, and the next read gets no response either. */
  let bindingsLost: number;
  let attempts: AttemptLog;
  let extenders: Extender[];
  let reserve: SchedulerOptions['reserve'];
  let plans: PlanRecord[];
  let beforeResponse: () => void;
  /** How long a patch takes to reach the API server. */
  let patchDelayMs: number;
  let bindingDelayMs: number;

  const answer = (request: ApiRequest): ApiResponse => {
    beforeResponse();
    if (request.method === 'GET') {
      if (bindingsLost-- >= 0) {
        throw new Error('connection refused');
      }
      return { status: 200, headers: {}, body: text(placed(large('a'), 'n')) };
    }
    if (request.method === 'DELETE') {
      told.push(`delete ${request.path.split('/').at(-1)}`);
      return { status: 200, headers: {}, body: text({ kind: 'Status' }) };
    }
    const body = JSON.parse(String(request.body)) as {
      target?: { name: string };
      status?: { conditions?: PodCondition[]; nominatedNodeName?: string };
      reason?: string;
      message?: string;
    };
    if (request.path.endsWith('/binding') && refuseBinding) {
      const { status } = conflict({ group: '', resource: 'pods' }, 'p', 'already assigned');
      return { status: 409, headers: {}, body: text(status) };
    }
    const condition = body.status?.conditions?.[0];
    if (condition !== undefined) {
      conditions.push(condition);
    }
    const nominated = body.status?.nominatedNodeName;
    if (nominated !== undefined) {
      nominations.push(nominated);
    }
    if (request.path.endsWith('/binding')) {
      told.push(`bind ${request.path.split('/').at(-2)} to ${body.target?.name}`);
    } else if (condition !== undefined) {
      told.push(`${condition.reason}: ${condition.message}`);
    } else if (nominated !== undefined) {
      told.push(`${request.path.split('/').at(-2)} is expected on ${nominated}`);
    } else {
      told.push(`event ${body.reason}: ${body.message}`);
    }
    if (request.path.endsWith('/binding') && bindingsLost > 0) {
      bindingsLost--;
      throw new Error('connection reset');
    }
    return { status: 201, headers: {}, body: text({ metadata: { name: 'x', resourceVersion: '7' } }) };
  };

  let registered: ReturnType<typeof createMetrics>;

  beforeEach(() => {
    clock = new VirtualClock();
    scope = new Scope('test', silentLogger);
    pods = new InformerCache<Stored<Pod>>({}, (object) => object);
    nodes = new InformerCache<Stored<Node>>({}, (object) => object);
    told = [];
    conditions = [];
    nominations = [];
    refuseBinding = false;
    bindingsLost = 0;
    patchDelayMs = 0;
    bindingDelayMs = 0;
    const request = async (sent: ApiRequest) => {
      if (sent.method === 'PATCH' && patchDelayMs > 0) {
        await clock.sleep(patchDelayMs);
      }
      if (sent.path.endsWith('/binding') && bindingDelayMs > 0) {
        await clock.sleep(bindingDelayMs);
      }
      return answer(sent);
    };
    const client = new ApiClient({ request, close: async () => undefined });
    plans = [];
    beforeResponse = () => undefined;
    const logger: Logger = { ...silentLogger, info: ({ plan }) => plan && plans.push(plan as PlanRecord) };
    const component = 'default-scheduler';
    const events = new Map([[component, new SeriesRecorder({ client, clock, logger, scope, component })]]);
    const failures = new FailureReporter({ client, events, clock, logger, scope });
    registered = createMetrics();
    const metrics = createSchedulerMetrics(registered, clock, () => cluster);
    const queue = new SchedulingQueue([defaultProfile], undefined, metrics.incoming);
    const cluster = new Cluster({
      queue,
      listers: { namespaceLabels: () => undefined, workloadSelector: () => undefined, storage: storageOf() },
      schedulerNames: new Set([component]),
      clock,
      logger,
      wake: () => scheduler.wake(),
      onResolved: (key) => failures.forget(key),
    });
    extenders = [];
    const binder = new Binder({ client, cluster, queue, events, extenders, failures, metrics, clock, logger });
    const cycles = new Map([[component, new SchedulingCycle(defaultProfile, () => 0)]]);
    const budgets = new InformerCache<PodDisruptionBudget>({}, (object) => object);
    const random = seededRandom(1);
    const preemptor = new Preemptor({
      client,
      cluster,
      queue,
      budgets,
      events,
      metrics,
      clock,
      random,
      logger,
      scope,
      wake: () => scheduler.wake(),
    });
    attempts = new AttemptLog();
    reserve = () => undefined;
    const scheduler = new Scheduler({
      cluster,
      queue,
      cycles,
      extenders,
      reserve: (...chosen) => reserve(...chosen),
      binder,
      failures,
      preemptor,
      attempts,
      metrics,
      clock,
      logger,
    });
    nodes.onChange((change) => cluster.onNode(change));
    pods.onChange((change) => cluster.onPod(change));
    scope.run('schedule', () => scheduler.run(scope));
  });
  afterEach(() => scope.close());

  const large = (name: string) => pod(name, { requests: { cpu: '3' } });
  const placed = (one: Stored<Pod>, nodeName: string) =>
    asStored<Pod>({ ...one, spec: { containers: [], ...one.spec, nodeName } });

  it('binds a pod and records an event', async () => {
    nodes.upsert(node('n'));
    pods.upsert(pod('p'));
    await clock.advance(10);
    expect(told).toEqual(['bind p to n', 'event Scheduled: Successfully assigned default/p to n']);
  });

  it('binds a pod only after the condition of its failed attempt is written', async () => {
    patchDelayMs = 100;
    nodes.upsert(node('n', { spec: { unschedulable: true } }));
    pods.upsert(pod('p'));
    await clock.advance(10);
    nodes.upsert(node('n'));
    await clock.advance(200);
    const writes = told.filter((text) => !text.startsWith('event')).map((text) => text.split(':')[0]);
    expect(writes).toEqual(['Unschedulable', 'bind p to n']);
  });

  describe('logs the versions that it read, although newer ones arrive before the response', () => {
    const at = <T extends Stored>(resourceVersion: string, object: T): T => ({
      ...object,
      metadata: { ...object.metadata, resourceVersion },
    });
    const inputsOf = (verb: string) =>
      plans
        .find(({ actions }) => actions[0]?.verb === verb)
        ?.inputs.map(({ key, resourceVersion }) => `${key} ${resourceVersion}`);
    beforeEach(() => nodes.upsert(at('1', node('n'))));

    it('for a binding', async () => {
      pods.upsert(at('2', pod('p')));
      beforeResponse = () => {
        pods.upsert(at('3', placed(pod('p'), 'n')));
        nodes.upsert(at('4', node('n')));
      };
      await clock.advance(10);
      expect(inputsOf('bind')).toEqual(['pods/default/p 2', 'nodes/n 1']);
    });

    it('for an unschedulable pod', async () => {
      const huge = pod('huge', { requests: { cpu: '99' } });
      pods.upsert(at('2', huge));
      beforeResponse = () => conditions.length === 0 && void Promise.resolve().then(() => pods.upsert(at('3', huge)));
      await clock.advance(10);
      expect(inputsOf('patch')).toEqual(['pods/default/huge 2']);
    });

    it('for a preemption', async () => {
      const vip = asStored<Pod>({ ...large('vip'), spec: { containers: [], ...large('vip').spec, priority: 10 } });
      pods.upsert(at('2', placed(large('lesser'), 'n')));
      pods.upsert(at('3', vip));
      beforeResponse = () => pods.upsert(at('4', placed(large('lesser'), 'n')));
      await clock.advance(10);
      expect(inputsOf('delete')).toEqual(['pods/default/vip 3', 'pods/default/lesser 2']);
    });
  });

  it('counts an assumed pod before the API server confirms it', async () => {
    nodes.upsert(node('n'));
    pods.upsert(large('a'));
    pods.upsert(large('b'));
    await clock.advance(10);
    expect(told).toContain('bind a to n');
    expect(told).toContain(`event FailedScheduling: 0/1 nodes are available: 1 Insufficient cpu. ${NO_VICTIMS}`);
    expect(told).toContain(`Unschedulable: 0/1 nodes are available: 1 Insufficient cpu. ${NO_VICTIMS}`);
    expect(attempts.of('default/b')[0]).toMatchObject({
      result: 'unschedulable',
      refusals: { nodes: ['n'], causes: [{ plugin: 'NodeResourcesFit' }], numbers: [[['cpu', 3_000, 3_000, 4_000]]] },
    });
  });

  describe('with an extender that takes a second and allows only one node', () => {
    beforeEach(() => {
      const configuration = { urlPrefix: 'http://x', filterVerb: 'filter', nodeCacheCapable: true };
      const post = async (_verb: string, body: object, signal: AbortSignal): Promise<unknown> => {
        await clock.sleep(1_000, signal);
        const { NodeNames } = body as { readonly NodeNames: readonly string[] };
        return { NodeNames: NodeNames.filter((name) => name === 'n') };
      };
      extenders.push(new Extender(configuration, post));
      nodes.upsert(node('n'));
      nodes.upsert(node('other'));
      pods.upsert(placed(large('a'), 'n'));
      pods.upsert(large('b'));
    });
    const bindings = () => told.filter((line) => line.startsWith('bind'));

    it('a pod is retried after events that occurred during its attempt', async () => {
      await clock.advance(500);
      pods.remove('default/a');
      await clock.advance(10_000);
      expect(bindings()).toEqual(['bind b to n']);
    });

    it('the metrics have the seconds of each attempt, and those that the pod has waited', async () => {
      bindingDelayMs = 250;
      await clock.advance(20_000);
      pods.remove('default/a');
      await clock.advance(5_000);
      const profile = 'profile=default-scheduler';
      expect(await scrape(registered)).toMatchObject({
        scheduler_scheduling_algorithm_duration_seconds_sum: 2,
        [`scheduler_scheduling_attempt_duration_seconds_sum{${profile},result=unschedulable}`]: 1,
        [`scheduler_scheduling_attempt_duration_seconds_sum{${profile},result=scheduled}`]: 1.25,
        [`scheduler_schedule_attempts_total{${profile},result=unschedulable}`]: 1,
        [`scheduler_schedule_attempts_total{${profile},result=scheduled}`]: 1,
        [`scheduler_framework_extension_point_duration_seconds_sum{extension_point=Bind,${profile},status=Success}`]: 0.25,
        'scheduler_pod_scheduling_sli_duration_seconds_sum{attempts=2}': 21.25,
        scheduler_pod_scheduling_attempts_sum: 2,
        scheduler_pod_scheduling_attempts_count: 1,
        'scheduler_queue_incoming_pods_total{event=UnscheduledPodAdd,queue=active}': 1,
        'scheduler_queue_incoming_pods_total{event=ScheduleAttemptFailure,queue=unschedulable}': 1,
        'scheduler_queue_incoming_pods_total{event=AssignedPodDelete,queue=active}': 1,
      });
    });

    it('a pod that is deleted during its attempt is dropped', async () => {
      await clock.advance(500);
      pods.remove('default/a');
      pods.remove('default/b');
      await clock.advance(10_000);
      expect(bindings()).toEqual([]);
      expect(attempts.of('default/b')).toEqual([]);
    });
  });

  it('retries an unschedulable pod as soon as resources are freed, and not before', async () => {
    nodes.upsert(node('n'));
    pods.upsert(placed(large('a'), 'n'));
    pods.upsert(large('b'));
    await clock.advance(60_000);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual([]);
    pods.remove('default/a');
    await clock.advance(10);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual(['bind b to n']);
  });

  it('forgets a pod whose binding failed, and retries at the flush after a second', async () => {
    refuseBinding = true;
    nodes.upsert(node('n'));
    pods.upsert(large('a'));
    await clock.advance(10);
    expect(told.some((line) => line.startsWith('SchedulerError: running Bind plugin "DefaultBinder": '))).toBe(true);
    refuseBinding = false;
    await clock.advance(1_900);
    expect(told.some((line) => line.startsWith('bind'))).toBe(false);
    await clock.advance(100);
    expect(told).toContain('bind a to n');
  });

  it('counts an attempt whose binding failed as an error alone', async () => {
    refuseBinding = true;
    nodes.upsert(node('n'));
    pods.upsert(pod('p'));
    await clock.advance(10);
    const counts = (await registered.registry.metrics()).match(/^scheduler_(schedule_att|.*algorithm.*_count).*/gm);
    expect(counts).toEqual([
      'scheduler_schedule_attempts_total{result="error",profile="default-scheduler"} 1',
      'scheduler_scheduling_algorithm_duration_seconds_count 1',
    ]);
  });

  it.each([
    [14, '14'],
    [15, '15+'],
    [16, '15+'],
  ])('gives a pod that is bound at attempt %i the label %s', async (count, label) => {
    let made = 0;
    beforeResponse = () => {
      refuseBinding = made < count;
    };
    reserve = () => void made++;
    nodes.upsert(node('n'));
    pods.upsert(pod('p'));
    await clock.advance(200_000);
    expect(await scrape(registered)).toMatchObject({
      [`scheduler_pod_scheduling_sli_duration_seconds_count{attempts=${label}}`]: 1,
      scheduler_pod_scheduling_attempts_sum: count,
    });
  });

  it('counts a pod with gates as unschedulable, and its wait from when they are removed', async () => {
    bindingDelayMs = 250;
    nodes.upsert(node('n'));
    pods.upsert(pod('p', { spec: { schedulingGates: [{ name: 'a' }, { name: 'b' }] } }));
    pods.upsert(pod('p', { spec: { schedulingGates: [{ name: 'a' }] } }));
    await clock.advance(60_000);
    pods.upsert(pod('p'));
    await clock.advance(1_000);
    const samples = await scrape(registered);
    expect(Object.entries(samples).filter(([series]) => series.includes('incoming'))).toEqual([
      ['scheduler_queue_incoming_pods_total{event=UnscheduledPodAdd,queue=unschedulable}', 1],
      ['scheduler_queue_incoming_pods_total{event=TargetPodUpdatePodSchedulingGatesEliminated,queue=active}', 1],
      ['scheduler_queue_incoming_entities_total{event=UnscheduledPodAdd,queue=unschedulable,type=pod}', 1],
      [
        'scheduler_queue_incoming_entities_total{event=TargetPodUpdatePodSchedulingGatesEliminated,queue=active,type=pod}',
        1,
      ],
    ]);
    expect(samples['scheduler_pod_scheduling_sli_duration_seconds_sum{attempts=1}']).toBe(0.25);
  });

  it('counts each search for victims, and the victims of each preemption', async () => {
    nodes.upsert(node('n'));
    for (const name of ['a', 'b']) {
      pods.upsert(placed(pod(name, { requests: { cpu: '2' } }), 'n'));
    }
    pods.upsert(large('equal'));
    pods.upsert(pod('vip', { requests: { cpu: '3' }, spec: { priority: 10 } }));
    await clock.advance(10);
    expect(await scrape(registered)).toMatchObject({
      scheduler_preemption_attempts_total: 2,
      scheduler_preemption_victims_count: 1,
      scheduler_preemption_victims_sum: 2,
    });
  });

  it('keeps a pod assumed while the outcome of its binding is unknown', async () => {
    nodes.replace([node('n')], '1');
    bindingsLost = 1;
    pods.upsert(large('a'));
    await clock.advance(1);
    pods.upsert(large('b'));
    await clock.advance(20_000);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual(['bind a to n']);
    expect(told).toContain('event Scheduled: Successfully assigned default/a to n');
  });

  it('lets a plugin delay and then reject a pod on its node, while other pods are scheduled', async () => {
    let released = 0;
    reserve = ({ key }) =>
      key === 'default/held'
        ? {
            plugin: 'Permission',
            preBind: async (signal) => {
              await clock.sleep(5_000, signal);
              if (released === 0) {
                throw new Error('not yet');
              }
            },
            release: () => void released++,
          }
        : undefined;
    nodes.upsert(node('n', { allocatable: { cpu: '4' } }));
    pods.upsert(large('held'));
    pods.upsert(pod('other', { requests: { cpu: '1' } }));
    await clock.advance(4_000);
    expect(told).toContain('held is expected on n');
    expect(told.filter((line) => line.startsWith('bind'))).toEqual(['bind other to n']);
    await clock.advance(1_500);
    expect(told).toContain('event FailedScheduling: running PreBind plugin "Permission": not yet');
    expect(released).toBe(1);
    await clock.advance(10_000);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual(['bind other to n', 'bind held to n']);
  });

  it('clears the nominated node after each failed binding, so that other nodes are tried', async () => {
    reserve = () => ({
      plugin: 'Permission',
      preBind: () => Promise.reject(new Error('no')),
      release: () => undefined,
    });
    nodes.upsert(node('n'));
    pods.upsert(pod('p'));
    await clock.advance(2_500);
    expect(nominations).toEqual(['n', '', 'n', '']);
  });

  it('frees the room of an assumed pod that is being deleted', async () => {
    const preBind = (signal) => clock.sleep(60_000, signal);
    reserve = ({ key }) =>
      key === 'default/a' ? { plugin: 'Permission', preBind, release: () => undefined } : undefined;
    nodes.upsert(node('n'));
    pods.upsert(large('a'));
    pods.upsert(large('b'));
    await clock.advance(10);
    pods.upsert({ ...large('a'), metadata: { ...large('a').metadata, deletionTimestamp: '2025-01-01T00:00:00Z' } });
    await clock.advance(2_000);
    expect(told).toContain('bind b to n');
  });

  it('tries a pod again when a nomination moves away from its node', async () => {
    const elsewhere = pod('a', {
      requests: { cpu: '3' },
      spec: { nodeSelector: { is: 'none' }, preemptionPolicy: 'Never' },
    });
    nodes.upsert(node('n'));
    pods.upsert({ ...elsewhere, status: { nominatedNodeName: 'n' } });
    pods.upsert(large('b'));
    await clock.advance(10);
    expect(told).not.toContain('bind b to n');
    pods.upsert({ ...elsewhere, status: { nominatedNodeName: 'm' } });
    await clock.advance(2_000);
    expect(told).toContain('bind b to n');
  });

  it('reports the same refusal again for a new generation of the pod', async () => {
    const atGeneration = (generation: number) => {
      const one = pod('p', { requests: { cpu: '9' }, spec: { tolerations: [{ key: `${generation}` }] } });
      return { ...one, metadata: { ...one.metadata, generation } };
    };
    nodes.upsert(node('n'));
    for (const generation of [1, 2]) {
      pods.upsert(atGeneration(generation));
      await clock.advance(2_000);
    }
    expect(conditions.map(({ observedGeneration }) => observedGeneration)).toEqual([1, 2]);
  });

  it('binds a pod itself when an ignorable extender fails to', async () => {
    const bind = () => Promise.reject(new Error('no'));
    extenders.push({ binds: true, isIgnorable: true, isInterested: () => true, name: 'e', bind });
    nodes.upsert(node('n'));
    pods.upsert(pod('p'));
    await clock.advance(10);
    expect(told).toContain('bind p to n');
  });

  it('ignores gated pods, pods of other schedulers and terminating pods', async () => {
    nodes.upsert(node('n'));
    pods.upsert(pod('gated', { spec: { schedulingGates: [{ name: 'g' }] } }));
    pods.upsert(pod('foreign', { spec: { schedulerName: 'other' } }));
    pods.upsert({ ...pod('going'), metadata: { ...pod('going').metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } });
    await clock.advance(1000);
    expect(told).toEqual([]);
    pods.upsert(pod('gated'));
    await clock.advance(10);
    expect(told).toContain('bind gated to n');
  });

  it('counts the pending pods by queue, also after a change that causes no attempt', async () => {
    const pending = async () =>
      (await registered.registry.metrics()).match(/(?<=^scheduler_pending_pods\{queue=").*[1-9]$/gm);
    nodes.upsert(node('n', { allocatable: { cpu: '1' } }));
    pods.upsert(large('a'));
    pods.upsert(pod('gated', { spec: { schedulingGates: [{ name: 'g' }] } }));
    pods.upsert(pod('foreign', { spec: { schedulerName: 'other', schedulingGates: [{ name: 'g' }] } }));
    await clock.advance(1000);
    expect(await pending()).toEqual(['unschedulable"} 1', 'gated"} 1']);
    pods.replace([], '9');
    expect(await pending()).toBeNull();
  });

  it('does not write the same reason twice', async () => {
    nodes.upsert(node('n', { allocatable: { cpu: '1' } }));
    pods.upsert(large('a'));
    await clock.advance(10);
    nodes.upsert(node('n', { allocatable: { cpu: '3', pods: '0' } }));
    nodes.upsert(node('n', { allocatable: { cpu: '2', pods: '0' } }));
    await clock.advance(20_000);
    expect(told.filter((line) => line.startsWith('Unschedulable'))).toHaveLength(2);
  });

  it('preempts a lower-priority pod, and takes its place when it is gone', async () => {
    nodes.upsert(node('n'));
    pods.upsert(placed(large('lesser'), 'n'));
    const vip = asStored<Pod>({ ...large('vip'), spec: { containers: [], ...large('vip').spec, priority: 10 } });
    pods.upsert(vip);
    await clock.advance(10);
    expect(told).toContain('delete lesser');
    expect(told).toContain('event Preempted: Preempted by pod uid-vip on node n');
    expect(told).toContain(
      'event FailedScheduling: 0/1 nodes are available: 1 Insufficient cpu. preemption: found a potential placement for pod on node n, preempting 1 victims',
    );
    expect(told.filter((line) => line.startsWith('bind'))).toEqual([]);
    pods.upsert({ ...vip, status: { nominatedNodeName: 'n' } });
    pods.remove('default/lesser');
    // Another pod is queued first, but the freed resources are for the preemptor.
    pods.upsert(large('quick'));
    await clock.advance(20);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual(['bind vip to n']);
  });

  it('keeps the lastTransitionTime while only the message changes, and writes a message that returns', async () => {
    nodes.upsert(node('n', { allocatable: { cpu: '1' } }));
    pods.upsert(large('a'));
    await clock.advance(10);
    pods.upsert({ ...large('a'), status: { conditions: [...conditions] } });
    await clock.advance(20_000);
    nodes.upsert(node('n', { allocatable: { cpu: '3', pods: '0' } }));
    await clock.advance(20_000);
    // The cache still shows the first message.
    nodes.upsert(node('n', { allocatable: { cpu: '1' } }));
    await clock.advance(360_000);
    const [first] = conditions;
    expect(conditions).toEqual([first, { ...first, message: expect.stringContaining('Too many pods') }, first]);
  });

  it.each([
    ['a', 'b'],
    ['b', 'a'],
  ])('preempts %s, which started after %s, though both got their start time after the binding', async (late, early) => {
    nodes.upsert(node('n'));
    const half = (name: string, spec = {}) => pod(name, { requests: { cpu: '2' }, spec });
    for (const name of ['a', 'b']) {
      pods.upsert(placed(half(name), 'n'));
    }
    pods.upsert({ ...placed(half(early), 'n'), status: { startTime: '2026-01-01T10:00:00Z' } });
    pods.upsert({ ...placed(half(late), 'n'), status: { startTime: '2026-01-01T11:00:00Z' } });
    pods.upsert(half('vip', { priority: 10 }));
    await clock.advance(10);
    expect(told.filter((line) => line.startsWith('delete'))).toEqual([`delete ${late}`]);
  });

  it('tries a preemptor again when a more important one has taken its nomination', async () => {
    const cores = (name: string, cpu: string, priority: number) => pod(name, { requests: { cpu }, spec: { priority } });
    const ending = (one: Stored<Pod>) => ({
      ...one,
      metadata: { ...one.metadata, deletionTimestamp: '2026-01-01T10:00:00Z' },
    });
    nodes.upsert(node('n', { allocatable: { cpu: '3' } }));
    const lesser = [1, 2, 3].map((priority) => placed(cores(`low-${priority}`, '1', priority), 'n'));
    for (const each of lesser) {
      pods.upsert(each);
    }
    const middle = cores('middle', '1', 100);
    pods.upsert(middle);
    await clock.advance(10);
    pods.upsert({ ...middle, status: { nominatedNodeName: 'n' } });
    pods.upsert(ending(lesser[0]));
    await clock.advance(20_000);
    pods.upsert(cores('high', '2', 1_000));
    await clock.advance(10);
    expect(nominations).toContain('');
    pods.upsert(ending(lesser[1]));
    pods.upsert({ ...middle, status: {} });
    await clock.advance(10);
    expect(told.filter((line) => line.startsWith('delete'))).toEqual(['delete low-1', 'delete low-2', 'delete low-3']);
  });

  it('writes why three pods do not fit before it binds the next', async () => {
    patchDelayMs = 1_000;
    nodes.upsert(node('n'));
    for (const name of ['a', 'b', 'c']) {
      pods.upsert(pod(name, { requests: { cpu: '64' }, spec: { priority: 0 } }));
    }
    await clock.advance(1);
    pods.upsert(pod('fit'));
    let boundMs = 0;
    beforeResponse = () => {
      if (!told.includes('bind fit to n')) {
        boundMs = clock.monotonicMs();
      }
    };
    const startMs = clock.monotonicMs();
    await clock.advance(5_000);
    expect(boundMs - startMs).toBeCloseTo(3_000, -2);
  });

  it('backs off in a cluster without nodes, and the first node does not end that', async () => {
    pods.upsert(pod('a'));
    await clock.advance(4_000);
    nodes.upsert(node('n'));
    await clock.advance(900);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual([]);
    await clock.advance(200);
    expect(told).toContain('bind a to n');
  });

  it('releases the resources of a nominated pod as soon as that pod is gone', async () => {
    nodes.upsert(node('n'));
    pods.upsert(placed(large('lesser'), 'n'));
    const vip = pod('vip', { requests: { cpu: '4' }, spec: { priority: 10 } });
    pods.upsert(vip);
    await clock.advance(10);
    expect(told).toContain('delete lesser');
    pods.upsert({ ...vip, status: { nominatedNodeName: 'n' } });
    // It fits, but not together with the preemptor; the victim is still terminating.
    pods.upsert(pod('small', { requests: { cpu: '1' } }));
    await clock.advance(20_000);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual([]);
    pods.remove('default/vip');
    await clock.advance(20_000);
    expect(told.filter((line) => line.startsWith('bind'))).toEqual(['bind small to n']);
  });
});
