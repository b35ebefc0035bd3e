import { seededRandom, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { ServiceAccountTokens } from './service-account-tokens.ts';

it('waits for a slow API server unless it has a valid token, and keeps a renewal that comes late', async () => {
  const clock = new VirtualClock();
  let issued = 0;
  const create = async (_resource, _request, { signal }) => {
    await clock.sleep(7_000, signal);
    return { status: { token: `token ${++issued}` } };
  };
  const tokens = new ServiceAccountTokens({ create }, clock, seededRandom(1));
  const pod = { metadata: { name: 'a', namespace: 'ns', uid: 'u' } };
  const readAt = async (seconds) => {
    await clock.advance(seconds * 1000 - clock.monotonicMs());
    const outcome = tokens.token(pod, { audience: undefined, expirationSeconds: 1_000 }).then(
      (token) => [token, clock.monotonicMs() / 1000 - seconds],
      (error) => error,
    );
    await clock.advance(10_000);
    return outcome;
  };
  expect(await readAt(0)).toEqual(['token 1', 7]);
  expect(await readAt(900)).toEqual(['token 1', 5]);
  expect(await readAt(920)).toEqual(['token 2', 0]);
  expect(await readAt(5_000)).toEqual(['token 3', 7]);
});
