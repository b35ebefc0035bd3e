// The oracle itself, without a cluster: made-up faults must be reported.
import { expect, it } from 'vitest';
import { accepted, parseAccepted, problemsOf } from './accepted.ts';
import { groups } from './cases/index.ts';
import { translations } from './translations.ts';

const event = (type, reason, message, count = 1) => ({ type, reason, message, count, involvedObject: {}, source: {} });
const sizes = '{"containers":[{"name":"main"}]}';
const exited = { terminated: { exitCode: 3, reason: 'Error' } };

function observation() {
  const container = {
    name: 'main',
    image: 'x:1',
    restartCount: 1,
    state: { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: exited,
    user: { uid: 1 },
  };
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }], containerStatuses: [container] };
  const events = [
    event('Normal', 'Killing', 'Stopping container main'),
    event('Normal', 'ResizeCompleted', `Pod resize completed: ${sizes}`),
    event('Warning', 'BackOff', 'Back-off restarting failed container main'),
    event('Warning', 'FailedMount', 'MountVolume.SetUp failed for volume "v" : secret "s" not found'),
  ];
  return structuredClone({
    status,
    earlier: [structuredClone(status)],
    events,
    output: { main: 'CapEff:\t00000000a80425fb\nup\n' },
  });
}

function problemsWith(fault, name = 'seed-1', list = accepted) {
  const wherry = observation();
  fault(wherry, wherry.status.containerStatuses[0]);
  return problemsOf(name, observation(), wherry, { list, runtime: 'docker' });
}

const lose = (reason) => (wherry) =>
  Object.assign(wherry, { events: wherry.events.filter((one) => one.reason !== reason) });

const faults = {
  'another phase': ({ status }) => Object.assign(status, { phase: 'Failed' }),
  'a pod that is ready too early': ({ earlier }) => Object.assign(earlier[0].conditions[0], { status: 'True' }),
  'another image': (_, container) => Object.assign(container, { image: 'x:2' }),
  'another user': (_, container) => Object.assign(container, { user: { uid: 0 } }),
  'a lost last state': (_, container) => Object.assign(container, { lastState: {} }),
  'a lost BackOff event': lose('BackOff'),
  'a lost ResizeCompleted event': lose('ResizeCompleted'),
  'a lost FailedMount event': lose('FailedMount'),
  'a flood of wrong events': ({ events }) => events.push(event('Warning', 'Unhealthy', 'failed', 500)),
  'a flood of right events that displaces one': (wherry) => {
    wherry.events[1].count = 500;
    lose('Killing')(wherry);
  },
  'all capabilities': ({ output }) => Object.assign(output, { main: 'CapEff:\t0000003fffffffff\nup\n' }),
  'a repeated line': ({ output }) => Object.assign(output, { main: `${output.main}up\n` }),
  'a step that never came true': (wherry) => Object.assign(wherry, { unmet: { log: 'up' } }),
};

it('finds no problem without a fault', () => expect(problemsWith(() => undefined)).toEqual([]));

it.each(Object.entries(faults))('reports %s, whatever is accepted for the case', (_, fault) => {
  for (const name of ['seed-1', ...new Set(accepted.flatMap(({ cases }) => cases))]) {
    expect(
      problemsWith(fault, name).filter((problem) => !problem.startsWith('no longer')),
      name,
    ).not.toEqual([]);
  }
});

const difference = 'status.phase: official "Running" | wherry "Failed"';

it.each([
  ['a', 'Failed', []],
  ['b', 'Failed', [difference]],
  ['a', 'Running', [`no longer occurs: ${difference}`]],
  ['a', 'Pending', [difference.replace('Failed', 'Pending'), `no longer occurs: ${difference}`]],
])(
  'with a difference accepted for the case a, the case %s in the phase %s has the problems %j',
  (name, phase, problems) => {
    const list = parseAccepted(`# A reason\n[a]\n${difference}\n`);
    expect(problemsWith(({ status }) => Object.assign(status, { phase }), name, list)).toEqual(problems);
  },
);

it('reports a translation that its witness no longer needs', () => {
  expect(problemsWith(() => undefined, 'node-logs')).toEqual([
    expect.stringMatching(/^no longer occurs: .*carriage return/),
  ]);
});

it('names only cases that exist', () => {
  const named = [...accepted.flatMap(({ cases }) => cases), ...translations.flatMap(({ witness }) => witness ?? [])];
  const all = Object.assign({}, ...Object.values(groups));
  expect(named.filter((name) => !(name in all))).toEqual([]);
});
