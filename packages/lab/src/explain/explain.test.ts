import { describe, expect, test } from 'vitest';
import { waitsOf } from '../record/waits.ts';
import { becomes, explained, fault, MANAGER, partsOf, plan, request, step, wait } from '../testing/run-records.ts';
import { partLines, partsByReason } from './part-lines.ts';

const taint = plan(10_000, 'nodes', 'n', [], ['5'], ['nodes/n']);
const evict = plan(40_000, 'evictions', 'default/a', ['5'], ['6']);
const ofEviction = { controller: 'evictions', key: 'default/a' };
const toleration = wait('delay', 'toleration', 10_000, 40_000, ofEviction);

describe('work and its waits', () => {
  test('leaves unexplained what no record explains', () => {
    expect(partsOf([taint, evict])).toEqual([[40_000]]);
    expect(partsOf([taint, toleration, evict])).toEqual([[10_000], [30_000, 'toleration']]);
  });

  test('names the object of a part, links its event to the write, and keeps its timer', () => {
    const { expectations, events, timers } = explained([taint, toleration, evict]);
    expect(expectations[0].parts[1]).toMatchObject({ setting: '--toleration', object: 'pods/default/a' });
    expect(events[events.at(-1).cause].key).toBe('n');
    expect(timers).toMatchObject([{ reason: 'toleration', hasDecided: true }]);
  });

  test.each([
    ['another key', { key: 'default/b' }],
    ['another controller', { controller: 'jobs' }],
    ['another daemon', { lane: 'scheduler-1' }],
    ['a reset', { isCancelled: true }],
  ])('takes no wait with %s', (_, difference) => {
    const other = wait('delay', 'toleration', 10_000, 40_000, { ...ofEviction, ...difference });
    expect(partsOf([taint, other, evict])).toEqual([[40_000]]);
  });

  test('takes no wait of the daemon for work that has followed its own cause at once', () => {
    const own = wait('delay', 'toleration', 10_000, 39_990, ofEviction);
    expect(partsOf([wait('retry', 'daemon', 0, 40_000), taint, own, evict])).toEqual([
      [10_000],
      [30_000, 'toleration'],
    ]);
  });

  test.each([
    ['the resource that it has read', 'nodes', 40_000, [[10_000], [30_000, 'watch']]],
    ['another resource', 'services', 40_000, [[40_000]]],
    ['that resource, if the work has not followed it', 'nodes', 39_000, [[40_000]]],
  ])('the back-off of a watch of %s', (_, watches, toMs, parts) => {
    expect(partsOf([taint, wait('retry', 'watch', 10_000, toMs, { watches }), evict])).toEqual(parts);
  });

  test("follows a new leader's first work back to its election", () => {
    const events = [wait('silence', 'lease', -8_000, 7_000), becomes(7_000, MANAGER, 'leader'), taint];
    expect(partsOf(events)).toEqual([[7_000, 'lease'], [3_000]]);
  });

  test('follows the first work of a daemon back to its start, also in the same millisecond', () => {
    expect(partsOf([becomes(0, MANAGER, 'restarting'), becomes(10_000, MANAGER, 'serving'), taint])).toEqual([
      [10_000, 'the daemon started'],
    ]);
  });

  test('takes no write that came after the work that has read it', () => {
    const late = plan(40_100, 'nodes', 'n', [], ['7'], ['nodes/n']);
    const read = plan(40_000, 'evictions', 'default/a', ['5', '7'], ['6']);
    const woken = { ...read, wokenBy: ['5'] };
    expect(partsOf([taint, toleration, late, woken])).toEqual([[10_000], [30_000, 'toleration']]);
  });

  test('takes the back-off of any watch for work that has read nothing', () => {
    expect(partsOf([wait('retry', 'watch', 0, 10_000, { watches: 'pods' }), taint])).toEqual([[10_000, 'watch']]);
  });

  test('enters a period where the timer ran out that its check found', () => {
    const ofNode = { controller: 'nodes', key: 'n' };
    const waits = [wait('silence', 'grace', -2_000, 8_000, ofNode), wait('period', 'period', 5_000, 10_000, ofNode)];
    expect(partsOf([...waits, taint])).toEqual([
      [8_000, 'grace'],
      [2_000, 'period'],
    ]);
  });

  test('follows a wait that counts from a timestamp to the work behind that, and not to its late write', () => {
    const ofPod = { lane: 'kubelet-n', controller: 'kubelet', key: 'default/a' };
    const reported = { ...request(9_000, 'system:node:n', 'pods/default/a/status'), wrote: ['5'] };
    const backOff = wait('delay', 'back-off', 4_000, 40_000, { ...ofEviction, causes: ['5'] });
    const outages = [fault('pause', ['apiserver-1'], 1_000, 9_000)];
    expect(partsOf([wait('delay', 'run', 0, 4_000, ofPod), backOff, reported, evict], { outages })).toEqual([
      [4_000, 'run'],
      [36_000, 'back-off'],
    ]);
  });

  test('does not blame what held up a plan after a kubelet had seen its write', () => {
    const ofJob = { controller: 'job', key: 'default/j' };
    const deadline = wait('delay', 'deadline', 0, 28_000, ofJob);
    const answers = wait('timeout', 'answers', 28_000, 28_900, { ...ofJob, awaits: 'api' });
    const deleted = plan(28_900, 'job', 'default/j', [], ['5']);
    const ofPod = { lane: 'kubelet-n', controller: 'kubelet', key: 'default/a' };
    const grace = wait('delay', 'grace', 28_000, 40_000, { ...ofPod, causes: ['5'] });
    const stopped = { ...plan(40_000, 'kubelet', 'default/a', [], []), lane: 'kubelet-n' };
    const outages = [fault('pause', ['apiserver-1'], 2_000, 28_900)];
    expect(partsOf([deadline, answers, grace, deleted, stopped], { outages })).toEqual([
      [28_000, 'deadline'],
      [12_000, 'grace'],
    ]);
  });
});

