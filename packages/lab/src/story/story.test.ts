import { describe, expect, test } from 'vitest';
import { renderReport } from '../report/render-report.ts';
import { bandsOf } from './bands.ts';
import { overloadCaveat } from './caveat.ts';
import { tellStory } from './story.ts';

const every = (stepMs, fromMs, toMs) => Array.from({ length: (toMs - fromMs) / stepMs }, (_, i) => fromMs + i * stepMs);
const outage = (kind, members, fromMs = 1000, toMs = 8000, more = {}) => ({
  what: `${kind} it`,
  kind,
  members,
  fromMs,
  toMs,
  ...more,
});
const logs = (atMs, lane, kind, text, ...details) => ({ atMs, lane, kind, text, details });
function plan(atMs, lane, text, cause, ...details) {
  const [controller, key] = text.split(/:? /);
  return { atMs, lane, kind: 'plan', text, controller, key, details, cause };
}
const audited = (atMs, request) => ({ atMs, lane: 'apiserver-1', kind: 'request', text: 'a request', request });
const span = (lane, what, fromMs, toMs, good = true) => ({ lane, what, good, fromMs, toMs });
const record = (more) => ({
  title: 'A run',
  startedMs: 0,
  endedMs: 10_000,
  steps: [],
  expectations: [],
  invariants: [],
  events: [],
  spans: [],
  effects: [],
  faults: [],
  timers: [],
  exits: [],
  outages: [outage('kill', ['store-1'])],
  writes: { acknowledgedMs: every(100, 0, 10_000), failedMs: [] },
  ...more,
});
const told = (more, ...phases) =>
  tellStory(record(more))
    .episodes.flatMap(({ statements }) => statements)
    .filter(({ phase }) => phases.length === 0 || phases.includes(phase))
    .map(({ phase, atMs, lane, text }) => `${phase} ${atMs} ${lane}: ${text}`);

test('a partitioned Raft leader', () => {
  const sides = [['store-1'], ['store-2', 'store-3']];
  expect(
    told({
      outages: [outage('partition', sides.flat(), 1000, 8000, { sides })],
      steps: [{ what: 'end "cut"', startedMs: 7900, endedMs: 8001 }],
      events: [
        logs(0, 'store-1', 'leader', 'leader in term 1'),
        logs(2000, 'store-2', 'leader', 'preCandidate in term 1'),
        logs(2010, 'store-2', 'leader', 'leader in term 2'),
        logs(2020, 'store-3', 'leader', 'follower in term 2', 'leader: 2'),
        logs(2500, 'store-1', 'leader', 'follower in term 1', 'leader: 0'),
        logs(7940, 'store-1', 'leader', 'follower in term 2', 'leader: 0'),
        logs(7950, 'store-1', 'leader', 'follower in term 2', 'leader: 2'),
      ],
      spans: [span('store-1', 'leads, term 1', 0, 2500), span('store-2', 'leads, term 2', 2010, 10_000)],
      writes: { acknowledgedMs: [...every(100, 0, 1100), ...every(100, 2600, 10_000)], failedMs: [2500] },
    }),
  ).toEqual([
    'fault 1000 store-1: A partition separates store-1 from store-2, store-3.',
    'impact 1000 writes: The API acknowledged no write for 1.6s. 1 write of the lab failed.',
    'detection 2000 store-2: Knows no leader, and asks the other members for pre-votes.',
    'reaction 2010 store-2: Wins the election, and is the Raft leader of term 2.',
    'reaction 2010 store-1: Has not stepped down, so for 490ms both it and store-2 believe that they lead.',
    'detection 2500 store-1: Steps down as the Raft leader, and is a follower in term 1.',
    'recovery 2600 writes: Writes are acknowledged again.',
    'recovery 7950 store-1: Follows the leader of term 2.',
    'recovery 8000 store-1: The fault “partition it” ends, having lasted 7s.',
  ]);
});

