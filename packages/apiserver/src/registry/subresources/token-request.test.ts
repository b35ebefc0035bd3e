import { signToken } from '@wherry/pki';
import { decodeJwt } from 'jose';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { privateKey, startTestServer, type TestServer } from '../../testing/test-server.ts';

const core = '/api/v1/namespaces/default';
const target = `${core}/serviceaccounts/robot/token`;
const issuer = 'https://kubernetes.default.svc.cluster.local';
const toPod = { kind: 'Pod', apiVersion: 'v1', name: 'pod' };

let api: TestServer;
const uids = new Map<string, string | undefined>();

beforeAll(async () => {
  api = await startTestServer();
  const create = async (path: string, name: string, rest: object = {}) => {
    const { json } = await api.request('POST', path, { body: { metadata: { name }, ...rest } });
    uids.set(name, json.metadata?.uid);
  };
  await create(`${core}/serviceaccounts`, 'robot');
  await create(`${core}/serviceaccounts`, 'other');
  await create(`${core}/secrets`, 'secret');
  await create('/api/v1/nodes', 'n1');
  const containers = [{ name: 'c', image: 'i' }];
  await create(`${core}/pods`, 'pod', { spec: { containers, nodeName: 'n1', serviceAccountName: 'robot' } });
  await create(`${core}/pods`, 'lost', { spec: { containers, nodeName: 'n9', serviceAccountName: 'robot' } });
  await create(`${core}/pods`, 'foreign', { spec: { containers, serviceAccountName: 'other' } });
});
afterAll(() => api[Symbol.asyncDispose]());

const ask = (spec: object, metadata: object = {}) => api.request('POST', target, { body: { metadata, spec } });
const tokenOf = ({ json }: Awaited<ReturnType<typeof ask>>) => (json.status as { readonly token: string }).token;

