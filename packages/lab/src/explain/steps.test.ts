import { describe, expect, test } from 'vitest';
import { WRITE_HUNG } from '../facts/names.ts';
import {
  becomes,
  explainedPeriods,
  fault,
  MANAGER,
  partsIn,
  partsOf,
  plan,
  request,
  step,
  wait,
} from '../testing/run-records.ts';
import { ownReasons } from './own-reasons.ts';

const SCHEDULER = 'scheduler-1';
const withKind = (fields) => ({ kind: Object.keys(fields)[0], ...fields });
const until = (fields, ...times) => step({ kind: 'until', condition: withKind(fields) }, ...times);

/** The parts from 0 to `toMs`, which is the moment of the last step. */
function partsUntil(toMs, steps, events = [], circumstances = {}) {
  const last = steps.at(-1);
  const named = steps.with(-1, { ...last, step: { ...last.step, name: 'to' } });
  return partsIn(explainedPeriods(events, [{ fromMs: 0, toMs, step: 'to' }], { ...circumstances, steps: named }));
}

describe('a condition leads to the daemon that has made it true:', () => {
  // Each daemon has waited until 10 s, for a reason that is its name.
  const daemons = [MANAGER, SCHEDULER, 'apiserver-1', 'kubelet-n', 'proxy-n'];
  const waits = daemons.map((lane) => wait('delay', lane, 0, 10_000, { lane }));
  const by = (lane, event) => ({ ...event, lane });
  const write = (lane, object, atMs = 10_000, wrote = []) => by(lane, plan(atMs, 'c', object, [], wrote, [object]));
  const pod = (name, resourceVersion?) => ({ metadata: { namespace: 'default', name, resourceVersion } });
  const ofPod = { object: 'pods/default/a' };
  const rules = (lane, controller, atMs) => by(lane, plan(atMs, controller, 'default/web', [], [], []));
  const traffic = [
    step({ kind: 'traffic', name: 'other', service: 'default/other' }, 0, 0),
    step({ kind: 'traffic', name: 'load', service: 'default/web' }, 0, 0),
  ];
  const exit = (daemon, kind, atMs) => ({ daemon, kind, atMs });

  test.each([
    ['a daemon', { daemon: SCHEDULER }, [], {}, SCHEDULER],
    [
      'a leader of that kind, at that time',
      { leader: 'scheduler' },
      [
        becomes(4_000, 'scheduler-2', 'leader'),
        becomes(10_000, MANAGER, 'leader'),
        write('scheduler-2', 'pods/default/a'),
        becomes(10_000, SCHEDULER, 'leader'),
      ],
      {},
      SCHEDULER,
    ],
    [
      'the last write before the cluster had converged',
      { converged: true },
      [write(MANAGER, 'pods/default/a', 9_000), write(SCHEDULER, 'pods/default/a'), write(MANAGER, 'nodes/n', 11_000)],
      {},
      SCHEDULER,
    ],
    [
      'the writer of the revision of an object',
      ofPod,
      [write(MANAGER, 'pods/default/a', 10_000, ['6']), write(SCHEDULER, 'pods/default/a', 10_000, ['7'])],
      {
        changes: {
          pods: [
            { atMs: 4_000, after: pod('a', '6') },
            { atMs: 10_000, before: pod('b', '5'), after: pod('b', '6') },
            { atMs: 10_000, after: pod('a', '7') },
          ],
        },
      },
      SCHEDULER,
    ],
    [
      'the nearest write to an object that was deleted',
      ofPod,
      [write(MANAGER, 'pods/default/a', 9_000), write(SCHEDULER, 'pods/default/a')],
      { changes: { pods: [{ atMs: 10_000, before: pod('a', '7') }] } },
      SCHEDULER,
    ],
    [
      'the API server, if no write is logged',
      ofPod,
      [],
      { changes: { pods: [{ atMs: 10_000, after: pod('a', '7') }] } },
      'apiserver-1',
    ],
    [
      'the holder of a Lease',
      { object: 'leases/kube-system/kube-scheduler' },
      [],
      {
        changes: {
          leases: [{ atMs: 10_000, after: { metadata: { namespace: 'kube-system', name: 'kube-scheduler' } } }],
        },
      },
      SCHEDULER,
    ],
    [
      'the writer of the object that a command names',
      { run: 'get po a' },
      [write(SCHEDULER, 'pods/default/a'), write(MANAGER, 'pods/default/b'), write(MANAGER, 'nodes/a')],
      {},
      SCHEDULER,
    ],
    [
      'the last writer of the resource that it names',
      { run: 'get nodes' },
      [write(SCHEDULER, 'nodes/n'), write(MANAGER, 'pods/default/a')],
      {},
      SCHEDULER,
    ],
    [
      'the last plan, for a command that shows Events',
      { run: 'get events' },
      [write(SCHEDULER, 'nodes/n'), request(10_000, 'system:node:n', 'nodes/other')],
      {},
      SCHEDULER,
    ],
    [
      'no write of the next step',
      { run: 'get pods' },
      [
        write(SCHEDULER, 'pods/default/a'),
        request(10_000, 'admin', 'pods/default/a'),
        write(MANAGER, 'pods/default/a', 10_010),
      ],
      { steps: [step({ kind: 'apply' }, 10_000, 10_005)] },
      SCHEDULER,
    ],
    [
      "the proxy that has changed the Service's rules",
      { traffic: 'load' },
      [rules(MANAGER, 'endpoints', 10_000), rules('proxy-n', 'proxy', 10_000)],
      { steps: traffic },
      'proxy-n',
    ],
    [
      'a daemon that has exited then',
      { fact: 'scheduler exited' },
      [],
      { exits: [exit(MANAGER, 'controller-manager', 10_000), exit(SCHEDULER, 'scheduler', 10_000)] },
      SCHEDULER,
    ],
    [
      'the client of a list',
      { fact: 'a list was sent' },
      [
        request(4_000, 'system:node:n', 'pods', { verb: 'list' }),
        request(10_000, 'system:node:n', 'pods'),
        request(10_000, 'system:kube-scheduler', 'nodes', { verb: 'list' }),
      ],
      {},
      SCHEDULER,
    ],
  ])('%s', (_, condition, events, circumstances, daemon) => {
    const steps = [...(circumstances.steps ?? []), until(condition, 0, 10_100, { momentMs: 10_000 })];
    const parts = partsUntil(10_000, steps, [...waits, ...events], { ...circumstances, otherLanes: ['proxy-n'] });
    expect(parts).toEqual([[10_000, daemon]]);
  });

  test.each([{ clients: 'many' }, { fact: 'a client was answered' }])('the client that waited, for %j', (condition) => {
    const clientWaits = [4_000, 10_000].map((toMs) => {
      return { kind: 'retry', reason: `until ${toMs}`, lane: 'clients', key: `client ${toMs}`, fromMs: 0, toMs };
    });
    const steps = [until(condition, 0, 10_100, { momentMs: 10_000 })];
    expect(partsUntil(10_000, steps, waits, { clientWaits })).toEqual([[10_000, 'until 10000']]);
  });

  test("the lab's own time for a write that hangs", () => {
    const steps = [until({ fact: WRITE_HUNG }, 0, 10_100, { momentMs: 10_000 })];
    expect(partsUntil(10_000, steps)).toEqual([[5_000], [5_000, 'a write had no answer']]);
  });
});