describe('a dead node', () => {
  const run = {
    outages: [outage('kill-node', ['kubelet-a'], 1000, 8000, { what: 'kill-node a' })],
    events: [
      plan(100, 'manager', 'deployment-controller d: new', undefined, 'create replicasets/x/r → 1'),
      plan(
        5000,
        'manager',
        'node-lifecycle-controller a: no heartbeat for 4011 ms',
        0,
        'mark-not-ready pods/x/old → 2',
        'taint nodes/a → 3',
      ),
      plan(7000, 'manager', 'taint-eviction-controller x/old: its toleration expired', 1, 'delete pods/x/old'),
      plan(7010, 'scheduler', 'scheduler x/new: b is best', 4, 'bind pods/x/new'),
      plan(7020, 'manager', 'replicaset-controller x/r: 0 of 1 replicas exist', 2, 'create pods/x/new → 4'),
      plan(7030, 'manager', 'job-controller x/unrelated: it is due', 0, 'create pods/x/job → 5'),
    ],
    spans: [
      span('node a', 'NotReady', 5000, 9000, false),
      span('node a', 'Ready', 9000, 10_000),
      span('pod job', 'ready on b', 7100, 10_000),
      span('pod new', 'ready on b', 7200, 10_000),
    ],
  };

  test('its story has causes before effects, and no decision that merely came later', () => {
    expect(told(run, 'fault', 'detection', 'reaction', 'recovery')).toEqual([
      'fault 1000 kubelet-a: a loses power, and with it kubelet-a.',
      'detection 5000 manager: Has had no heartbeat from a for 4s, and marks it NotReady.',
      'reaction 5000 manager: Taints a, and marks 1 pod not ready.',
      'reaction 7000 manager: Evicts 1 pod: its toleration expired.',
      'reaction 7020 manager: The replicaset-controller creates pods/x/new: 0 of 1 replicas exist.',
      'reaction 7020 scheduler: The scheduler binds pods/x/new to b.',
      'recovery 7200 pod new: The new pod is ready on b.',
      'recovery 8000 kubelet-a: The fault “kill-node a” ends, having lasted 7s.',
      'recovery 9000 node a: Ready again: a.',
    ]);
  });

  test('its story binds the pod whose creation it has told, although another was bound first', () => {
    const binds = (atMs, pod) => ({
      ...plan(atMs, 'scheduler', `scheduler x/${pod}: b is best`, 4, `bind pods/x/${pod}`),
      read: [],
    });
    const events = [...run.events.with(3, binds(7010, 'other')), binds(7040, 'new')];
    expect(told({ ...run, events }, 'reaction').at(-1)).toContain('binds pods/x/new');
  });

  test('the chain shown first is the one from the fault', () => {
    expect(tellStory(record(run)).episodes[0].chainEnd).toBe(3);
  });
});

const elected = logs(4000, 'manager-2', 'leader', 'became leader', 'lease: l');
const takesOver = 'detection 4000 manager-2: Finds the Lease l expired or free, and takes it.';
const request = (atMs) => audited(atMs, { user: 'admin', verb: 'create', path: 'namespaces/n' });
const account = (cause) =>
  plan(6000, 'manager-2', 'accounts n: none exists', cause, 'create serviceaccounts/n/default → 9');
const managerKilled = [outage('kill', ['manager-1'])];

test.each([
  ['nothing is logged', {}, []],
  ['an election before the fault', { events: [logs(500, 'store-2', 'leader', 'leader in term 2')] }, []],
  ['a member that never led follows', { events: [logs(2000, 'store-2', 'leader', 'follower in term 2')] }, []],
  [
    'only a warning',
    { events: [logs(2000, 'dns', 'problem', 'lookup failed', 'timeout')] },
    ['detection 2000 dns: Logs the first warning: lookup failed (timeout).'],
  ],
  ['a killed daemon returns and leads', { outages: [outage('kill', ['manager-2'])], events: [elected] }, []],
  ['a Lease changes hands after a fault elsewhere', { events: [elected] }, []],
  [
    'work waited for a leader',
    { outages: managerKilled, events: [request(2000), elected, account(0)] },
    [
      takesOver,
      'reaction 6000 manager-2: Catches up as the new leader. The accounts creates serviceaccounts/n/default: none exists.',
    ],
  ],
  [
    'work came after the election',
    { outages: managerKilled, events: [elected, request(5000), account(1)] },
    [takesOver],
  ],
  [
    'a stale Binding',
    { events: [audited(2000, { user: 's', verb: 'create', path: 'pods/x/p/binding', isRefused: true, code: 409 })] },
    ['reaction 2000 apiserver-1: Refuses a Binding for pod x/p with 409 Conflict.'],
  ],
])('detection and reaction: %s', (_, run, wanted) => {
  expect(told(run, 'detection', 'reaction')).toEqual(wanted);
});