describe('a requested token', () => {
  const named = (name: string) => ({ name, uid: uids.get(name) });
  const cases: readonly (readonly [string, object, () => object])[] = [
    ['of an account alone', {}, () => ({})],
    ['of a pod and its node', { boundObjectRef: toPod }, () => ({ pod: named('pod'), node: named('n1') })],
    [
      'of a pod whose node is gone',
      { boundObjectRef: { ...toPod, name: 'lost' } },
      () => ({ pod: named('lost'), node: { name: 'n9' } }),
    ],
    [
      'of a secret',
      { boundObjectRef: { ...toPod, kind: 'Secret', name: 'secret' } },
      () => ({ secret: named('secret') }),
    ],
    ['of a node', { boundObjectRef: { ...toPod, kind: 'Node', name: 'n1' } }, () => ({ node: named('n1') })],
  ];
  it.each(cases)('%s has the matching claims', async (_name, spec, bound) => {
    const claims = decodeJwt(tokenOf(await ask(spec)));
    expect(claims).toMatchObject({ iss: issuer, aud: [issuer], sub: 'system:serviceaccount:default:robot' });
    const account = { namespace: 'default', serviceaccount: named('robot') };
    expect(claims['kubernetes.io']).toEqual({ ...account, ...bound() });
  });

  it.each([
    ['a year, when a kubelet mounts it for this API', { boundObjectRef: toPod, expirationSeconds: 3607 }, 31_536_000],
    ['as asked, without a pod', { expirationSeconds: 3607 }, 3607],
    ['as asked, for others', { boundObjectRef: toPod, expirationSeconds: 3607, audiences: ['vault'] }, 3607],
    ['an hour otherwise', {}, 3600],
  ])('is valid for %s', async (_name, spec, seconds) => {
    const { exp = 0, iat = 0 } = decodeJwt(tokenOf(await ask(spec)));
    expect(exp - iat).toBe(seconds);
  });

  const invalid = (name: string) => `TokenRequest.authentication.k8s.io "${name}" is invalid: `;
  const refusals: readonly (readonly [string, object, object, number, string])[] = [
    [
      'for a minute',
      { expirationSeconds: 60 },
      {},
      422,
      `${invalid('')}spec.expirationSeconds: Invalid value: 60: may not specify a duration less than 10 minutes`,
    ],
    [
      'in another name',
      {},
      { name: 'x' },
      422,
      `${invalid('robot')}metadata.name: Invalid value: "x": must match the service account name if specified`,
    ],
    ['of a pod that is not there', { boundObjectRef: { ...toPod, name: 'x' } }, {}, 404, 'pods "x" not found'],
    [
      'of a pod of another account',
      { boundObjectRef: { ...toPod, name: 'foreign' } },
      {},
      400,
      'cannot bind token for serviceaccount "robot" to pod running with different serviceaccount name.',
    ],
    [
      'of a former pod',
      { boundObjectRef: { ...toPod, uid: 'old' } },
      {},
      409,
      'Operation cannot be fulfilled on Pod "pod": the UID in the bound object reference (old) does not match the UID in record. The object might have been deleted and then recreated',
    ],
    [
      'of something else',
      { boundObjectRef: { ...toPod, kind: 'ConfigMap' } },
      {},
      400,
      'cannot bind token to object of type /v1, Kind=ConfigMap',
    ],
  ];
  it.each(refusals)('is refused %s', async (_name, spec, metadata, status, message) => {
    const answer = await ask(spec, metadata);
    expect([answer.status, answer.json.message]).toEqual([status, message]);
  });

  it('needs the uid of the account, if it states one, and is answered with that uid', async () => {
    const uid = uids.get('robot');
    const stale = await ask({}, { uid: 'old' });
    expect([stale.status, stale.json.message]).toEqual([
      409,
      `Operation cannot be fulfilled on TokenRequest.authentication.k8s.io "robot": the UID in the token request (old) does not match the UID of the service account (${uid})`,
    ]);
    expect((await ask({}, { uid })).json.metadata.uid).toBe(uid);
    expect((await ask({})).json.metadata.uid).toBe(uid);
  });

  const review = async (token: string, audiences?: readonly string[]) => {
    const spec = { token, ...(audiences === undefined ? {} : { audiences }) };
    return (await api.request('POST', '/apis/authentication.k8s.io/v1/tokenreviews', { body: { spec } })).json.status;
  };
  it('is reviewed against its audiences', async () => {
    const token = tokenOf(await ask({ audiences: ['vault'] }));
    expect(await review(token, ['vault', 'x'])).toMatchObject({ authenticated: true, audiences: ['vault'] });
    expect(await review(token)).toEqual({
      user: {},
      error: `[invalid bearer token, token audiences ["vault"] is invalid for the target audiences ["${issuer}"]]`,
    });
    expect(await review('x')).toEqual({ user: {}, error: 'invalid bearer token' });
  });

  it('is valid from a former issuer but not an unknown one, and expires after the leeway', async () => {
    const claims = decodeJwt(tokenOf(await ask({})));
    const now = Math.floor(Date.now() / 1000);
    const signed = (change: object) => review(signToken({ ...claims, ...change }, privateKey));
    expect(await signed({ iss: 'https://former.example.com' })).toMatchObject({ authenticated: true });
    expect(await signed({ iss: 'https://other.example.com' })).toEqual({ user: {}, error: 'invalid bearer token' });
    expect(await signed({ exp: now - 10 })).toMatchObject({ authenticated: true });
    const error = '[invalid bearer token, service account token has expired]';
    expect(await signed({ exp: now - 100 })).toEqual({ user: {}, error });
  });

  const reviewWith = async (change) => {
    const claims = decodeJwt(tokenOf(await ask({})));
    return review(signToken({ ...claims, ...change(claims) }, privateKey));
  };
  const boundTo = (claims, objects) => ({ 'kubernetes.io': { ...claims['kubernetes.io'], ...objects } });
  it.each([
    ['issued in the future', ({ iat }) => ({ iat: iat + 3600 }), 'service account token is issued in the future'],
    ['early and expired', ({ iat }) => ({ nbf: iat + 3600, exp: 1 }), 'service account token is not valid yet'],
    ['with a number as an audience', () => ({ aud: [issuer, 1] }), 'cannot unmarshal the claim "aud"'],
    ['with a number as its subject', () => ({ sub: 1 }), 'cannot unmarshal the claim "sub"'],
    ['with a text as a time', (claims) => boundTo(claims, { warnafter: 'soon' }), 'the claim "kubernetes.io"'],
    [
      'bound to a Secret and to a pod that is gone',
      (claims) => boundTo(claims, { secret: named('secret'), pod: { name: 'gone', uid: 'x' } }),
      'service account token has been invalidated',
    ],
    [
      'bound to a Secret and to a former node',
      (claims) => boundTo(claims, { secret: named('secret'), node: { name: 'n1', uid: 'old' } }),
      'does not match service account node ref claim (old)',
    ],
  ])('is invalid when %s', async (_name, change, reason) => {
    expect(await reviewWith(change)).toEqual({ user: {}, error: expect.stringContaining(reason) });
  });

  it.each([
    ['issued within the leeway', ({ iat }) => ({ iat: iat + 30 })],
    ['its subject is another', () => ({ sub: 'system:kube-controller-manager' })],
    ['it has a claim "kind"', () => ({ kind: 'user', user: { name: 'admin', groups: [], extra: {} }, audiences: [] })],
  ])('names its account when %s', async (_name, change) => {
    expect((await reviewWith(change)).user.username).toBe('system:serviceaccount:default:robot');
  });

  it('is invalid once its bound object is deleted', async () => {
    const token = tokenOf(await ask({ boundObjectRef: { ...toPod, kind: 'Secret', name: 'secret' } }));
    await api.request('DELETE', `${core}/secrets/secret`);
    const error = '[invalid bearer token, service account token has been invalidated]';
    expect(await review(token)).toEqual({ user: {}, error });
  });
});

