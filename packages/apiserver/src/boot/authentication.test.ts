import { generateKeyPairSync, hash } from 'node:crypto';
import { json } from 'node:stream/consumers';
import { VirtualClock } from '@wherry/daemon';
import { CompactSign, decodeJwt, SignJWT, UnsecuredJWT } from 'jose';
import Provider from 'oidc-provider';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { startLoginSite } from '../testing/login-server.ts';

let serve = (_request, response) => response.end();
let keyFetches = 0;
const site = await startLoginSite((request, response) => {
  if (request.url === '/jwks') {
    keyFetches++;
  }
  void serve(request, response);
});
afterAll(site.close);

/** A real provider with one key. Serving another one in its place rotates the key. */
function provider(kid) {
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
  const clients = ['kubernetes', 'other'].map((id) => ({
    client_id: id,
    client_secret: 's',
    redirect_uris: [site.url],
  }));
  const real = new Provider(site.url, { jwks: { keys: [{ ...key, kid }] }, clients, ttl: { IdToken: 3600 } });
  return {
    serve: real.callback(),
    async issue(claims = {}, { client = 'kubernetes', expiresAt } = {}) {
      const token = new real.IdToken({}, { client: await real.Client.find(client) });
      for (const [name, value] of Object.entries({ sub: 'jane', ...claims })) {
        token.set(name, value);
      }
      return token.issue({ use: 'idtoken', expiresAt });
    },
  };
}
const first = provider('first');
const second = provider('second');
beforeEach(() => {
  serve = first.serve;
});

const reviews = '/apis/authentication.k8s.io/v1';
const review = async (api, token, audiences) =>
  (await api.request('POST', `${reviews}/tokenreviews`, { body: { spec: { token, audiences } } })).json.status;
const whoami = (api, token) =>
  api.request('POST', `${reviews}/selfsubjectreviews`, {
    body: {},
    user: null,
    headers: { authorization: `Bearer ${token}` },
  });
const anonymously = async (api, path) => (await api.request('GET', path, { user: null })).status;
const oidc = [`--oidc-issuer-url=${site.url}`, '--oidc-client-id=kubernetes', `--oidc-ca-file=${site.authority.path}`];