test.each([
  ['nothing', {}, []],
  [
    'writes that never resume',
    { writes: { acknowledgedMs: [500, 2000, 2100], failedMs: [] } },
    ['impact 2100 writes: The API acknowledged no write for 7.9s.'],
  ],
  [
    'failures during the set-up',
    { traffic: { acknowledgedMs: [2000, 3000], failedMs: [500] } },
    ['impact 1000 traffic: The application answered all of 2 requests.'],
  ],
  [
    'no recovery in one answer',
    { traffic: { acknowledgedMs: [1500, 4100, 3000], failedMs: [4000, 2000] } },
    ['impact 2000 traffic: 2 of 3 requests to the application failed, within 2s.'],
  ],
  [
    'requests that fail for a while',
    {
      traffic: {
        acknowledgedMs: [1500, ...Array.from({ length: 20 }, (_, index) => 4100 + 50 * index), 3000],
        failedMs: [4000, 2000],
      },
    },
    [
      'impact 2000 traffic: 2 of 3 requests to the application failed, within 2s.',
      'recovery 4100 traffic: The application answers every request again.',
    ],
  ],
  [
    'requests that fail to the end',
    { traffic: { acknowledgedMs: [], failedMs: [2000, 9000] } },
    ['impact 2000 traffic: 2 of 2 requests to the application failed, within 7s.'],
  ],
])('users feel %s', (_, run, wanted) => {
  expect(told({ ...run, outages: [outage('kill', ['store-1'], 1000, 10_000)] }, 'impact', 'recovery')).toEqual(wanted);
});

test.each([
  [
    'overlap',
    [
      [1000, 5000],
      [4000, 6000],
    ],
    [1000],
    0,
  ],
  [
    'follow each other',
    [
      [5000, 6000],
      [1000, 2000],
    ],
    [1000, 5000],
    0,
  ],
  ['are many', every(1000, 1000, 9000).map((atMs) => [atMs, atMs + 1]), every(1000, 1000, 7000), 2],
])('episodes of faults that %s', (_, times, starts, untold) => {
  const story = tellStory(record({ outages: times.map((each) => outage('pause', ['a'], ...each)) }));
  expect([story.episodes.map(({ fromMs }) => fromMs), story.untold]).toEqual([starts, untold]);
});

test('a recovery names the repair and the last change of leader', () => {
  const steps = [
    { what: 'wherry store recover (is refused)', startedMs: 1500, endedMs: 2000 },
    { what: 'wherry store recover --yes', startedMs: 2500, endedMs: 3000 },
  ];
  expect(told({ steps, events: [elected, { ...elected, atMs: 9000 }] }, 'recovery')).toEqual([
    'recovery 3000 lab: An operator has run “wherry store recover”.',
    'recovery 8000 store-1: The fault “kill it” ends, having lasted 7s.',
    'recovery 9000 manager-2: Takes the Lease l.',
  ]);
});

test('without an outage, the story starts at the action that the first measurement follows', () => {
  const steps = [
    { what: 'apply Pod a', startedMs: 100, endedMs: 200 },
    { what: 'wherry create namespace n', startedMs: 1900, endedMs: 2100 },
    { what: 'until it exists', startedMs: 2100, endedMs: 2200, isOrigin: true },
  ];
  expect(told({ outages: [], steps, events: [request(2000), account(0)] }, 'fault', 'reaction')).toEqual([
    'fault 1900 lab: wherry create namespace n',
    'reaction 6000 manager-2: The accounts creates serviceaccounts/n/default: none exists.',
  ]);
  expect(told({ outages: [], steps: steps.slice(0, 2) })).toEqual([]);
});

test.each([
  [{ kind: 'partition', sides: [['a'], ['b']] }, ['a side A: cannot reach b', 'b side B: cannot reach a']],
  [
    { kind: 'partition', sides: [['a'], ['b']], oneWay: true },
    ['a side A: cannot send to b', 'b side B: cannot hear a'],
  ],
  [{ kind: 'pause', members: ['a'] }, ['a frozen']],
  [{ what: 'something', kind: 'unknown', members: ['a'] }, ['a something']],
])('the bands of %j', (given, wanted) => {
  expect(bandsOf(given).map(({ lane, label }) => `${lane} ${label}`)).toEqual(wanted);
});

