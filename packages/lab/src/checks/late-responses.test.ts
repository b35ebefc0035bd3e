import type { Pod } from '@wherry/api';
import { expect, test } from 'vitest';
import { lateResponses } from './late-responses.ts';
import type { ObservedEvent } from './watch-history.ts';

const time = (seconds: number) => new Date(seconds * 1000).toISOString();
function seen(uid: string, created: number, over?: number): ObservedEvent<Pod> {
  const ending = over === undefined ? {} : { deletionTimestamp: time(over) };
  const object = { metadata: { uid, name: 'db-0', creationTimestamp: time(created), ...ending } };
  return { type: 'MODIFIED', revision: 1n, key: 'default/db-0', object, atMs: 0 };
}

test.each([
  ['that lives', [seen('a', 0)], 0],
  ['within its grace period', [seen('a', 0), seen('a', 0, 70)], 0],
  ['whose end was dated back afterwards', [seen('a', 0, 70), seen('a', 0, 40)], 0],
  ['that has the name of an ended one', [seen('a', 0, 30), seen('b', 31)], 0],
  ['whose grace period is over', [seen('a', 0), seen('a', 0, 30)], 1],
  ['that has ended, before its successor is there', [seen('a', 0, 30), seen('b', 61)], 1],
])('a request after a minute, to a pod %s', (_, pods, problems) => {
  const visits = [{ sentMs: 60_000, answer: 'Hello from db-0 (10.244.0.2)' }, { sentMs: 90_000 }];
  expect(lateResponses(visits, pods)).toHaveLength(problems);
});
