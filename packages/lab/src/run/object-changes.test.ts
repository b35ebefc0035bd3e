import { expect, test } from 'vitest';
import { objectQuery } from '../steps/conditions.ts';
import { heldSinceMs } from '../steps/object-query.ts';
import { ObjectChanges } from './object-changes.ts';

const pod = (name, ready, labels = { app: 'web' }) => ({
  metadata: { name, namespace: 'default', labels },
  status: { conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
});
const event = (atMs, type, object) => ({ atMs, type, object, key: `default/${object.metadata.name}` });

const events = [
  event(10, 'ADDED', pod('a', true)),
  event(20, 'ADDED', pod('b', true)),
  event(30, 'MODIFIED', pod('b', false)),
  event(40, 'MODIFIED', pod('b', true)),
  event(50, 'MODIFIED', pod('a', true, { app: 'web', tier: 'front' })),
  event(60, 'ADDED', pod('c', true, { app: 'db' })),
  event(70, 'DELETED', pod('c', true, { app: 'db' })),
];

test.each([
  [{ kind: 'pods', pods: 'app=web', ready: 2 }, 40],
  [{ kind: 'pods', pods: 'tier in (front)', ready: 1 }, 50],
  [{ kind: 'pods', pods: 'app=web', ready: 1 }, undefined],
  [{ kind: 'pods', pods: 'app=web', ready: 0, namespace: 'other' }, undefined],
  [{ kind: 'object', object: 'pods/a' }, 10],
  [{ kind: 'object', object: 'pods/default/c', exists: false }, 70],
  [{ kind: 'object', object: 'pods/a', contains: { metadata: { labels: { tier: 'front' } } } }, 50],
])('by the events of a watch, %j has held since %s', (condition, sinceMs) => {
  const changes = new ObjectChanges({ watchers: { pods: { events } } });
  const query = objectQuery(condition);
  expect(heldSinceMs(query, changes.of(query.resources))).toBe(sinceMs);
});

test('a resource that is not watched has no changes', () => {
  expect(new ObjectChanges({ watchers: {} }).of(['widgets'])).toBeUndefined();
});