test('a report carries its story, and text from the cluster cannot end the script element', () => {
  const html = renderReport(record({ events: [logs(2000, 'dns', 'problem', '</script>')] }), { css: '', scripts: [] });
  const { story } = JSON.parse(/id="run">(.*?)<\/script>/s.exec(html)[1]);
  expect(story.episodes[0].statements[1].text).toContain('</script>');
});

test('steps with a phase make one story, without set-up, failed steps, or what answers the repair', () => {
  const step = (what, startedMs, more) => ({ what, startedMs, endedMs: startedMs + 100, ...more });
  const preempts = (atMs, pod, victim) =>
    plan(
      atMs,
      'scheduler-1',
      `scheduler a/${pod}: priority 9 preempts 1 lower-priority pods`,
      undefined,
      `delete pods/a/${victim}`,
    );
  const run = {
    outages: [outage('kill', ['apiserver-1'], 100, 200)],
    steps: [
      step('apply it', 1000, { phase: 'fault', note: 'A change.' }),
      step('until down', 2000, { phase: 'impact', note: 'Down.' }),
      step('wherry undo', 5000, { phase: 'recovery' }),
      step('until up', 6000, { phase: 'recovery', note: 'Up.', problem: 'not within 100 ms' }),
    ],
    events: [
      logs(1100, 'apiserver-1', 'problem', 'request failed', 'failed calling webhook "a.example": timeout'),
      logs(1200, 'apiserver-1', 'problem', 'request failed', 'etcdserver: mvcc: database space exceeded'),
      logs(1300, 'dns', 'problem', 'list or watch failed', 'reason: certificate has expired'),
      plan(1400, 'kubelet-node-1', 'kubelet a/b: Container c failed startup probe'),
      preempts(1500, 'new', 'one'),
      preempts(1600, 'next', 'two'),
      preempts(5500, 'repaired', 'new'),
    ],
  };
  expect(told(run).filter((line) => !line.includes(' writes: '))).toEqual([
    'fault 1000 lab: A change.',
    'detection 1100 apiserver-1: Cannot call the webhook "a.example", and refuses the request.',
    'detection 1200 apiserver-1: Gets “database space exceeded” from the store, and refuses the write.',
    'detection 1300 dns: Cannot connect to the API server, whose certificate has expired.',
    'detection 1400 kubelet-node-1: Finds that c in pod a/b has failed its startup probe, and kills it.',
    'reaction 1500 scheduler-1: Preempts to make room for a/new with priority 9, and preempts 1 more time: 2 pods deleted in all.',
    'impact 2100 lab: Down.',
    'recovery 5000 lab: wherry undo',
  ]);
});

test('the wait for the last answers after a run is no outage', () => {
  const steps = [{ what: 'wait 1s', startedMs: 4000, endedMs: 5000 }];
  const writes = { acknowledgedMs: every(100, 0, 5200), failedMs: [] };
  expect(told({ steps, writes }, 'impact')).toEqual([]);
});

test('a gap in the writes is not blamed on a fault that no write passes', () => {
  const writes = { acknowledgedMs: [...every(100, 0, 3000), ...every(100, 6000, 10_000)], failedMs: [] };
  const felt = (fault) => told({ writes, outages: [fault] }, 'impact').join();
  const cut = (...sides) => outage('partition', sides.flat(), 1000, 8000, { sides });
  expect(felt(outage('pause', ['scheduler-1']))).toBe('');
  expect(felt(cut(['scheduler-1'], ['apiserver-1']))).toBe('');
  expect(felt(cut(['store-1'], ['apiserver-1']))).toContain('no write for 3.1s');
});

test('a violated invariant is told once, after the last fault', () => {
  const invariants = [{ what: 'no acknowledged write is lost', problems: ['a is gone\nat length', 'b is gone'] }];
  const outages = [outage('kill', ['store-1'], 1000, 2000), outage('kill', ['store-2'], 3000, 4000)];
  expect(told({ invariants, outages }).filter((line) => line.includes(' lab: '))).toEqual([
    'impact 3000 lab: In this run it is not true that no acknowledged write is lost: a is gone, and 1 more.',
  ]);
});

const step = (what, startedMs, endedMs, phase, note) => ({ what, startedMs, endedMs, phase, note });