describe('a back-off, and a fault that ends within it', () => {
  const backOff = (awaits) => wait('retry', 'back-off', 3_000, 10_000, { awaits });
  const blamed = [
    [6_000, 'the fault lasted'],
    [4_000, 'back-off'],
  ];
  const notBlamed = [[3_000], [7_000, 'back-off']];
  const sides = (...both) => ({ sides: both });

  test.each([
    ['the only API server', 'api', fault('kill', ['apiserver-1'], 0, 6_000), blamed],
    ['a quorum of the store', 'api', fault('kill', ['store-1', 'store-2'], 0, 6_000), blamed],
    ['one of three members', 'api', fault('kill', ['store-1'], 0, 6_000), notBlamed],
    ['one frozen member, on which requests hang', 'api', fault('pause', ['store-1'], 0, 6_000), blamed],
    ['another daemon', 'api', fault('kill', ['scheduler-1'], 0, 6_000), notBlamed],
    ['its own link', 'api', fault('partition', [], 0, 6_000, sides([MANAGER], ['apiserver-1'])), blamed],
    [
      'the link of another',
      'api',
      fault('partition', [], 0, 6_000, sides(['scheduler-1'], ['apiserver-1'])),
      notBlamed,
    ],
    [
      'its own requests',
      'api',
      fault('cut-off', ['apiserver-1'], 0, 6_000, { clients: 'serviceaccount/kube-system/a' }),
      blamed,
    ],
    [
      'those of another',
      'api',
      fault('cut-off', ['apiserver-1'], 0, 6_000, { clients: 'user/system:node:n' }),
      notBlamed,
    ],
    [
      'the link of another, while it awaits the network',
      'network',
      fault('partition', [], 0, 6_000, sides(['scheduler-1'], ['apiserver-1'])),
      notBlamed,
    ],
    ['a clock', 'api', fault('clock', ['apiserver-1'], 0, 6_000), notBlamed],
    [
      'the API, while it awaits an object',
      ['configmaps/default/a'],
      fault('kill', ['apiserver-1'], 0, 6_000),
      notBlamed,
    ],
    ['the API, while it awaits nothing', undefined, fault('kill', ['apiserver-1'], 0, 6_000), notBlamed],
    ['a process, while it awaits the network', 'network', fault('pause', ['apiserver-1'], 0, 6_000), notBlamed],
    [
      'its link, while it awaits the network',
      'network',
      fault('partition', [], 0, 6_000, sides([MANAGER], ['apiserver-1'])),
      blamed,
    ],
  ])('a fault of %s', (_, awaits, outage, parts) => {
    expect(partsOf([backOff(awaits), taint], { outages: [outage] })).toEqual(parts);
  });

  test('two faults that together take the quorum count, and the return of a spare member does not', () => {
    const both = [fault('kill', ['store-1'], 0, 6_000), fault('kill', ['store-2'], 0, 99_000)];
    expect(partsOf([backOff('api'), taint], { outages: both })).toEqual(blamed);
    const events = [backOff('api'), becomes(6_200, 'store-1', 'serving'), taint];
    expect(partsOf(events, { outages: both.slice(0, 1) })).toEqual(notBlamed);
  });

  test('the object that it awaits leads to the step that has written it', () => {
    const steps = [step({ kind: 'wait' }, 0, 5_000), step({ kind: 'apply' }, 5_000, 5_010)];
    const events = [backOff(['configmaps/default/a']), request(5_005, 'admin', 'configmaps/default/a'), taint];
    expect(partsOf(events, { steps })).toEqual([
      [5_005, 'the experiment waited'],
      [4_995, 'back-off'],
    ]);
  });

  test('a fault that has delayed the awaited write, but not beyond the back-off, has no part', () => {
    const ready = { ...request(4_000, 'system:node:n', 'pods/default/a/status'), wrote: ['2'] };
    const budget = plan(6_000, 'disruption', 'default/b', ['2'], ['3'], ['poddisruptionbudgets/default/b']);
    const events = [backOff(['poddisruptionbudgets/default/b']), ready, budget, taint];
    expect(partsOf(events, { outages: [fault('pause', [MANAGER], 0, 6_000)] })).toEqual([[4_000], [6_000, 'back-off']]);
  });

  test('a fault that has delayed the awaited write into the back-off has its part', () => {
    const ready = { ...request(1_000, 'system:node:n', 'pods/default/a/status'), wrote: ['2'] };
    const budget = plan(6_000, 'disruption', 'default/b', ['2'], ['3'], ['poddisruptionbudgets/default/b']);
    const events = [backOff(['poddisruptionbudgets/default/b']), ready, budget, taint];
    expect(partsOf(events, { outages: [fault('pause', [MANAGER], 0, 6_000)] })).toEqual(blamed);
  });

  test('a fault that has hidden a later obstacle has no part', () => {
    const ofKey = { controller: 'nodes', key: 'n' };
    const events = [
      wait('retry', 'back-off', 0, 3_000, { ...ofKey, awaits: ['resourcequotas/default/a'] }),
      wait('retry', 'back-off', 3_000, 10_000, { ...ofKey, awaits: 'api' }),
      request(8_000, 'admin', 'resourcequotas/default/a'),
      taint,
    ];
    expect(partsOf(events, { outages: [fault('kill', ['apiserver-1'], 0, 6_000)] })).toEqual([
      [8_000],
      [2_000, 'back-off'],
    ]);
  });

  test('a timeout that awaits nothing counts whole', () => {
    const outages = [fault('kill', ['apiserver-1'], 0, 6_000)];
    expect(partsOf([wait('timeout', 'timeout', 0, 10_000), taint], { outages })).toEqual([[10_000, 'timeout']]);
  });
});

