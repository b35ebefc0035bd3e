import { expect, test } from 'vitest';
import { historyText } from './history-text.ts';
import { objectHistory } from './object-history.ts';

const at = (ms: number) => new Date(Date.parse('2026-01-01T12:00:00Z') + ms).toISOString();
const inDefault = (name: string) => name.replace('/', '/default/');

/** @param actions such as `create pods/a 10`, with the revision that was written */
const plan = (ms: number, text: string, seen: number, ...actions: string[]) => {
  const [, controller, name, why] = /(\S+) (\S+): (.*)/.exec(text);
  return {
    time: at(ms),
    level: 30,
    msg: 'plan',
    plan: {
      controller,
      key: `default/${name}`,
      why,
      inputs: [{ key: `default/${name}`, resourceVersion: String(seen) }],
      actions: actions
        .map((action) => action.split(' '))
        .map(([verb, key, resourceVersion]) => ({ verb, key: inDefault(key), resourceVersion })),
    },
  };
};
const asked = (ms: number, verb: string, path: string, revision: number, username = 'ann') => {
  const [resource, name, subresource] = path.split('/');
  return {
    apiVersion: 'audit.k8s.io/v1',
    stageTimestamp: at(ms),
    verb,
    user: { username },
    userAgent: 'kubectl/v1.32.0',
    objectRef: { resource, namespace: 'default', name, subresource },
    responseStatus: { code: 200 },
    annotations: { 'wherry.io/resource-version': String(revision) },
  };
};

function historyOf(path: string, lines: readonly object[], more = {}) {
  const [resource, name] = path.split('/');
  const logs = [{ member: 'daemon-1', lines: lines.map((line) => JSON.stringify(line)), ...more }];
  return objectHistory(logs, { resource }, { metadata: { name, namespace: 'default', creationTimestamp: at(0) } });
}

test.each([
  ['no change of it', [asked(100, 'create', 'pods/b', 8)], {}, 'who has created or changed it'],
  ['no requests', [plan(300, 'c a: missing', 9, 'create pods/a 10')], {}, 'no audit log'],
  ['only its later changes', [asked(9000, 'patch', 'pods/a', 8)], { isCut: true }, 'dropped older lines'],
  ['nothing readable', [], { problem: 'EACCES' }, 'cannot be read: EACCES'],
])('logs with %s say what is not known', (_, lines, more, why) => {
  expect(historyText(historyOf('pods/a', lines, more), false).join('\n')).toMatch(new RegExp(`Not known: .*${why}`));
});

test('lines that were dropped before an object was created are no gap in its history', () => {
  const lines = [asked(-5000, 'create', 'pods/b', 7), asked(100, 'create', 'pods/a', 8)];
  expect(historyOf('pods/a', lines, { isCut: true }).gaps).toEqual([]);
});

test('the history starts at the object’s creation, not with an earlier object of the same name', () => {
  const history = historyOf('pods/db-0', [
    asked(100, 'patch', 'pods/db-0', 8),
    asked(200, 'patch', 'statefulsets/db', 9),
    // Logged before the plan that created the pod, because a plan is logged when it completes.
    asked(250, 'patch', 'pods/db-0', 11),
    plan(300, 'c db: pod 0 is missing', 9, 'create pods/db-0 10'),
  ]);
  expect(history.changes.map((chain) => chain.map(({ wrote }) => wrote[0]))).toEqual([['10', '9'], ['11']]);
  expect(historyText(history, false).slice(2)).toEqual([
    '  12:00:00.200  ann (kubectl): patch statefulsets/default/db',
    '         +0.1s    c db: pod 0 is missing ⇒ create db-0',
    '',
    '  12:00:00.250  ann (kubectl): patch pods/default/db-0',
  ]);
});

const report = (ms: number, revision: number) => asked(ms, 'patch', 'pods/a/status', revision, 'system:node:n');
const rollout = [
  asked(0, 'create', 'deployments/web', 1),
  plan(1, 'deployment-controller web: create web-1 with 1', 1, 'create replicasets/web-1 2'),
  plan(2, 'scheduler a: n is best', 3, 'bind pods/a 4'),
  plan(3, 'replicaset-controller web-1: 0 of 1 replicas exist', 2, 'create pods/a 3'),
  report(2_000, 5),
  plan(2_001, 'kubelet a: c is not running', 5, 'start-container pods/a/c'),
  report(9_000, 6),
  plan(9_001, 'kubelet a: c is not running', 6, 'start-container pods/a/c'),
  plan(9_002, 'replicaset-controller web-1: 1 of 1 replicas exist', 6, 'update-status replicasets/web-1 7'),
  plan(9_003, 'deployment-controller web: status changed: 1 available', 7, 'update-status deployments/web 8'),
  asked(10_000, 'create', 'pods/other', 9),
  asked(20_000, 'patch', 'nodes/n', 10),
  plan(70_000, 'node-lifecycle-controller n: no heartbeat for 50000 ms', 10, 'mark-not-ready pods/a 11'),
  plan(370_000, 'taint-eviction-controller a: its toleration has expired', 11, 'delete pods/a 12'),
  plan(370_001, 'replicaset-controller web-1: 0 of 1 replicas exist', 12, 'create pods/b 13'),
];