test('the faults of the set-up and the clean-up are neither told nor drawn', () => {
  const run = {
    outages: [outage('kill', ['a'], 100, 200), outage('kill', ['b'], 1000, 3000), outage('kill', ['c'], 5000, 6000)],
    steps: [
      step('kill a', 100, 300, 'setup', 'Calm.'),
      step('kill b', 1000, 1000),
      step('until bad', 1000, 3000, 'impact', 'Bad.'),
      step('kill c', 4900, 5000, 'cleanup'),
    ],
  };
  expect(told(run)).toEqual([
    'fault 1000 b: b is killed (kill it).',
    'impact 3000 lab: Bad.',
    'recovery 3000 b: The fault “kill it” ends, having lasted 2s.',
  ]);
  const html = renderReport(record(run), { css: '', scripts: [] });
  expect(JSON.parse(/id="run">(.*?)<\/script>/s.exec(html)[1])).toMatchObject({
    story: { setup: 'Calm.' },
    bands: [{ lane: 'b' }],
  });
});

test('waiting for a recovery is no repair, so what daemons do meanwhile is told', () => {
  const steps = [step('wherry create', 1900, 2100, 'fault'), step('until well', 2100, 7000, 'recovery')];
  expect(told({ outages: [], steps, events: [request(2000), account(0)] }, 'reaction')).toEqual([
    expect.stringContaining('creates serviceaccounts'),
  ]);
});

test.each([
  [{}, true],
  [{ official: { etcd: '3.5' } }, true],
  [{ outages: [], curves: [{ kind: 'queue', points: [[0, 500]] }] }, true],
  [{ outages: [] }, false],
  [{ simulated: true }, false],
  [{ official: { 'kube-apiserver': '1.34' } }, false],
])("only an overload of Wherry's processes has a caveat: %j", (more, has) => {
  const run = record({ failures: 'upstream', outages: [outage('limit-cpu', ['apiserver-1'])], ...more });
  expect(overloadCaveat(run) !== undefined).toBe(has);
});

test.each([
  ['a read that was under way', [{ fromMs: 2990, failedMs: 6990, toMs: 9000 }], [3000, 9000]],
  [
    'reads that recovered from the first fault',
    [
      { fromMs: 1100, toMs: 2000 },
      { fromMs: 3100, toMs: 9000 },
    ],
    [1100, 2000, 3100, 9000],
  ],
])('tells the reads that a second fault stops after that fault: %s', (_, failedReads, times) => {
  const outages = [outage('kill', ['store-1']), outage('kill', ['store-2'], 3000)];
  const [{ statements }] = tellStory(record({ outages, failedReads })).episodes;
  expect(statements.filter(({ lane }) => lane === 'reads').map(({ atMs }) => atMs)).toEqual(times);
  expect(statements.map(({ text }) => text).join(' ')).toMatch(/store-2 is killed.*no consistent read.*reads again/);
});

test("does not take one client's pause for an outage of several API servers", () => {
  const writes = { acknowledgedMs: every(100, 5000, 10_000), failedMs: [] };
  const [{ statements }] = tellStory(record({ writes, lanes: ['apiserver-1', 'apiserver-2'] })).episodes;
  expect(statements[1].text).toBe('A client that was already connected could not write for 4s.');
});

test('what works again before the last impact that the experiment names is no recovery yet', () => {
  const run = (impactMs) => ({
    steps: [step('kill it', 1000, 1000, 'fault'), step('until bad', 1000, impactMs, 'impact', 'Bad.')],
    writes: { acknowledgedMs: [...every(100, 0, 1100), ...every(100, 3000, 10_000)], failedMs: [2500] },
  });
  expect(told(run(2000))).toContain('recovery 3000 writes: Writes are acknowledged again.');
  expect(told(run(6000))).toContain('reaction 3000 writes: Writes are acknowledged again.');
});

const exits = (atMs, lane) => logs(atMs, lane, 'leader', 'leaderelection lost');
const silent = (atMs, node, ...pods) =>
  plan(
    atMs,
    'manager',
    `node-lifecycle-controller ${node}: no heartbeat for 4000 ms`,
    undefined,
    ...pods.map((pod) => `mark-not-ready pods/x/${pod}`),
    `taint nodes/${node}`,
  );
const evicts = (atMs, pod) =>
  plan(atMs, 'manager', `taint-eviction-controller x/${pod}: late`, undefined, `delete pods/x/${pod}`);
