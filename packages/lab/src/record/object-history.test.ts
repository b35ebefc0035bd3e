import { expect, test } from 'vitest';
import { eventsOfLogs } from './log-event.ts';
import { historyText, objectHistory } from './object-history.ts';

const at = (ms: number) => `2026-01-01T12:00:00.${ms}Z`;
const plan = (ms: number, why: string, seen: string, verb: string, key: string, resourceVersion: string) => ({
  time: at(ms),
  level: 30,
  msg: 'plan',
  plan: {
    controller: 'c',
    key: 'default/db',
    why,
    inputs: [{ key: 'statefulsets/default/db', resourceVersion: seen }],
    actions: [{ verb, key, resourceVersion }],
  },
});
const asked = (ms: number, verb: string, name: string, revision: string) => ({
  apiVersion: 'audit.k8s.io/v1',
  stageTimestamp: at(ms),
  verb,
  user: { username: 'ann' },
  userAgent: 'kubectl/v1.32.0',
  objectRef: { resource: name.split('/')[0], namespace: 'default', name: name.split('/')[1] },
  responseStatus: { code: 200 },
  annotations: { 'wherry.io/resource-version': revision },
});

test('the history starts at the object’s creation, not with an earlier object of the same name', () => {
  const log = (member: string, lines: readonly object[]) => ({
    member,
    lines: lines.map((line) => JSON.stringify(line)),
  });
  const audit = log('apiserver-1', [
    asked(100, 'patch', 'pods/db-0', '8'),
    asked(200, 'patch', 'statefulsets/db', '9'),
    // Logged before the plan that created the pod, because a plan is logged when it completes.
    asked(250, 'patch', 'pods/db-0', '11'),
  ]);
  const manager = log('controller-manager-1', [
    plan(300, 'pod 0 is missing', '9', 'create', 'pods/default/db-0', '10'),
  ]);
  const metadata = { name: 'db-0', namespace: 'default', creationTimestamp: '2026-01-01T12:00:00Z' };
  const history = objectHistory(eventsOfLogs([audit, manager]), { resource: 'pods' }, { metadata });
  expect(historyText(history, false)).toEqual([
    'Changes:',
    '  12:00:00.300  controller-manager-1: c default/db: pod 0 is missing',
    '  12:00:00.200  └─ because ann (kubectl): patch statefulsets/default/db',
    '  12:00:00.250  ann (kubectl): patch pods/default/db-0',
  ]);
});
