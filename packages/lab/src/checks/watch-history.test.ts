import { type ConfigMap, resources, StatusError } from '@wherry/api';
import type { ApiClient, WatchEvent } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { podProblems } from './pod-rules.ts';
import { differences, WatchHistory, withoutReplays } from './watch-history.ts';

/** A server that sends these watch events. */
function watcherOf(name: string, revisions: readonly number[], atEnd = []): WatchHistory<ConfigMap> {
  const fake = {
    list: async (_, options) => ({
      items: options?.resourceVersionMatch === 'Exact' ? atEnd : [],
      metadata: { resourceVersion: '10' },
    }),
    async *watch(_: unknown, { signal }: { readonly signal: AbortSignal }): AsyncGenerator<WatchEvent<ConfigMap>> {
      for (const revision of revisions) {
        yield { type: 'ADDED', object: { metadata: { name: `c${revision}`, resourceVersion: String(revision) } } };
      }
      await systemClock.sleep(60_000, signal);
    },
  };
  return new WatchHistory(name, fake as unknown as ApiClient, resources.configmaps, systemClock);
}

async function watched(name: string, revisions: readonly number[], atEnd = []): Promise<WatchHistory<ConfigMap>> {
  const history = watcherOf(name, revisions, atEnd);
  await history.start();
  await systemClock.sleep(20);
  await history.stop();
  return history;
}

it('WatchHistory finds revisions that go back', async () => {
  expect((await watched('a', [11, 12, 15])).problems).toEqual([]);
  expect((await watched('a', [11, 15, 12])).problems).toEqual(['a: ADDED at 12 came after 15']);
  expect((await watched('a', [11, 11])).problems).toHaveLength(1);
});

it('withoutReplays drops the events that went back', async () => {
  const { events } = await watched('a', [11, 15, 12, 15, 16]);
  expect(withoutReplays(events).map(({ key }) => key)).toEqual(['/c11', '/c15', '/c16']);
});

it('WatchHistory finds creations, updates and deletions that it was not sent', async () => {
  const at = (name, revision) => ({ metadata: { name, resourceVersion: String(revision) } });
  expect(await (await watched('a', [11, 15], [at('c11', 11), at('c15', 15)])).missed()).toEqual([]);
  expect(await (await watched('a', [11, 12, 15], [at('c11', 13), at('c14', 14), at('c15', 15)])).missed()).toEqual([
    'a has c11 at 11; a list at 15 has it at 13',
    'a has c14 absent; a list at 15 has it at 14',
    'a has c12 at 12; a list at 15 has it absent',
  ]);
});

it('differences compares two watchers as far as both have seen', async () => {
  const one = await watched('a', [11, 12, 15]);
  expect(differences(one, await watched('b', [11, 12]))).toEqual([]);
  expect(differences(one, await watched('b', [11, 12, 15]))).toEqual([]);
  expect(differences(one, await watched('b', [11, 15]))).toEqual([
    'a and b differ: "ADDED /c12 at 12" against "ADDED /c15 at 15"',
  ]);
});

it('differences leaves out the revisions that a relist has skipped, and what it has listed', () => {
  const event = (revision, isListed) => ({ type: 'ADDED', key: `/c${revision}`, revision, isListed });
  const whole = {
    name: 'a',
    events: [11n, 14n, 16n].map((each) => event(each)),
    periods: [{ after: 10n, until: 20n }],
  };
  const periods = [
    { after: 10n, until: 12n },
    { after: 15n, until: 20n },
  ];
  const untilRelist = [event(11n), event(11n, true), event(14n, true)];
  expect(differences(whole, { name: 'b', events: [...untilRelist, event(16n)], periods })).toEqual([]);
  expect(differences(whole, { name: 'b', events: untilRelist, periods })).toEqual([
    'a and b differ: "ADDED /c16 at 16" against "nothing"',
  ]);
});

it('WatchHistory records the deletions that a relist after 410 has skipped', async () => {
  const pod = (name, uid, resourceVersion) => ({ metadata: { name, uid, resourceVersion } });
  const lists = [
    { items: [pod('kept', 'a', '8'), pod('recreated', 'b', '9')], metadata: { resourceVersion: '10' } },
    { items: [pod('kept', 'a', '8'), pod('recreated', 'c', '19')], metadata: { resourceVersion: '20' } },
  ];
  const fake = {
    list: async () => lists.shift(),
    async *watch(_, { signal }) {
      if (lists.length > 0) {
        throw new StatusError({ code: 410, reason: 'Expired', message: 'too old' });
      }
      yield await systemClock.sleep(60_000, signal);
    },
  };
  const history = new WatchHistory('a', fake, resources.pods, systemClock, true);
  await history.start();
  await expect.poll(() => history.revision).toBe(20n);
  await history.stop();
  const seen = history.events.map(({ type, object }) => `${type} ${object.metadata.uid}`);
  expect(seen).toEqual(['ADDED a', 'ADDED b', 'DELETED b', 'ADDED a', 'ADDED c']);
  expect([...history.problems, ...podProblems(history.events)]).toEqual([]);
});