describe('the time of an earlier step', () => {
  const next = step({ kind: 'fault' }, 10_000, 10_900);
  const scheduled = [
    wait('delay', 'scheduling', 0, 9_000, { lane: SCHEDULER }),
    { ...plan(9_000, 'c', 'default/a', [], []), lane: SCHEDULER },
  ];
  const ofScheduler = { daemon: SCHEDULER };
  const untilPoll = [
    [9_000, 'scheduling'],
    [1_000, ownReasons.poll],
  ];

  test.each([
    ['a wait', step({ kind: 'wait' }, 0, 10_000), [[10_000, ownReasons.wait]]],
    ['a fault', step({ kind: 'fault' }, 0, 10_000), [[10_000, 'the fault was set up']]],
    [
      'a command that works itself',
      step({ kind: 'run', command: 'store defrag' }, 0, 10_000),
      [[10_000, 'the command ran']],
    ],
    ['a command that waits for the cluster', step({ kind: 'run', command: 'wait pod/a' }, 0, 10_000), untilPoll],
    [
      'a quick command',
      step({ kind: 'run', command: 'store defrag' }, 9_700, 10_000),
      [[9_700], [300, ownReasons.work]],
    ],
    ['a condition', until(ofScheduler, 0, 10_000, { momentMs: 9_000 }), untilPoll],
    [
      'one that was true before',
      until(ofScheduler, 9_500, 10_000, { momentMs: 9_000 }),
      [[9_500], [500, ownReasons.poll]],
    ],
    ['one that never held', until(ofScheduler, 0, 10_000, { ignoredProblem: 'no' }), [[10_000, ownReasons.waitInVain]]],
  ])('%s', (_, earlier, parts) => {
    expect(partsUntil(10_000, [earlier, next], scheduled)).toEqual(parts);
  });

  test('a time to a command ends with that command', () => {
    expect(partsUntil(10_000, [step({ kind: 'run', command: 'up' }, 0, 10_000)])).toEqual([
      [10_000, 'the command ran'],
    ]);
  });

  test('leads from a request of the experiment to the action that was running', () => {
    const steps = [
      step({ kind: 'wait' }, 0, 5_000),
      step({ kind: 'apply' }, 5_000, 5_000),
      step({ kind: 'apply' }, 9_000, 9_000),
    ];
    expect(partsOf([request(5_000, 'admin', 'configmaps/default/a')], { steps })).toEqual([[5_000, ownReasons.wait]]);
  });

  test.each([
    ['wait', 'wait'],
    ['assert', 'for'],
  ])('of the kind %s is set by its field %s', (kind, setting) => {
    const steps = [step({ kind }, 0, 10_000), step({ kind: 'stop', name: 'to' }, 10_000, 10_900)];
    const { expectations } = explainedPeriods([], [{ fromMs: 0, toMs: 10_000, step: 'to' }], { steps });
    expect(expectations[0].parts).toEqual([{ ms: 10_000, reason: ownReasons.wait, setting }]);
  });

  test.each([
    ['the first poll has found it true', 10_040, {}, ownReasons.wait],
    ['a later poll has', 10_400, {}, 'scheduling'],
    ['an event tells when it came true', 10_040, { momentMs: 10_040 }, 'scheduling'],
  ])('counts for a condition only if it has not waited itself: %s', (_, endedMs, result, reason) => {
    const steps = [step({ kind: 'wait' }, 0, 10_000), until(ofScheduler, 10_000, endedMs, result)];
    const events = [wait('delay', 'scheduling', 0, endedMs, { lane: SCHEDULER })];
    expect(partsUntil(endedMs, steps, events)).toEqual([[endedMs, reason]]);
  });
});

