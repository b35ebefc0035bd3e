// At each lesson's pause, the caption, the map and `wherry status` tell one state.
import { expect, test } from 'vitest';
import { lessons } from '../../../packages/playground/src/course/lessons.ts';
import { namedScene, newRecording } from '../../../packages/playground/src/link/link.ts';
import { Run } from '../../../packages/playground/src/run/run.ts';

const ofKind = ({ daemons }, wanted) => daemons.filter(({ kind }) => kind === wanted);
const leaders = (view, kind) => ofKind(view, kind).filter(({ leader }) => leader);
const gone = (view, kind) => ofKind(view, kind).filter(({ state }) => state === 'gone');
const podsOn = ({ map }, node) => map.nodes.find(({ name }) => name === node).pods.items;
const commits = (view) => leaders(view, 'store')[0].rate > 0;
const allHealthy = ({ daemons }) => daemons.every(({ healthy }) => healthy);
const statusesOn = (view, node) => podsOn(view, node).map(({ status }) => status);
const workload = ({ map }) => map.workloads.items[0];
const podsOf = (view) => workload(view).groups.flatMap(({ pods }) => pods.items);
const served = ({ clients: [{ served, total }] }) => served / total;
const oneTookOver = (kind) => (view) => leaders(view, kind).length === 1 && gone(view, kind).length === 1;

/** Each lesson's caption at its pause, and what the map must then show. */
const captions = {
  'pod-deleted': [
    /has all its pods again\. Nothing has replaced lab-single\.$/,
    (view) => workload(view).status === '2 of 2 ready' && !statusesOn(view, 'node-1').includes('Terminating'),
  ],
  'container-crashes': [/^The third restart/, (view) => podsOf(view).length === 1 && podsOf(view)[0].restarts === 3],
  'rollout-stuck': [
    /ProgressDeadlineExceeded.*three old pods still serve\.$/,
    (view) => podsOf(view).filter(({ tone }) => tone === 'good').length === 3,
  ],
  'leader-kill': [/^Writes succeed again/, (view) => commits(view) && oneTookOver('store')(view)],
  'leader-cut-off': [/^Writes succeed again/, commits],
  'follower-returns': [
    /writes succeed\. No member starts a new term\.$/,
    (view) => commits(view) && ofKind(view, 'store').every(({ raft }) => raft.term === 1),
  ],
  'apiserver-kill': [
    /^The dead server's address has left/,
    (view) => gone(view, 'apiserver').length === 1 && view.map.services.items[0].endpoints.total === 1,
  ],
  'manager-kill': [/^The namespace has its service account/, oneTookOver('controller-manager')],
  'leader-frozen': [
    /^Two schedulers lead\. .*the slower one is refused\.$/,
    (view) => allHealthy(view) && leaders(view, 'scheduler').length === 2 && podsOn(view, 'lab-node').length === 10,
  ],
  'node-dies': [
    /^Four pods are ready again, all on node-1/,
    (view) => statusesOn(view, 'node-1').filter((status) => status === 'Running').length === 4,
  ],
  'node-cut-off': [
    /^The pod on node-2 stays Terminating, and is not replaced/,
    (view) => statusesOn(view, 'node-2')[0] === 'Terminating' && podsOf(view).length === 2,
  ],
  'namespace-deleted': [
    /^The pod is Terminating, and the Services stay/,
    ({ map }) =>
      map.unowned.items[0].status === 'Terminating' &&
      map.namespaces[0].contents.some(({ kind, total }) => kind === 'Service' && total === 50),
  ],
  'quorum-lost': [/even cached lists with 429\.$/, (view) => !ofKind(view, 'apiserver')[0].healthy],
  'herd-after-restart': [/^Every informer has its list/, (view) => served(view) === 1],
  'retry-storm': [
    /The server is back, and most informers get no list\.$/,
    (view) => gone(view, 'apiserver').length === 0 && served(view) < 0.5,
  ],
  'retry-storm-with-fairness': [/^Every informer has had its turn/, (view) => served(view) === 1],
  'machine-cut-off': [
    /another machine leads\. A new client can write/,
    (view) => commits(view) && oneTookOver('controller-manager')(view),
  ],
};

const stateOf = ({ name, state, healthy, isUnanswered, leader }) => ({ name, state, healthy, isUnanswered, leader });

async function playToPause(experiment) {
  const output = [];
  const run = await Run.start(newRecording('1', namedScene('experiment', experiment)), {
    nextTurn: setImmediate,
    write: ({ kind, text }) => kind === 'stdout' && output.push(text),
  });
  await run.act({ kind: 'experiment' });
  while (!run.experiments.status?.hasResult && run.experiments.status?.outcome === undefined) {
    const news = Promise.withResolvers();
    run.experiments.onNews = news.resolve;
    await run.advanceUntil(news.promise, run.nowUs + 1e6);
  }
  const status = async () => {
    await run.act({ kind: 'command', line: 'wherry status -o json' });
    await run.advanceUntil(run.shell.untilIdle(), run.nowUs + 60e6);
    return JSON.parse(output.splice(0).join('')).daemons.map(stateOf);
  };
  return { run, status };
}

test.each(lessons)('at the pause of "$title"', async ({ experiment }) => {
  const { run, status } = await playToPause(experiment);
  const { caption, hasResult } = run.experiments.status;
  const view = await run.api.get('view');
  const pausedUs = run.nowUs;
  expect(hasResult).toBe(true);
  expect(await status()).toEqual(view.daemons.map(stateOf));
  // A command that needs time could not end while time is paused.
  expect(run.nowUs).toBe(pausedUs);
  const [says, isShown] = captions[experiment];
  expect(caption).toMatch(says);
  expect(isShown(view)).toBe(true);
});

test.each([
  ['leader-frozen', /scheduler-\d exited/, /lab-contested/],
  ['node-cut-off', /lab-db was short of reachable pods for 2m.* Its status showed that for only /, /short of ready/],
])('the summary of %s tells what the map has shown', async (experiment, said, unsaid) => {
  const { run } = await playToPause(experiment);
  while (run.experiments.status.outcome === undefined) {
    await run.advanceTo(run.nowUs + 1e6);
  }
  const effects = run.experiments.last.result.effects.map(({ text }) => text).join('\n');
  expect(run.experiments.status.outcome.answer.join('\n')).toMatch(said);
  expect(effects).not.toMatch(unsaid);
});

test('after a fault, the map shows at once what status has found', async () => {
  const { run, status } = await playToPause('leader-kill');
  await run.advanceTo(run.nowUs + 60e6);
  await run.act({ kind: 'console', path: 'fault', body: { kind: 'kill', targets: ['store-followers'], for: '1m' } });
  const found = await status();
  expect(found.find(({ name }) => name === 'apiserver-1').healthy).toBe(false);
  expect((await run.api.get('view')).daemons.map(stateOf)).toEqual(found);
});