test('each change is followed by its effects on what the object owns, with status changes and repetitions folded', () => {
  expect(historyText(historyOf('deployments/web', rollout), false)).toEqual([
    'Changes, and what followed from them:',
    '',
    '  12:00:00.000  ann (kubectl): create deployments/default/web',
    '                  deployment-controller web: create web-1 with 1',
    '                  replicaset-controller web-1: 0 of 1 replicas exist ⇒ create a',
    '                  scheduler a: n is best ⇒ bind',
    '         +2.0s    kubelet a: c is not running ⇒ start-container c (2 times, until +9.0s)',
    '         +9.0s    4 status changes, ending with: 1 available',
    '',
    // Not an effect of the last change of the node, although the plan has read that.
    '  12:01:10.000  node-lifecycle-controller n: no heartbeat for 50000 ms ⇒ mark-not-ready a',
    '         +5m0s    taint-eviction-controller a: its toleration has expired ⇒ delete',
    '                  replicaset-controller web-1: 0 of 1 replicas exist ⇒ create b',
  ]);
});

test('for a terminal, the margin is narrow, and the binding and the start of several pods are only counted', () => {
  const twoPods = [
    ...rollout.slice(0, 2),
    plan(3, 'replicaset-controller web-1: 0 of 2 replicas exist', 2, 'create pods/web-1-a 3', 'create pods/web-1-b 4'),
    plan(4, 'scheduler web-1-a: n is best', 3, 'bind pods/web-1-a 5'),
    plan(5, 'scheduler web-1-b: n is best', 4, 'bind pods/web-1-b 6'),
    plan(200, 'kubelet web-1-a: no sandbox exists', 5, 'create-sandbox pods/web-1-a', 'start-container pods/web-1-a/c'),
    plan(900, 'kubelet web-1-b: no sandbox exists', 6, 'create-sandbox pods/web-1-b', 'start-container pods/web-1-b/c'),
    plan(70_000, 'node-lifecycle-controller n: no heartbeat for 50055 ms', 7, 'mark-not-ready pods/web-1-a 8'),
  ];
  expect(historyText(historyOf('deployments/web', twoPods), false, true).slice(2)).toEqual([
    '12:00:00  ann (kubectl): create deployments/default/web',
    '          deployment-controller web: create web-1 with 1',
    '          replicaset-controller web-1: 0 of 2 replicas exist ⇒ create …-a, …-b',
    '          scheduler: binds a pod to a node (2 times)',
    '   +0.2s  kubelet: starts a pod (2 times, until +0.9s)',
    '',
    '12:01:10  node-lifecycle-controller n: no heartbeat for 50s ⇒ mark-not-ready web-1-a',
  ]);
});

test('for a terminal, a rollout keeps the steps of its Deployment, and counts those of its ReplicaSets', () => {
  const history = historyOf('deployments/web', [
    ...rollout.slice(0, 2),
    plan(3, 'replicaset-controller web-1: 0 of 1 replicas exist', 2, 'create pods/web-1-a 3'),
    plan(4, 'deployment-controller web: web-1 1 → 2', 3, 'scale replicasets/web-1 4'),
    plan(5, 'replicaset-controller web-1: 1 of 2 replicas exist', 4, 'create pods/web-1-b 5'),
  ]);
  expect(historyText(history, false, true).slice(3)).toEqual([
    '          deployment-controller web: create web-1 with 1',
    '          replicaset-controller: creates pods (2 times)',
    '          deployment-controller web: web-1 1 → 2',
  ]);
});

test('--all has a row for every event that concerns the object', () => {
  const rows = historyText(historyOf('deployments/web', rollout), true).slice(1);
  expect(rows.filter((row) => row !== '')).toHaveLength(rollout.length - 2);
});

test("a daemon's many changes do not hide those of people", () => {
  const byDaemon = Array.from({ length: 9 }, (_, n) => asked(10 + n, 'update', 'leases/l', 3 + n, 'system:a'));
  const history = historyOf('leases/l', [
    asked(0, 'create', 'leases/l', 1),
    asked(1, 'patch', 'leases/l', 2),
    ...byDaemon,
  ]);
  expect(
    historyText(history, false)
      .filter((row) => row !== '')
      .slice(2, 4),
  ).toEqual(['  12:00:00.001  ann (kubectl): patch leases/default/l', '  … 7 more (--all shows them)']);
});