describe('a silence', () => {
  const silence = wait('silence', 'grace', 0, 10_000, { awaits: 'node', controller: 'nodes', key: 'n' });
  const beginsAt = (...outages) => 10_000 - partsOf([silence, taint], { outages }).at(-1)[0];
  const ofNode = (fromMs) => fault('kill-node', ['kubelet-n'], fromMs, 99_000);

  test.each([
    ['the first of two faults of its sender', [ofNode(4_000), fault('pause', ['kubelet-n'], 2_000, 99_000)], 2_000],
    [
      'the fault of its sender, and not an earlier one of the API',
      [fault('pause', ['store-1'], 2_000, 3_000), ofNode(4_000)],
      4_000,
    ],
    [
      'the fault of the API, if its sender has none',
      [fault('kill', ['store-1'], 1_000, 99_000), fault('kill', ['apiserver-1'], 3_000, 9_000)],
      3_000,
    ],
    ['its start, if its sender has failed before', [ofNode(-1_000), fault('pause', ['store-1'], 2_000, 3_000)], 0],
    [
      'the fault of the API, if that of its sender is over',
      [fault('pause', ['kubelet-n'], -9_000, 0), fault('pause', ['store-1'], 2_000, 9_000)],
      2_000,
    ],
    ['its start, if only another node fails', [fault('kill-node', ['kubelet-other'], 4_000, 99_000)], 0],
  ])('counts from %s', (_, outages, fromMs) => {
    expect(beginsAt(...outages)).toBe(fromMs);
  });

  test('of a hollow node counts from its own fault, and not from that of another in the same process', () => {
    const ofHollow = (node, fromMs) => fault('kill-node', [], fromMs, 99_000, { nodes: [node] });
    const hollow = wait('silence', 'grace', 0, 10_000, { awaits: 'node', controller: 'nodes', key: 'h-1' });
    const marked = plan(10_000, 'nodes', 'h-1', [], ['5'], ['nodes/h-1']);
    const outages = [ofHollow('h-2', 2_000), ofHollow('h-1', 4_000)];
    expect(partsOf([hollow, marked], { outages })).toEqual([[4_000], [6_000, 'grace']]);
  });

  test('counts from the election of the daemon that waits', () => {
    const events = [silence, wait('silence', 'lease', 0, 4_000), becomes(4_000, MANAGER, 'leader'), taint];
    expect(partsOf(events)).toEqual([
      [4_000, 'lease'],
      [6_000, 'grace'],
    ]);
  });

  test('of a member is followed back to the retransmission that had started it', () => {
    const events = [
      wait('timeout', 'retransmission', 0, 53_080, { lane: 'store-2', awaits: 'network' }),
      wait('silence', 'election', 53_000, 54_000, { lane: 'store-1', awaits: 'peer' }),
      becomes(54_000, 'store-1', 'leader'),
    ];
    expect(partsOf(events)).toEqual([
      [53_080, 'retransmission'],
      [920, 'election'],
    ]);
  });
});