describe('--oidc-*', () => {
  test('maps claims to a user, and refuses each kind of bad token with its reason', async () => {
    await using api = await site.apiserver([
      ...oidc,
      '--oidc-groups-claim=teams',
      '--oidc-groups-prefix=oidc:',
      '--oidc-required-claim=hd=a.example',
    ]);
    const hd = 'a.example';
    const good = await first.issue({ hd, teams: ['dev'], jti: '7' });
    expect((await whoami(api, good)).json.status.userInfo).toEqual({
      username: `${site.url}#jane`,
      groups: ['oidc:dev', 'system:authenticated'],
      extra: { 'authentication.kubernetes.io/credential-id': ['JTI=7'] },
    });
    expect(await review(api, good, ['vault'])).toEqual({ user: {}, error: 'invalid bearer token' });
    const [header, , signature] = good.split('.');
    const bad = [
      [await first.issue({ hd }, { expiresAt: Math.floor(Date.now() / 1000) - 5 }), 'oidc: token is expired'],
      [await first.issue({ hd, nbf: 4e9 }), 'before the nbf (not before) time: 2096-10-02 07:06:40 +0000 UTC'],
      [await first.issue({ hd }, { client: 'other' }), 'expected audience "kubernetes" got ["other"]'],
      [new UnsecuredJWT(decodeJwt(good)).encode(), 'unsupported algorithm, expected ["RS256"] got "none"'],
      [await new SignJWT(decodeJwt(good)).setProtectedHeader({ alg: 'HS256' }).sign(Buffer.alloc(32)), 'got "HS256"'],
      [
        [header, (await first.issue({ hd, sub: 'joe' })).split('.')[1], signature].join('.'),
        'failed to verify id token signature',
      ],
      [await first.issue(), 'required claim hd not present in ID token'],
      [await first.issue({ hd: 'b' }), 'Got = b, want = a.example'],
      [await first.issue({ hd, teams: [1] }), 'parse groups claim "teams"'],
      [await first.issue({ hd, nonce: 1 }), 'failed to unmarshal claims: cannot unmarshal the claim "nonce"'],
      [await first.issue({ hd, _claim_names: { a: '' } }), 'oidc: failed to obtain source from claim name'],
      [await first.issue({ hd, _claim_names: { a: 'b' } }), 'oidc: source does not exist'],
    ];
    for (const [token, reason] of bad) {
      expect((await review(api, token)).error).toContain(reason);
      expect((await whoami(api, token)).status).toBe(401);
      expect(api.logs.join()).not.toContain(token.split('.')[1]);
    }
  });

  test('accepts any time as `iat`, as go-oidc does, but no key that Go refuses', async () => {
    const [usual, wide] = [65537, 2 ** 31 + 1].map((publicExponent) =>
      generateKeyPairSync('rsa', { modulusLength: 2048, publicExponent }),
    );
    const keys = [usual, wide].map(({ publicKey }) => publicKey.export({ format: 'jwk' }));
    serve = (_request, response) => response.end(JSON.stringify({ issuer: site.url, jwks_uri: site.url, keys }));
    await using api = await site.apiserver(oidc);
    const reviewed = async (change, { privateKey } = usual) => {
      const claims = { iss: site.url, sub: 'jane', aud: 'kubernetes', exp: 5e9, ...change };
      const token = new CompactSign(Buffer.from(JSON.stringify(claims))).setProtectedHeader({ alg: 'RS256' });
      return review(api, await token.sign(privateKey));
    };
    expect((await reviewed({ iat: 4e9 })).authenticated).toBe(true);
    expect((await reviewed({ iat: '4000000000' })).authenticated).toBe(true);
    expect((await reviewed({}, wide)).error).toContain('failed to verify id token signature');
    for (const change of [{ iat: 'now' }, { iat: null }, { aud: ['kubernetes', 1] }, { at_hash: 1 }]) {
      expect((await reviewed(change)).error).toContain(`cannot unmarshal the claim "${Object.keys(change)[0]}"`);
    }
  });

  test("tells when an issuer's keys were fetched, and the hash of what it sent", async () => {
    const document = JSON.stringify({ issuer: site.url, jwks_uri: site.url, keys: [] }, undefined, 1);
    serve = (_request, response) => response.end(document);
    await using api = await site.apiserver(oidc);
    const token = await first.issue();
    await review(api, token);
    const scrape = () => api.metrics.registry.metrics();
    const issuer = `jwt_issuer_hash="sha256:${hash('sha256', site.url)}"`;
    expect(await scrape()).toContain(`${issuer},hash="sha256:${hash('sha256', document)}"} 1`);
    expect(await scrape()).toMatch(/jwks_fetch_last_timestamp_seconds\{.*result="success"\} \d{10}(\.|$)/m);
    expect(await scrape()).not.toMatch(/jwks_fetch_last_timestamp_seconds\{.*result="failure"/);
    serve = (_request, response) => response.writeHead(503).end();
    await review(api, token);
    expect(await scrape()).toMatch(/jwks_fetch_last_timestamp_seconds\{.*result="failure"/);
  });

  test('starts while the issuer is down, follows its keys, and shares one fetch among unknown key IDs', async () => {
    serve = (_request, response) => response.writeHead(503).end();
    await using api = await site.apiserver([...oidc, '--oidc-username-claim=email']);
    const claims = { email: 'jane@a.example' };
    const old = await first.issue(claims);
    const rotated = await second.issue(claims);
    expect((await review(api, old)).error).toContain('oidc: authenticator not initialized');
    serve = first.serve;
    expect((await review(api, old)).user.username).toBe('jane@a.example');
    expect((await review(api, await first.issue({ ...claims, email_verified: false }))).error).toContain(
      'not verified',
    );
    serve = second.serve;
    expect((await review(api, rotated)).authenticated).toBe(true);
    keyFetches = 0;
    // Each token is another, since the server checks equal ones together.
    const ofOldKey = await Promise.all(
      Array.from({ length: 20 }, (_, jti) => first.issue({ ...claims, jti: `${jti}` })),
    );
    const answers = await Promise.all(ofOldKey.map((token) => whoami(api, token)));
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([401]));
    expect(keyFetches).toBe(1);
  });
});

describe('--authentication-config', () => {
  const issuer = {
    url: site.url,
    audiences: ['kubernetes', 'more'],
    audienceMatchPolicy: 'MatchAny',
    certificateAuthority: site.authority.pem,
  };
  const username = { claim: 'sub', prefix: '' };
  const file = async (fields) =>
    `--authentication-config=${await site.write('authn', { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AuthenticationConfiguration', ...fields })}`;

  test('maps and validates by CEL, limits anonymous paths, and is reloaded unless it is invalid', async () => {
    const anonymous = { enabled: true, conditions: [{ path: '/livez' }, { path: '/api' }] };
    const jwt = {
      issuer,
      claimValidationRules: [
        {
          expression: 'claims.?email_verified.orValue(true) == true && claims.exp - claims.iat <= 86400',
          message: 'unverified',
        },
      ],
      claimMappings: {
        username: { expression: 'claims.name + ":external"' },
        groups: { expression: 'claims.roles.split(",")' },
        uid: { claim: 'sub' },
        extra: [{ key: 'a.example/tenant', valueExpression: 'claims.?tenant.orValue("")' }],
      },
      userValidationRules: [{ expression: "user.groups.all(g, !g.startsWith('system:'))", message: 'reserved' }],
    };
    await using api = await site.apiserver([await file({ jwt: [jwt], anonymous })]);
    const as = async (claims) => review(api, await first.issue({ name: 'j', roles: 'a,b', ...claims }));
    expect((await as({ tenant: 't' })).user).toEqual({
      username: 'j:external',
      uid: 'jane',
      groups: ['a', 'b', 'system:authenticated'],
      extra: { 'a.example/tenant': ['t'] },
    });
    expect((await as({ tenant: 3 })).error).toContain('orValue(""): expression must return a string');
    expect((await as({})).user.extra).toBeUndefined();
    expect((await as({ email_verified: false })).error).toContain('failed: unverified');
    expect((await as({ roles: 'system:masters' })).error).toContain('failed: reserved');
    expect((await as({ roles: undefined })).error).toContain('no such key: roles');
    expect(await Promise.all(['/livez', '/api', '/version'].map((path) => anonymously(api, path)))).toEqual([
      200, 403, 401,
    ]);
    await file({ jwt: [] });
    await expect.poll(() => api.logs.join()).toContain('anonymous: Forbidden: changed from initial configuration file');
    expect((await as({})).user.username).toBe('j:external');
    await file({ jwt: [{ issuer, claimMappings: { username } }], anonymous });
    await expect.poll(async () => (await as({})).user.username).toBe('jane');
    expect(await api.metrics.registry.metrics()).toMatch(/reload_last_timestamp_seconds\{status="success"} \d{10}/);
  });

  test.each([
    [{ issuer: { ...issuer, urls: [] } }, 'strict decoding error: unknown field "jwt[0].issuer.urls"'],
    [{ issuer: { ...issuer, audiences: 'a' } }, 'jwt[0].issuer.audiences must be a list'],
    [{ issuer: { ...issuer, url: 'http://127.0.0.1' } }, 'URL scheme must be https'],
    [{ issuer: { ...issuer, url: 'https://kubernetes.default.svc.cluster.local' } }, 'must not overlap'],
    [{ issuer: { ...issuer, audienceMatchPolicy: null } }, 'must be MatchAny for multiple audiences'],
    [{ issuer: { ...issuer, egressSelectorType: 'cluster' } }, 'egressSelectorType: Forbidden'],
    [{ claimMappings: { username: { claim: 'sub' } } }, 'username.prefix: Required value'],
    [{ claimMappings: { username: { expression: 'claims.email' } } }, 'claims.email_verified must be used'],
    [{ claimMappings: { username, extra: [{ key: 'x.k8s.io/a', valueExpression: '""' }] } }, 'are reserved'],
    [{ userValidationRules: [{ expression: 'user.name == ""' }] }, "undefined field 'name'"],
  ])('refuses case %#: $1', async (fields, message) => {
    const flag = await file({ jwt: [{ issuer, claimMappings: { username }, ...fields }] });
    await expect(site.apiserver([flag])).rejects.toThrow(message);
  });

  test('refuses flags that contradict it or each other', async () => {
    const flag = await file({ anonymous: { enabled: false } });
    await expect(site.apiserver([flag, ...oidc])).rejects.toThrow('mutually exclusive');
    await expect(site.apiserver([flag, '--anonymous-auth'])).rejects.toThrow('--anonymous-auth flag cannot be set');
    await expect(site.apiserver(['--oidc-groups-claim=g'])).rejects.toThrow('must be specified together');
    await expect(site.apiserver([...oidc, '--oidc-signing-algs=none'])).rejects.toThrow('unsupported signing alg');
  });
});

test.each([
  ['true', [200, 403]],
  ['false', [401, 401]],
])('--anonymous-auth=%s', async (value, statuses) => {
  await using api = await site.apiserver([`--anonymous-auth=${value}`]);
  expect([await anonymously(api, '/version'), await anonymously(api, '/api/v1/pods')]).toEqual(statuses);
  for (const authorization of ['Basic YTpi', 'Bearer ']) {
    expect((await api.request('GET', '/version', { user: null, headers: { authorization } })).status).toBe(statuses[0]);
  }
});

test('the token webhook is asked once for each answer until that expires, and errors are not kept', async () => {
  const seen = [];
  serve = async (request, response) => {
    const { apiVersion, spec } = await json(request);
    seen.push([apiVersion, request.headers.authorization, spec.token]);
    if (spec.token === 's3cret') {
      return response.writeHead(403).end(`what is ${spec.token}?`);
    }
    if (spec.token === 'newer') {
      return response.end(JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', status: {} }));
    }
    response.end(
      JSON.stringify({ status: { authenticated: spec.token === 'good', user: { username: 'joe', groups: ['qa'] } } }),
    );
  };
  const clock = new VirtualClock();
  await using api = await site.apiserver([`--authentication-token-webhook-config-file=${site.kubeconfig}`], clock);
  expect((await whoami(api, 'good')).json.status.userInfo).toEqual({
    username: 'joe',
    groups: ['qa', 'system:authenticated'],
  });
  expect(seen).toEqual([['authentication.k8s.io/v1beta1', 'Bearer of-the-api-server', 'good']]);
  for (const token of ['bad', 'bad', 's3cret', 's3cret']) {
    expect((await whoami(api, token)).status).toBe(401);
  }
  await whoami(api, 'good');
  expect(seen.map(([, , token]) => token)).toEqual(['good', 'bad', 's3cret', 's3cret']);
  expect(api.logs.join()).toContain('what is [token]?');
  await clock.advance(120_000);
  api.skip(120_000);
  await whoami(api, 'good');
  expect(seen).toHaveLength(5);
  expect((await review(api, 'good', ['vault'])).authenticated).toBeUndefined();
  expect((await review(api, 'newer')).error).toContain('(v1.TokenReview) to (v1beta1.TokenReview): unknown conversion');
});