describe('a fault leads to its step', () => {
  const backOff = wait('retry', 'back-off', 3_000, 10_000, { awaits: 'api' });
  const work = plan(10_000, 'nodes', 'n', [], []);
  const outages = [fault('kill', ['apiserver-1'], 2_000, 6_000)];
  const waited = step({ kind: 'wait' }, 0, 2_000);

  test.each([
    ['a fault', step({ kind: 'fault' }, 2_000, 2_100, { momentMs: 2_000 })],
    ['a command', step({ kind: 'run', command: 'daemon kill apiserver-1' }, 2_000, 2_100)],
  ])('that began it: %s', (_, began) => {
    const steps = [step({ kind: 'fault' }, -10, 0, { momentMs: -10 }), waited, began];
    expect(partsOf([backOff, work], { outages, steps })).toEqual([
      [2_000, ownReasons.wait],
      [4_000, ownReasons.fault],
      [4_000, 'back-off'],
    ]);
  });

  test('that stopped it', () => {
    const steps = [step({ kind: 'wait' }, 0, 6_000), step({ kind: 'stop' }, 6_000, 6_100, { momentMs: 6_000 })];
    expect(partsOf([backOff, work], { outages, steps })[0]).toEqual([6_000, ownReasons.wait]);
  });
});

describe('what the lab sees from outside:', () => {
  const changes = (...names) => names.map((name, index) => becomes(index * 4_000, 'apiserver-1', name));

  test.each([
    [['restarting', 'serving'], ['the daemon started']],
    [['stopping', 'serving'], ['the daemon shut down and started again']],
    [
      ['restarting', 'serving', 'ready'],
      ['the daemon started', 'the API server started until it was ready'],
    ],
    [['ready', 'out-of-memory'], ['the daemon ran until it was out of memory']],
    [['stopping', 'ready'], [undefined]],
  ])('a daemon that is %j', (names, reasons) => {
    const events = changes(...names).toSpliced(1, 0, becomes(1, 'apiserver-1', 'leader'), {
      atMs: 2,
      lane: 'apiserver-1',
      text: '',
    });
    expect(partsOf(events).map(([, reason]) => reason)).toEqual(reasons);
  });

  const failed = 'a write had no answer until it failed';

  test.each([
    ['a write that failed late', 10_000, [], failed],
    ['no write that failed at once', 400, [], undefined],
    [
      'not if the store has logged its timeout',
      10_000,
      [wait('timeout', 'logged', 0, 9_900, { lane: 'store-1' })],
      'logged',
    ],
    ['nor its silence', 10_000, [wait('silence', 'logged', 0, 9_900, { lane: 'store-1' })], 'logged'],
    ['whatever other daemons log', 10_000, [wait('timeout', 'logged', 0, 9_900)], failed],
  ])('%s', (_, afterMs, events, reason) => {
    const writes = { failedMs: [10_000], failedAfterMs: [afterMs] };
    const parts = partsIn(
      explainedPeriods(events, [{ fromMs: 0, toMs: 10_000 }], { writes, steps: [step({ kind: 'wait' }, 0, 10_000)] }),
    );
    expect(parts.map(([, each]) => each).filter((each) => each !== ownReasons.work)).toEqual([reason]);
  });

  test('a short gap between two writes', () => {
    expect(partsIn(explainedPeriods([], [{ fromMs: 0, toMs: 500 }]))).toEqual([[500, ownReasons.nextWrite]]);
  });

  test.each([
    ['a command', 'run', 'admin', 0, 'the command waited to repeat a request that was refused'],
    ['no other step', 'apply', 'admin', 0, undefined],
    ['no request before the command', 'run', 'admin', 1, undefined],
  ])('the repeated request of %s', (_, kind, user, startedMs, reason) => {
    const events = [request(0, user, 'pods/default/a', { isRefused: true }), request(5_000, user, 'pods/default/a')];
    expect(partsOf(events, { steps: [step({ kind, command: 'drain n' }, startedMs, 5_010)] }).at(-1)[1]).toBe(reason);
  });
});