describe('a period', () => {
  const ofNode = { controller: 'nodes', key: 'n' };
  const period = wait('period', 'period', 2_000, 10_000, ofNode);
  const written = (atMs, object, revision) => ({ ...request(atMs, 'admin', object), wrote: [revision] });
  const checked = (...read) => plan(10_000, 'nodes', 'n', read, ['9'], ['nodes/n']);

  test.each([
    ['the write that its check has found', [written(6_000, 'pods/default/a', '1')], 4_000],
    [
      'the first of two writes to one object',
      [written(4_000, 'pods/default/a', '1'), written(6_000, 'pods/default/a', '2')],
      6_000,
    ],
    ['the last of two objects', [written(4_000, 'pods/default/a', '1'), written(6_000, 'pods/default/b', '2')], 4_000],
    ['its start, if the check before has seen the write', [written(2_000, 'pods/default/a', '1')], 8_000],
    [
      'the first write that the check before has not seen',
      [written(2_000, 'pods/default/a', '1'), written(6_000, 'pods/default/a', '2')],
      4_000,
    ],
    ['its end, if the write came just then', [written(10_000, 'pods/default/a', '1')], undefined],
    ['its start, if a timer ran out before it', [wait('delay', 'earlier', 0, 1_000, ofNode)], 8_000],
    ['its start, whatever other period ends within it', [wait('period', 'other', 0, 6_000)], 8_000],
    ['its start, if its daemon began to lead before it', [becomes(1_000, MANAGER, 'leader')], 8_000],
    ['its start, if its daemon began to lead after it', [becomes(11_000, MANAGER, 'leader')], 8_000],
  ])('counts from %s', (_, events, ms) => {
    const parts = partsOf([period, ...events, checked('1', '2')]);
    expect(parts.find(([, reason]) => reason === 'period')?.[0]).toBe(ms);
  });
});

describe('a queue', () => {
  test.each([
    ['that lasts until the work', 10_000, 40_000, {}, [[10_000], [30_000, 'queue']]],
    ['that lasts beyond the work', 10_000, 90_000, {}, [[10_000], [30_000, 'queue']]],
    ['that has ended long before', 10_000, 30_000, {}, [[40_000]]],
    ['that begins with the work', 40_000, 90_000, {}, [[40_000]]],
    ['of another controller', 10_000, 40_000, { controller: 'jobs' }, [[40_000]]],
  ])('%s', (_, fromMs, toMs, more, parts) => {
    expect(partsOf([taint, wait('queue', 'queue', fromMs, toMs, more), evict])).toEqual(parts);
  });
});