const readyAgain = (node, atMs) => [
  span(`node ${node}`, 'NotReady', 1500, atMs, false),
  span(`node ${node}`, 'Ready', atMs, 10_000),
];

test.each([
  [
    'exits',
    { events: [exits(2000, 'manager-1'), exits(2600, 'scheduler-1')] },
    [
      'detection 2000 manager-1: Has not renewed its Lease in time, and exits.',
      'detection 2600 scheduler-1: Has not renewed its Lease in time, and exits.',
    ],
  ],
  [
    'nodes',
    { events: [silent(2000, 'a', 'p'), silent(2010, 'b', 'q'), silent(7000, 'a'), silent(7000, 'c', 'r')] },
    [
      'detection 2000 manager: Has had no heartbeat from a for 4s, and marks it NotReady. The last one came 3s before the fault. The same happens to b.',
      'reaction 2000 manager: Taints a, b, and marks 2 pods not ready.',
      'detection 7000 manager: Has had no heartbeat from c for 4s, and marks it NotReady.',
      'reaction 7000 manager: Taints c, and marks 1 pod not ready.',
    ],
  ],
  [
    'evictions',
    { events: [evicts(2000, 'p'), evicts(2800, 'q'), evicts(3600, 'r'), evicts(7000, 's')] },
    ['reaction 2000 manager: Evicts 3 pods: late. This takes 1.6s.', 'reaction 7000 manager: Evicts 1 pod: late.'],
  ],
  [
    'nodes that return',
    { spans: [...readyAgain('a', 2000), ...readyAgain('b', 2100), ...readyAgain('c', 7000)] },
    ['recovery 2000 node a: Ready again: a, b.', 'recovery 7000 node c: Ready again: c.'],
  ],
])('only what is close in time shares a statement: %s', (_, run, wanted) => {
  const outages = [outage('kill', ['store-1'], 1000, 10_000)];
  expect(told({ ...run, outages }, 'detection', 'reaction', 'recovery')).toEqual(wanted);
});

test('a condition is told at its event, and an assertion at its start', () => {
  const steps = [
    { ...step('until bad', 1000, 3000, 'impact', 'Bad.'), momentMs: 2200 },
    step('for 4s: bad', 3000, 7000, 'impact', 'It stays bad'),
    { ...step('until served', 7000, 7001, 'impact', 'Still served.'), momentMs: 500 },
  ];
  expect(told({ steps, events: [evicts(3000, 'p')] }).filter((line) => / (lab|manager): /.test(line))).toEqual([
    'impact 2200 lab: Bad.',
    'reaction 3000 manager: Evicts 1 pod: late.',
    'impact 3000 lab: It stays bad. This holds for 4s.',
    'impact 7001 lab: Still served.',
  ]);
});

describe('a drain that a budget blocks', () => {
  const refusal = (atMs) =>
    audited(atMs, { user: 'admin', path: 'pods/x/a/eviction', budget: 'poddisruptionbudgets/x/keep-both' });
  const drain = { what: 'wherry drain a --timeout=6s', startedMs: 1000, endedMs: 7000 };
  const run = { outages: [], events: [refusal(1010), refusal(6010)] };
  const refused =
    'reaction 1010 apiserver-1: Refuses to evict pod x/a, because the PodDisruptionBudget keep-both allows no disruption.';

  test('is told with its failure, and not with the note of a drain that succeeds', () => {
    const steps = [{ ...drain, phase: 'fault', note: 'A node is drained.', ignoredProblem: 'timed out' }];
    expect(told({ ...run, steps })).toEqual([
      'fault 1000 lab: The command “wherry drain a” begins.',
      refused,
      'impact 7000 lab: The command “wherry drain a” has failed after 6s.',
    ]);
  });

  test('begins the story of a run without phases, in the place of the step from which it is measured', () => {
    const steps = [{ what: 'wherry uncordon b', startedMs: 990, endedMs: 1000, isOrigin: true }, drain];
    expect(told({ ...run, steps })).toEqual(['fault 1000 lab: wherry drain a --timeout=6s', refused]);
  });
});

test("a node's silence that is older than the fault says so", () => {
  const events = [plan(5000, 'manager', 'node-lifecycle-controller a: no heartbeat for 6500 ms')];
  expect(told({ events }, 'detection')).toEqual([
    'detection 5000 manager: Has had no heartbeat from a for 6.5s, and marks it NotReady. The last one came 2.5s before the fault.',
  ]);
});
