import { VirtualClock } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { ApiClient } from '../api/api-client.ts';
import { json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { DelegatedAccess } from './delegated-access.ts';

const wanted = { resourceAttributes: { verb: 'get', resource: 'nodes', subresource: 'metrics', name: 'n' } };

function accessWith(status: object) {
  const clock = new VirtualClock(0);
  const transport = new ScriptedTransport(() => json({ status }, 201));
  const ages = { tokenMs: 1_000, allowedMs: 1_000, deniedMs: 100 };
  return { clock, transport, access: new DelegatedAccess(new ApiClient(transport), clock, ages) };
}

it('reviews a token once while the result is cached', async () => {
  const { clock, transport, access } = accessWith({ authenticated: true, user: { username: 'ann', groups: ['g'] } });
  expect(await access.authenticate('secret')).toEqual({ name: 'ann', groups: ['g'] });
  await clock.advance(900);
  await access.authenticate('secret');
  expect(transport.requests.map(({ path }) => path)).toEqual(['/apis/authentication.k8s.io/v1/tokenreviews']);
  await clock.advance(200);
  await access.authenticate('secret');
  expect(transport.requests).toHaveLength(2);
});

it('returns no user for a token that the API server rejects', async () => {
  expect(await accessWith({ error: 'expired' }).access.authenticate('old')).toBeUndefined();
});

it('reviews access, and caches a denial for a shorter time', async () => {
  const { clock, transport, access } = accessWith({ allowed: false, reason: 'no' });
  expect(await access.permit({ name: 'ann', groups: [] }, wanted)).toEqual({ allowed: false, reason: 'no' });
  await clock.advance(150);
  await access.permit({ name: 'ann', groups: [] }, wanted);
  expect(transport.requests).toHaveLength(2);
  expect(await accessWith({ allowed: true }).access.permit({ name: 'ann', groups: [] }, wanted)).toEqual({
    allowed: true,
  });
});

it('allows superusers without a review', async () => {
  const { transport, access } = accessWith({ allowed: false });
  expect(await access.permit({ name: 'admin', groups: ['system:masters'] }, wanted)).toEqual({ allowed: true });
  expect(transport.requests).toEqual([]);
});

describe('refuseCaller', () => {
  /** An API server that knows one token and lets only admins in. */
  const delegated = () => {
    const transport = new ScriptedTransport(({ body }) => {
      const { spec } = JSON.parse(String(body)) as { spec: { token?: string; groups?: string[] } };
      if (spec.token === undefined) {
        return json({ status: { allowed: spec.groups?.includes('admins') === true } });
      }
      const user = { username: 'ann', groups: ['admins'] };
      return json({ status: spec.token === 'good' ? { authenticated: true, user } : {} });
    });
    return new DelegatedAccess(new ApiClient(transport), new VirtualClock());
  };

  it.each([
    [undefined, 401],
    [{ name: 'bob', groups: [] }, 403],
    [{ name: 'eve', groups: ['admins'] }, undefined],
  ])('answers %j with %s', async (caller, code) => {
    expect((await delegated().refuseCaller(caller, 'get', '/x'))?.code).toBe(code);
  });

  it.each([
    ['bad', 401],
    ['good', undefined],
  ])('answers the user of a %s token with %s', async (token, code) => {
    const access = delegated();
    expect((await access.refuseCaller(await access.authenticate(token), 'get', '/x'))?.code).toBe(code);
  });
});