describe('what gives a daemon the API back', () => {
  const backOff = wait('retry', 'back-off', 3_000, 10_000, { awaits: 'api' });
  const ofServer = (more) => wait('delay', 'server', 0, 6_000, { lane: 'apiserver-1', ...more });

  test.each([
    ['the start of the API server', [becomes(6_000, 'apiserver-1', 'serving')], 4_000],
    ['no start before the back-off', [becomes(2_000, 'apiserver-1', 'serving')], 7_000],
    ['no start after it', [becomes(12_000, 'apiserver-1', 'serving')], 7_000],
    ['a wait of the whole API server', [ofServer()], 4_000],
    ['no wait for one key', [ofServer({ key: 'default/a' })], 7_000],
    ['no wait of one watch', [ofServer({ watches: 'pods' })], 7_000],
    ['its own retransmission', [wait('timeout', 'retransmission', 0, 6_000, { awaits: 'network' })], 4_000],
  ])('is %s', (_, events, ms) => {
    expect(partsOf([backOff, ...events, taint]).at(-1)).toEqual([ms, 'back-off']);
  });

  test('is the end of a fault of the daemon itself, also if another of its kind could work', () => {
    const circumstances = { outages: [fault('down', [MANAGER], 0, 6_000)], otherLanes: ['controller-manager-2'] };
    expect(partsOf([backOff, taint], circumstances)[0]).toEqual([6_000, 'the fault lasted']);
  });

  test('is a member whose fault does not leave the others a quorum only while that lasts', () => {
    const outages = [fault('kill', ['store-1'], 0, 6_000), fault('kill', ['store-2'], 7_000, 99_000)];
    expect(partsOf([backOff, taint], { outages })).toEqual([[3_000], [7_000, 'back-off']]);
  });
});

test.each([
  ['before the back-off', 2_000],
  ['after it', 12_000],
])('a write to the awaited object %s has not ended it', (_, atMs) => {
  const backOff = wait('retry', 'back-off', 3_000, 10_000, { awaits: ['configmaps/default/a'] });
  expect(partsOf([backOff, request(atMs, 'admin', 'configmaps/default/a'), taint])).toEqual([
    [3_000],
    [7_000, 'back-off'],
  ]);
});

test.each([
  ['before a back-off counts from the end of a partition', 2_000, 4_000],
  ['within a back-off counts from that write', 5_000, 5_000],
])('the wait for an object that was written %s', (_, atMs, backOffMs) => {
  const backOff = wait('retry', 'back-off', 3_000, 10_000, { awaits: ['configmaps/default/a'] });
  const outages = [fault('partition', [MANAGER, 'apiserver-1'], 0, 6_000)];
  const parts = partsOf([backOff, request(atMs, 'admin', 'configmaps/default/a'), taint], { outages });
  expect(parts.at(-1)).toEqual([backOffMs, 'back-off']);
});

test.each([
  ['deletecollection', 4_000],
  ['create', 7_000],
])('a request to %s the collection of an awaited object leaves %i ms of the back-off', (verb, ms) => {
  const backOff = wait('retry', 'back-off', 3_000, 10_000, { awaits: ['pods/default/b'] });
  expect(partsOf([backOff, request(6_000, 'admin', 'pods/default', { verb }), taint]).at(-1)).toEqual([ms, 'back-off']);
});

describe('a request without a plan answers', () => {
  const KUBELET = 'system:node:n';
  const bound = [wait('delay', 'before the binding', 0, 10_000), plan(10_000, 'binding', 'default/a', [], [])];
  const reported = request(10_100, KUBELET, 'pods/default/a/status');

  test.each([
    ['the last write of another to its object', []],
    ['no write of its own', [request(10_050, KUBELET, 'pods/default/a/status')]],
    ['no later write', [request(10_300, 'admin', 'pods/default/a')]],
  ])('%s', (_, others) => {
    const { expectations, timers } = explained([...bound, ...others, reported]);
    expect(expectations[0].parts.map(({ ms }) => ms)).toEqual([10_000, 100]);
    expect(timers).toMatchObject([{ reason: 'before the binding' }]);
  });

  test('a plan with an earlier revision that was logged after it', () => {
    const deleted = plan(10_001, 'binding', 'default/a', [], ['7']);
    const answer = { ...request(10_000, KUBELET, 'pods/default/a'), wrote: ['8'] };
    expect(partsOf([bound[0], deleted, answer])).toEqual([[10_000, 'before the binding']]);
  });

  test('the plan of its own kubelet for that pod, and none of another controller', () => {
    const ofKubelet = (atMs, controller) => ({ ...plan(atMs, controller, 'default/a', [], []), lane: 'kubelet-n' });
    const started = wait('delay', 'start', 0, 10_000, { lane: 'kubelet-n', controller: 'kubelet' });
    const events = [started, ofKubelet(10_000, 'kubelet'), ofKubelet(10_050, 'proxy'), reported];
    expect(partsOf(events)[0]).toEqual([10_000, 'start']);
  });
});

