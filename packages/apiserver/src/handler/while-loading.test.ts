import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { failurePartsOf } from '../boot/mitigations.ts';
import { WatchCache } from '../cache/watch-cache.ts';
import { checkCacheIsReady } from '../registry/cache-readiness.ts';
import { serveWhileLoading } from './while-loading.ts';

/** The status of a list that reaches a server `askedAtMs` after it has begun to load. */
async function statusOfList({ builtInMs, customMs, askedAtMs, delayMs = 0 }) {
  const clock = new VirtualClock(0);
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  const storage = {
    currentRevision: async () => 10,
    list: () => clock.sleep(builtInMs).then(() => ({ revision: 10, items: [], remaining: 0 })),
    async *watch(_prefix, _from, signal) {
      yield await clock.sleep(3_600_000, signal);
    },
  };
  const rules = failurePartsOf({ clock, mitigations: new Set() }).cache;
  const watchCache = new WatchCache({ rules, storage, clock, logger: silentLogger, defer: setImmediate });
  await clock.advance(delayMs);
  const started = watchCache.start(scope, () => clock.sleep(customMs));
  await clock.advance(askedAtMs);
  const info = { isResourceRequest: true, verb: 'list', path: '/api/v1/configmaps' };
  const answer = serveWhileLoading(watchCache, info, async () => {
    checkCacheIsReady({ registry: { watchCache } });
    return { status: 200 };
  }).catch((error) => ({ status: error.status.code }));
  await clock.advance(60_000);
  await started;
  return (await answer).status;
}

it.each([
  ['waits for a store that answers soon', { builtInMs: 2_000, customMs: 0, askedAtMs: 1_000 }, 200],
  ['waits as long if the load began late', { delayMs: 2_000, builtInMs: 4_000, customMs: 0, askedAtMs: 1_000 }, 200],
  ['is refused while the store is slow', { builtInMs: 8_000, customMs: 0, askedAtMs: 1_000 }, 429],
  ['is not refused once the roles have been read', { builtInMs: 8_000, customMs: 3_000, askedAtMs: 9_000 }, 200],
])('a list at a starting server %s', async (_, times, status) => {
  expect(await statusOfList(times)).toBe(status);
});
