import { expect, test } from 'vitest';
import { AbsenceObserver } from '../facts/absences.ts';
import { ownExits } from './exits.ts';

/** @param states one for each second: `r` is running, and `-` is gone */
async function absencesOf(states) {
  let second = 0;
  const daemons = async () => [
    { name: 'scheduler-1', kind: 'scheduler', state: states[second] === 'r' ? 'running' : 'gone' },
  ];
  const observer = new AbsenceObserver(daemons, { now: () => second * 1000 });
  for (; second < states.length; second++) {
    await observer.poll();
  }
  return observer.absences;
}

const outage = (kind, fromMs, toMs) => ({ kind, members: ['scheduler-1'], fromMs, toMs });
const sigterm = { lane: 'scheduler-1', text: 'stopping', details: ['reason: SIGTERM'], atMs: 1500 };

const up = { what: 'wherry up --etcd-arg pre-vote=false', startedMs: 1500, endedMs: 5000 };
const logged = { lane: 'scheduler-1', text: 'exited by itself', atMs: 2500 };

test.each([
  ['an exit and a restart', 'rr--r', {}, [[2000, 4000]]],
  ['a daemon that never ran', '---', {}, []],
  ['a restart between two polls', 'r-rr', {}, []],
  ['a kill', 'rr--r', { outages: [outage('kill', 1500, 4000)] }, []],
  ['a short kill that takes effect late', 'rrr--r', { outages: [outage('kill', 0, 1000)] }, []],
  ['a stop', 'rr--r', { events: [sigterm] }, []],
  ['a restart by a command', 'rr--r', { steps: [up] }, []],
  ['a restart by a rotation of the CA', 'rr--r', { steps: [{ ...up, what: 'wherry pki rotate-ca' }] }, []],
  ['an exit during that command', 'rr--r', { steps: [up], events: [logged] }, [[2000, 4000]]],
  ['an exit during a partition', 'rr--', { outages: [outage('partition', 0, 9000)] }, [[2000, undefined]]],
  ['an exit before a killed daemon is ready', 'r--r--', { outages: [outage('kill', 500, 9000)] }, [[4000, undefined]]],
])('%s', async (_, states, causes, expected) => {
  const exits = ownExits(await absencesOf(states), { outages: [], steps: [], events: [], ...causes });
  expect(exits.map(({ atMs, restartedMs }) => [atMs, restartedMs])).toEqual(expected);
});

const line = (text, atMs, more) => ({ lane: 'scheduler-1', kind: 'other', text, atMs, ...more });
const restarting = line('restarting after a back-off', 3700);

test.each([
  ['its last line', [line('leaderelection lost', 1200), logged, restarting], [1200, 3700]],
  ['a last line before the last poll that saw it', [line('stopped', 990)], [990, 4000]],
  ['a fatal error', [line('cannot start', 1300, { isError: true })], [1300, 4000]],
  [
    "the restarter's line, after a line like any other",
    [line('bound a pod', 1100), { ...logged, atMs: 1600 }],
    [1600, 4000],
  ],
  [
    "the restarter's line, if it ran out of memory",
    [line('failed', 1100, { isError: true }), { ...logged, atMs: 1600, details: ['reason: OOMKilled'] }],
    [1600, 4000],
  ],
  ['the poll, if the log does not tell', [line('bound a pod', 1100)], [2000, 4000]],
])('an exit is dated by %s', async (_, events, expected) => {
  const [{ atMs, restartedMs }] = ownExits(await absencesOf('rr--r'), { outages: [], steps: [], events });
  expect([atMs, restartedMs]).toEqual(expected);
});

test('a restart by a kubelet shows by the pid alone, and the exit says who made it', async () => {
  let second = 0;
  const restarter = 'the kubelet of a';
  const daemon = { name: 'scheduler-1', kind: 'scheduler', state: 'running', restarter };
  const observer = new AbsenceObserver(async () => [{ ...daemon, pid: second < 2 ? 7 : 8 }], {
    now: () => second * 1000,
  });
  for (; second < 4; second++) {
    await observer.poll();
  }
  expect(ownExits(observer.absences, { outages: [], steps: [], events: [] })).toEqual([
    { daemon: 'scheduler-1', kind: 'scheduler', atMs: 2000, restartedMs: 2000, restartedBy: restarter },
  ]);
});