describe('the timers of a run', () => {
  const countdown = { controller: 'nodes', key: 'h', countdown: { beside: 'node', outcome: 'NotReady' } };

  test('are the waits that have decided, the elections and the countdowns, each once', () => {
    const { timers } = explained([
      wait('delay', 'toleration', 10_000, 40_000, { ...ofEviction, countdown: countdown.countdown }),
      wait('silence', 'election-timeout', 1_000, 2_000, { lane: 'store-1' }),
      wait('retry', 'election-timeout', 1_000, 2_000, { lane: 'store-2', key: 'no election' }),
      wait('silence', 'grace', 0, 5_000, countdown),
      wait('silence', 'without a countdown', 0, 5_000),
      evict,
    ]);
    expect(timers.map(({ setting, subject, hasDecided }) => [setting, subject, hasDecided])).toEqual([
      ['--toleration', 'default/a', true],
      ['--election-timeout', undefined, undefined],
      ['--grace', 'h', undefined],
    ]);
  });

  test.each([
    ['is killed', { outages: [fault('kill', [MANAGER], 8_000, 9_000)] }, 8_000],
    ['exits', { exits: [{ daemon: MANAGER, atMs: 7_000 }] }, 7_000],
    ['is only paused', { outages: [fault('pause', [MANAGER], 8_000, 9_000)] }, undefined],
    ['was killed before', { outages: [fault('kill', [MANAGER], 1_000, 2_000)] }, undefined],
    ['outlives another', { exits: [{ daemon: 'scheduler-1', atMs: 7_000 }] }, undefined],
  ])('have the time of their cancellation if their daemon %s', (_, circumstances, cancelledMs) => {
    const { timers } = explained([wait('silence', 'grace', 5_000, 20_000, countdown), evict], circumstances);
    expect(timers.map((timer) => timer.cancelledMs)).toEqual([cancelledMs]);
  });
});

describe('the parts of a time', () => {
  test('keep two waits of one setting apart', () => {
    const waits = [wait('delay', 'first', 0, 4_000, ofEviction), wait('delay', 'second', 4_000, 40_000, ofEviction)];
    const events = waits.map((each) => ({ ...each, wait: { ...each.wait, setting: 'the same' } }));
    expect(partsOf([...events, evict]).map(([, reason]) => reason)).toEqual(['first', 'second']);
  });

  test('count a very short first one with the next', () => {
    expect(partsOf([wait('delay', 'toleration', 50, 40_000, ofEviction), evict])).toEqual([[40_000, 'toleration']]);
  });

  test('add up to the whole, although each is rounded', () => {
    const ends = [0, 1_000.4, 2_000.8, 40_000];
    const waits = ends.slice(1).map((toMs, index) => wait('delay', `wait ${index}`, ends[index], toMs, ofEviction));
    expect(partsOf([...waits, evict]).map(([ms]) => ms)).toEqual([1_000, 1_000, 38_000]);
  });
});

test('a drain names the budget that has held it, and goes on to what has freed that', () => {
  const budget = 'poddisruptionbudgets/default/web';
  const eviction = (atMs, more) => request(atMs, 'admin', 'pods/default/a/eviction', more);
  const events = [
    eviction(0, { isRefused: true, budget }),
    wait('delay', 'probe', 0, 7_000, { controller: 'budgets', key: 'default/web' }),
    eviction(5_000, { isRefused: true, budget }),
    plan(7_000, 'budgets', 'default/web', [], ['7'], [budget]),
    // It answers the eviction, which is logged only with its own answer.
    plan(10_002, 'budgets', 'default/web', [], ['9'], [budget]),
    eviction(10_004, { receivedMs: 10_000 }),
  ];
  const [{ parts }] = explained(events, { steps: [step({ kind: 'run', command: 'drain n' }, 0, 10_010)] }).expectations;
  expect(parts).toMatchObject([
    { ms: 7_000, reason: 'probe' },
    { ms: 3_004, setting: 'minAvailable or maxUnavailable', object: budget },
  ]);
});

test('waitsOf joins the records of one wait, and keeps its cancellation', () => {
  const record = (atMs, leftMs, more) => ({
    atMs,
    lane: MANAGER,
    wait: { kind: 'delay', reason: 'r', ms: 5_000, leftMs, ...more },
  });
  const waits = waitsOf([record(1_000, 4_000), record(3_000, 2_000, { isCancelled: true }), record(9_000, -1_000)]);
  expect(waits.map(({ fromMs, toMs, cancelledMs }) => [fromMs, toMs, cancelledMs])).toEqual([
    [0, 5_000, 3_000],
    [3_000, 8_000, undefined],
  ]);
});