it('a server can cap the lifetime, with a warning', async () => {
  await using short = await startTestServer({ tokens: { expirationSecondsMax: 3600, extendExpiration: false } });
  await short.request('POST', `${core}/serviceaccounts`, { body: { metadata: { name: 'robot' } } });
  const answer = await short.request('POST', target, { body: { spec: { expirationSeconds: 7200 } } });
  expect(answer.json.spec).toMatchObject({ expirationSeconds: 3600 });
  expect(String(answer.headers['warning'])).toContain('requested expiration of 7200 seconds shortened to 3600 seconds');
});

it('a validating policy sees the default audiences', async () => {
  await using guarded = await startTestServer();
  const create = (path, name, spec) => guarded.request('POST', path, { body: { metadata: { name }, spec } });
  const admission = '/apis/admissionregistration.k8s.io/v1';
  const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['serviceaccounts/token'] };
  await create(`${core}/serviceaccounts`, 'robot');
  await create(`${admission}/validatingadmissionpolicies`, 'audience', {
    matchConstraints: { resourceRules: [rule] },
    validations: [{ expression: `!('${issuer}' in object.spec.?audiences.orValue([]))`, message: 'not for this API' }],
  });
  const binding = { policyName: 'audience', validationActions: ['Deny'] };
  await create(`${admission}/validatingadmissionpolicybindings`, 'audience', binding);
  expect((await create(target, 'robot', {})).json.message).toContain('not for this API');
  expect((await create(target, 'robot', { audiences: ['vault'] })).status).toBe(201);
});

describe('OIDC discovery', () => {
  it('serves issuer and keys to any service account', async () => {
    const headers = { authorization: `Bearer ${tokenOf(await ask({}))}` };
    const get = (path: string) => api.request('GET', path, { user: null, headers });
    const discovery = await get('/.well-known/openid-configuration');
    expect([discovery.status, discovery.headers['content-type'], discovery.headers['cache-control']]).toEqual([
      200,
      'application/json',
      'public, max-age=3600',
    ]);
    expect(discovery.json).toEqual({
      issuer,
      jwks_uri: 'https://127.0.0.1:6443/openid/v1/jwks',
      response_types_supported: ['id_token'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['ES256'],
    });
    const keys = await get('/openid/v1/jwks');
    expect(keys.headers['content-type']).toBe('application/jwk-set+json');
    expect(keys.json).toMatchObject({ keys: [{ use: 'sig', kty: 'EC', crv: 'P-256', alg: 'ES256' }] });
  });

  it('is not served when the issuer is not a URL', async () => {
    await using odd = await startTestServer({ tokens: { issuers: ['me'] } });
    expect((await odd.request('GET', '/.well-known/openid-configuration')).status).toBe(404);
  });
});
