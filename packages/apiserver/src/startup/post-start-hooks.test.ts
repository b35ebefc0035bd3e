import { Health, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { bootstrapHookNames, PostStartHooks } from './post-start-hooks.ts';

it('is ready when all hooks have finished, and live during the grace period', async () => {
  const clock = new VirtualClock();
  const health = new Health();
  const hooks = new PostStartHooks(health, clock, 60_000);
  const status = async (path: string) => (await health.answer(path, false))?.status;
  hooks.loaded();
  expect([await status('/livez'), await status('/readyz')]).toEqual([200, 500]);
  await clock.advance(60_000);
  expect([await status('/livez'), await status('/readyz')]).toEqual([500, 500]);
  for (const name of bootstrapHookNames) {
    hooks.finish(name);
  }
  expect([await status('/livez'), await status('/readyz'), await status('/healthz')]).toEqual([200, 200, 200]);
  // The hook names that upstream's health test checks for.
  for (const probe of ['livez', 'readyz', 'healthz']) {
    const { body = '' } = (await health.answer(`/${probe}`, true)) ?? {};
    expect(body).toContain('[+]poststarthook/crd-informer-synced ok\n');
    expect(body).toContain('[+]poststarthook/scheduling/bootstrap-system-priority-classes ok\n');
    expect(body).toContain('[+]poststarthook/storage-readiness ok\n');
    expect(body).toContain('[+]autoregister-completion ok\n');
  }
});