describe('on the official programs', () => {
  const line = (atMs, text, details, lane = MANAGER) => ({ atMs, lane, kind: 'other', text, details });
  const ofController = (atMs, object) => request(atMs, 'system:serviceaccount:kube-system:a', object);

  test('the log proves a grace period, and the taint a toleration', () => {
    const node = { metadata: { name: 'n' } };
    const tainted = { ...node, spec: { taints: [{ effect: 'NoExecute' }] } };
    const pod = { metadata: { namespace: 'default', name: 'a' }, spec: { nodeName: 'n' } };
    const events = [
      line(45_000, "Node hasn't been updated: n", ['duration: 50.002s']),
      ofController(45_010, 'nodes/n'),
      line(65_010, 'Deleting pod: default/a', ['controller: taint-eviction-controller']),
      ofController(65_020, 'pods/default/a'),
      ofController(65_030, 'pods/default'),
    ];
    const changes = { pods: [{ atMs: 0, after: pod }], nodes: [{ atMs: 45_015, before: node, after: tainted }] };
    expect(partsOf(events, { changes, isOfficial: true })).toEqual([
      [45_015, "the node's Lease was not renewed"],
      [20_015, 'the pod tolerated the taint'],
    ]);
  });

  test.each([
    ['its own last renewal', -2_000, [[10_000, 'the leader tried in vain to renew its Lease']]],
    ["no other leader's renewal just before", 9_000, [[10_000]]],
  ])('the exit of a leader counts from %s', (_, renewedMs, parts) => {
    const lease = { metadata: { namespace: 'kube-system', name: 'kube-scheduler' } };
    const events = [line(10_000, 'leaderelection lost', [], 'scheduler-1'), line(10_000, 'exits', [], 'scheduler-1')];
    expect(partsOf(events, { changes: { leases: [{ atMs: renewedMs, after: lease }] }, isOfficial: true })).toEqual(
      parts,
    );
  });

  test.each([
    [
      'only since the node was first tainted',
      'taint-eviction-controller',
      true,
      [30_000, 'the pod tolerated the taint'],
    ],
    ['nothing on a node without a taint', 'taint-eviction-controller', false, [40_000]],
    ['nothing if another controller deletes it', 'pod-garbage-collector', true, [40_000]],
  ])('a pod has tolerated %s', (_, controller, isTainted, last) => {
    const node = (name, isEvicting = isTainted) => ({
      metadata: { name },
      spec: { taints: isEvicting ? [{ effect: 'NoExecute' }] : [] },
    });
    const pods = [{ atMs: 0, after: { metadata: { namespace: 'default', name: 'a' }, spec: { nodeName: 'n' } } }];
    const nodes = [
      { atMs: 10_000, before: node('n', false), after: node('n') },
      { atMs: 20_000, before: node('n'), after: node('n') },
      { atMs: 30_000, before: node('other', false), after: node('other', true) },
    ];
    const events = [
      line(40_000, 'Deleting pod: default/a', [`controller: ${controller}`]),
      ofController(40_000, 'pods/default/a'),
    ];
    expect(partsOf(events, { changes: { pods, nodes }, isOfficial: true }).at(-1)).toEqual(last);
  });

  describe('a member that campaigns has heard no leader', () => {
    const ofStore = (fromMs) => fault('pause', ['store-2'], fromMs, 99_000);
    const changed = (atMs, lane, kind = 'leader') => ({ ...line(atMs, 'follower in term 2', [], lane), kind });

    test.each([
      ['since the last fault of the store', [], [ofStore(2_000), ofStore(8_500), ofStore(11_000)], [8_500]],
      ['since no fault of another daemon', [], [ofStore(8_500), fault('kill', [MANAGER], 9_000, 99_000)], [8_500]],
      ['for an unknown time without a fault', [], [], []],
      ['for an unknown time if it has found one since', [changed(9_000, 'store-1')], [ofStore(8_500)], []],
      ['since the fault, if it had found one before', [changed(1_000, 'store-1')], [ofStore(8_500)], [8_500]],
      [
        'since the fault, whatever else is logged',
        [changed(9_000, 'store-3'), changed(9_000, 'store-1', 'other')],
        [ofStore(8_500)],
        [8_500],
      ],
    ])('%s', (_, before, outages, startsMs) => {
      const campaign = { ...line(10_000, 'preCandidate in term 2', [], 'store-1'), kind: 'leader' };
      const { timers } = explained([...before, campaign], { outages, isOfficial: true });
      expect(timers.map(({ fromMs }) => fromMs)).toEqual(startsMs);
    });
  });

  test.each([
    ['that was released', '', 'kube-scheduler', 'became leader'],
    ['of another daemon', 'a', 'kube-controller-manager', 'became leader'],
    ['beside another line of the log', 'a', 'kube-scheduler', 'at work'],
  ])('a Lease %s proves nothing', (_, holder, name, text) => {
    const lease = (holderIdentity) => ({
      metadata: { namespace: 'kube-system', name },
      spec: { holderIdentity, leaseDurationSeconds: 15 },
    });
    const leases = [
      { atMs: 1_000, before: lease('a'), after: lease(holder) },
      { atMs: 18_000, before: lease(holder), after: lease('b') },
    ];
    const events = [line(18_000, text, [], 'scheduler-1'), line(18_000, 'goes on', [], 'scheduler-1')];
    expect(partsOf(events, { changes: { leases }, isOfficial: true })).toEqual([[18_000]]);
  });

  test.each([
    ['a request answers a write of the same millisecond', 10_000, ofController, true],
    ['and one of half a second before', 10_500, ofController, true],
    ['but no earlier one', 10_501, ofController, false],
    ['and a line of the log answers none', 10_100, (atMs) => line(atMs, 'at work', [], 'scheduler-1'), false],
  ])('%s', (_, atMs, event, isLinked) => {
    const events = [
      wait('delay', 'before', 0, 10_000, { lane: 'kubelet-n' }),
      request(10_000, 'system:node:n', 'nodes/n'),
    ];
    const [first] = partsOf([...events, event(atMs, 'pods/default/a')], { isOfficial: true });
    expect(first[1] === 'before').toBe(isLinked);
  });

  test('requests in quick succession are not called work, since they may have been throttled', () => {
    const events = Array.from({ length: 20 }, (_, index) => ofController(200 * (index + 1), `pods/default/${index}`));
    expect(partsOf(events, { isOfficial: true })).toEqual([[4_000]]);
  });

  test.each([
    ['a standby', [], [[14_000, "the leader's Lease was not renewed"], [4_000]]],
    [
      'one that has started since',
      [line(2_000, 'waiting for the Lease', [], 'scheduler-1')],
      [[2_000], [15_000, "the leader's Lease was not renewed"], [1_000]],
    ],
  ])('a Lease proves its duration for %s, and not the time until that has noticed', (_, before, parts) => {
    const lease = (holderIdentity) => ({
      metadata: { namespace: 'kube-system', name: 'kube-scheduler' },
      spec: { holderIdentity, leaseDurationSeconds: 15 },
    });
    const leases = [
      { atMs: -9_000, before: lease('earlier'), after: lease('a') },
      { atMs: -1_000, before: lease('a'), after: lease('a') },
      { atMs: 18_000, before: lease('a'), after: lease('b') },
    ];
    const elected = { ...becomes(18_000, 'scheduler-1', 'leader'), text: 'became leader' };
    const events = [...before, elected, line(18_000, 'at work', [], 'scheduler-1')];
    expect(partsOf(events, { changes: { leases }, isOfficial: true })).toEqual(parts);
  });
});