describe('the timers of a story include the wait before', () => {
  const events = [
    wait('delay', 'earlier', 0, 2_000, { lane: SCHEDULER }),
    wait('delay', 'scheduling', 2_000, 9_000, { lane: SCHEDULER }),
  ];
  const condition = { kind: 'daemon', daemon: SCHEDULER };

  test.each([
    ['a condition of a phase, back to the last action', { kind: 'until', phase: 'impact' }, {}, ['scheduling']],
    ['no condition of the set-up', { kind: 'until', phase: 'setup' }, {}, []],
    ['none of the clean-up', { kind: 'until', phase: 'cleanup' }, {}, []],
    ['none that never held', { kind: 'until', phase: 'impact' }, { problem: 'no' }, []],
    ['a condition without a phase', { kind: 'until' }, {}, ['scheduling']],
    ['none of a generated experiment', { kind: 'until' }, {}, [], { kind: 'converged' }],
  ])('%s', (_, fields, result, reasons, first = condition) => {
    const steps = [
      step({ kind: 'until', phase: 'setup', condition: first }, 0, 0),
      step({ kind: 'apply' }, 3_000, 3_010),
      step({ kind: 'wait' }, 3_010, 3_020),
      step({ ...fields, condition }, 3_020, 9_100, { momentMs: 9_000, ...result }),
      step({ kind: 'apply' }, 9_100, 9_200),
    ];
    expect(explainedPeriods(events, [], { steps }).timers.map(({ reason }) => reason)).toEqual(reasons);
  });
});
