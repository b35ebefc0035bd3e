// The messages are those of pkg/serviceaccount/claims.go and legacy.go.
import { newPrivateKey, seededRandom, upstreamLengths } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { BearerTokens } from './bearer-tokens.ts';
import { pemTokenKeys } from './pem-token-keys.ts';
import { SecretTokens } from './secret-tokens.ts';
import { ServiceAccountTokens } from './service-account-tokens.ts';

const NOW = 1_000_000;
const keyFile = { path: 'sa.key', text: newPrivateKey() };
const keys = pemTokenKeys(keyFile, [keyFile]);
const ago = (seconds) => ({ deletionTimestamp: new Date((NOW - seconds) * 1000).toISOString() });

/** Every object exists with the UID `u`, unless `objects` has other metadata or null for its resource. */
function server(objects = {}, secretData = {}) {
  const readFresh = async ({ resource }) =>
    objects[resource] === null ? undefined : { metadata: { uid: 'u', ...objects[resource] }, data: secretData };
  const options = { keys, issuers: ['me'], audiences: ['api'] };
  const accounts = new ServiceAccountTokens(options, { readFresh }, { now: () => NOW * 1000 }, seededRandom(1));
  return { accounts, secrets: new SecretTokens(accounts, { readFresh }) };
}
const answerOf = (result) => result.reason ?? result.kind;

const reference = { name: 'a', uid: 'u' };
function boundToken(claims = {}, bound = {}) {
  const own = { namespace: 'default', serviceaccount: reference, ...bound };
  return keys.sign({ iss: 'me', aud: ['api'], exp: NOW + 600, 'kubernetes.io': own, ...claims });
}

describe('a bound token', () => {
  const INVALIDATED = 'service account token has been invalidated';

  it.each([
    [{ exp: NOW - 60 }, 'user'],
    [{ exp: NOW - 61 }, 'service account token has expired'],
    [{ nbf: NOW + 60, iat: NOW + 60 }, 'user'],
    [{ nbf: NOW + 61 }, 'service account token is not valid yet'],
    [{ iat: NOW + 61 }, 'service account token is issued in the future'],
    [{ aud: 'other' }, 'token audiences ["other"] is invalid for the target audiences ["api"]'],
    [{ exp: undefined }, 'the token lacks the kubernetes.io claims'],
    [{ 'kubernetes.io': {} }, 'the token lacks the kubernetes.io claims'],
  ])('with the claims %j: %s', async (claims, answer) => {
    expect(answerOf(await server().accounts.authenticate(boundToken(claims), ['api']))).toBe(answer);
  });

  it.each([
    [[], { serviceaccounts: null }, 'serviceaccounts "a" not found'],
    [[], { serviceaccounts: { uid: 'new' } }, 'service account UID (new) does not match claim (u)'],
    [[], { serviceaccounts: ago(60) }, 'user'],
    [[], { serviceaccounts: ago(61) }, 'service account default/a has been deleted'],
    [['secret'], { secrets: null }, INVALIDATED],
    [['pod'], { pods: ago(61) }, INVALIDATED],
    [['pod'], { pods: { uid: 'new' } }, 'pod UID (new) does not match service account pod ref claim (u)'],
    [['node'], { nodes: null }, INVALIDATED],
    [['pod', 'node'], { nodes: null }, 'user'],
  ])('of %j, when the cluster has %j: %s', async (kinds, objects, answer) => {
    const token = boundToken({}, Object.fromEntries(kinds.map((kind) => [kind, reference])));
    expect(answerOf(await server(objects).accounts.authenticate(token, ['api']))).toBe(answer);
  });

  it('tells its ID, its pod and its node in the extra attributes', async () => {
    const extraOf = async (...given) =>
      (await server().accounts.authenticate(boundToken(...given), ['api'])).user.extra;
    expect(await extraOf()).toEqual({});
    expect(await extraOf({ jti: '7' }, { pod: reference, node: { name: 'n' } })).toEqual({
      'authentication.kubernetes.io/credential-id': ['JTI=7'],
      'authentication.kubernetes.io/pod-name': ['a'],
      'authentication.kubernetes.io/pod-uid': ['u'],
      'authentication.kubernetes.io/node-name': ['n'],
    });
  });
});

describe('the token of a Secret', () => {
  const claims = { namespace: 'default', 'secret.name': 's', 'service-account.name': 'a', 'service-account.uid': 'u' };
  const token = keys.sign({
    iss: 'kubernetes/serviceaccount',
    sub: 'system:serviceaccount:default:a',
    ...Object.fromEntries(
      Object.entries(claims).map(([name, value]) => [`kubernetes.io/serviceaccount/${name}`, value]),
    ),
  });

  it.each([
    [{}, token, 'user'],
    [{}, 'another', "Token does not match server's copy"],
    [
      { secrets: { labels: { 'kubernetes.io/legacy-token-invalid-since': '2026-01-01' } } },
      token,
      'has been marked invalid',
    ],
    [{ serviceaccounts: ago(0) }, token, 'ServiceAccount default/a has been deleted'],
    [{ serviceaccounts: { uid: 'new' } }, token, 'ServiceAccount UID (new) does not match claim (u)'],
  ])('when the cluster has %j, case %#', async (objects, copy, answer) => {
    expect(answerOf(await server(objects, { token: btoa(copy) }).secrets.authenticate(token, ['api']))).toContain(
      answer,
    );
  });
});

describe('beside an external authenticator', () => {
  const expired = boundToken({ exp: 0 });

  it.each([
    ['a valid token is not shown to it', boundToken(), { kind: 'invalid', reason: 'asked' }, 'user', 10_000],
    ['it can accept another', expired, { kind: 'user' }, 'user', 10_000],
    [
      'the first refusal stays if it does not know the token',
      expired,
      { kind: 'foreign' },
      'service account token has expired',
      0,
    ],
  ])('%s, and only an accepted one is cached', async (_, token, external, answer, ttlMs) => {
    const kept: number[] = [];
    async function get(_question, ask, ttlMsOf) {
      const result = await ask();
      kept.push(ttlMsOf(result));
      return result;
    }
    const tokens = new BearerTokens({
      ...server(),
      file: new Map(),
      external: async () => external,
      cache: { get },
      lengthOf: upstreamLengths,
    });
    expect([answerOf(await tokens.authenticate(token, ['api'])), kept]).toEqual([answer, [ttlMs]]);
  });
});