test('partLines adds up many parts, and moves a setting that has no room to the next line', () => {
  const turn = [{ ms: 6_000, reason: 'timed out', setting: 'timeout' }, { ms: 500 }];
  const parts = Array.from({ length: 6 }, () => turn).flat();
  expect(partLines(parts)).toEqual(['      36s  timed out, 6 times  timeout', '       3s  not known, 6 times']);
  expect(partLines(turn, 10).at(-1)).toBe('    500ms  not known');
  expect(partLines(turn, 25)).toEqual(['       6s  timed out', '             timeout', '    500ms  not known']);
});

test('partLines shows up to ten parts in their order', () => {
  const parts = Array.from({ length: 10 }, (_, index) => ({
    ms: 1_000,
    reason: index % 2 ? 'odd' : 'even',
    object: 'a',
  }));
  expect(partLines(parts)).toHaveLength(10);
  expect(partLines(parts)[0]).toBe('       1s  even  a');
});

test('a sum of parts keeps an object that all of them have, and a line shows it from a second on', () => {
  const part = (ms, object) => ({ ms, reason: 'ran', setting: 'command', object });
  expect(partLines(partsByReason([part(600, 'a'), part(600, 'a')]))).toEqual(['     1.2s  ran  command, a']);
  expect(partLines(partsByReason([part(600, 'a'), part(600, 'b')]))).toEqual(['     1.2s  ran  command']);
  expect(partLines([part(600, 'a')])).toEqual(['    600ms  ran  command']);
});
