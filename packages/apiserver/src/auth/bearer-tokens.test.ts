import { signToken } from '@wherry/pki';
import { describe, expect, it } from 'vitest';
import { privateKey, startTestServer, type TestServer } from '../testing/test-server.ts';
import { readTokenFile } from './token-file.ts';

const who = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
const secrets = '/api/v1/namespaces/default/secrets';

const ask = async (api: TestServer, token: string) => {
  const headers = { authorization: `Bearer ${token}` };
  const { status, json } = await api.request('POST', who, { user: null, headers, body: {} });
  return status === 201 ? (json.status as { readonly userInfo: object }).userInfo : status;
};

describe('--token-auth-file', () => {
  it('names users and their groups', async () => {
    const tokenFile = '# comment\nsecret-1,jane,u1\nsecret-2,joe,u2,"dev,ops"\n';
    await using api = await startTestServer({ tokenFile });
    const authenticated = 'system:authenticated';
    expect(await ask(api, 'secret-1')).toEqual({ username: 'jane', uid: 'u1', groups: [authenticated] });
    expect(await ask(api, 'secret-2')).toEqual({ username: 'joe', uid: 'u2', groups: ['dev', 'ops', authenticated] });
    expect(await ask(api, 'secret-3')).toBe(401);
  });

  it('takes # within a line for a part of a name', async () => {
    await using api = await startTestServer({ tokenFile: 'a#b,jane,u1,system:masters#2\n' });
    expect(await ask(api, 'a#b')).toMatchObject({ groups: ['system:masters#2', 'system:authenticated'] });
  });

  it('refuses an entry with too few columns', () => {
    expect(() => readTokenFile('a,b', expect.unreachable)).toThrow(/entry 1 of the token file: it has 2 columns/);
  });

  it.each([
    ['x,b,c\n,b,c', 'empty token has been found in entry 2, which is ignored'],
    ['x,b,c\nx,d,e', 'duplicate token has been found in entry 2, which wins'],
    ['x,b,c,dev,ops', 'entry 1 has only its first group: put several groups in double quotes'],
  ])('starts with %j, as upstream does, and warns', (text, warning) => {
    const warnings = [];
    expect(readTokenFile(text, (problem) => warnings.push(problem)).size).toBe(1);
    expect(warnings).toEqual([warning]);
  });
});

it('a WebSocket may have its token in a subprotocol, beside another', async () => {
  await using api = await startTestServer({ tokenFile: 'sécret?,jane,u1\n' });
  const token = `base64url.bearer.authorization.k8s.io.${Buffer.from('sécret?').toString('base64url')}`;
  const answer = async (protocols, upgrade = 'websocket') =>
    (await api.request('GET', secrets, { user: null, headers: { upgrade, 'sec-websocket-protocol': protocols } })).json
      .message;
  expect(await answer(`${token}, binary.k8s.io`)).toContain('User "jane" cannot list');
  for (const protocols of [token, `${token}, ${token}`, `${token}=, binary.k8s.io`]) {
    expect(await answer(protocols)).toBe('Unauthorized');
  }
  expect(await answer(`${token}, binary.k8s.io`, 'SPDY/3.1')).toBe('Unauthorized');
});

describe('the token of a Secret', () => {
  /** Stands in for the controller-manager's token controller. */
  async function secretToken(api: TestServer, name: string, about: object = {}): Promise<string> {
    const account = await api.request('POST', '/api/v1/namespaces/default/serviceaccounts', {
      body: { metadata: { name } },
    });
    const claim = (part: string) => `kubernetes.io/serviceaccount/${part}`;
    const claims = {
      iss: 'kubernetes/serviceaccount',
      sub: `system:serviceaccount:default:${name}`,
      [claim('namespace')]: 'default',
      [claim('secret.name')]: name,
      [claim('service-account.name')]: name,
      [claim('service-account.uid')]: account.json.metadata?.uid,
    };
    const token = signToken({ ...claims, ...about }, privateKey);
    const metadata = { name, annotations: { 'kubernetes.io/service-account.name': name } };
    const body = { metadata, type: 'kubernetes.io/service-account-token', stringData: { token } };
    expect((await api.request('POST', secrets, { body })).status).toBe(201);
    return token;
  }

  it('is valid as long as the Secret holds it, and for 10 s after it was last accepted', async () => {
    await using api = await startTestServer();
    const token = await secretToken(api, 'robot');
    expect(await ask(api, token)).toMatchObject({ username: 'system:serviceaccount:default:robot' });
    await api.request('DELETE', `${secrets}/robot`);
    expect(await ask(api, token)).toMatchObject({ username: 'system:serviceaccount:default:robot' });
    api.skip(10_000);
    expect(await ask(api, token)).toBe(401);
  });

  it('is invalid once its ServiceAccount is deleted', async () => {
    await using api = await startTestServer();
    const token = await secretToken(api, 'robot');
    await api.request('DELETE', '/api/v1/namespaces/default/serviceaccounts/robot');
    expect(await ask(api, token)).toBe(401);
  });

  it.each([
    [{ aud: 'vault' }, 'token audiences ["vault"] is invalid for the target audiences'],
    [{ jti: 7 }, 'cannot unmarshal the claim "jti"'],
    [{ sub: '' }, 'sub claim is missing'],
    [{ 'kubernetes.io/serviceaccount/namespace': undefined }, 'namespace claim is missing'],
    [{ 'kubernetes.io/serviceaccount/secret.name': ['robot'] }, 'secretName claim is missing'],
    [{ 'kubernetes.io/serviceaccount/service-account.name': '' }, 'serviceAccountName claim is missing'],
    [{ 'kubernetes.io/serviceaccount/service-account.uid': '' }, 'serviceAccountUID claim is missing'],
  ])('is invalid with %j', async (claims, reason) => {
    await using api = await startTestServer();
    const body = { spec: { token: await secretToken(api, 'robot', claims) } };
    const { json } = await api.request('POST', '/apis/authentication.k8s.io/v1/tokenreviews', { body });
    expect(json.status.error).toContain(reason);
  });

  it('is valid only for its own subject', async () => {
    await using api = await startTestServer();
    expect(await ask(api, await secretToken(api, 'robot', { sub: 'system:serviceaccount:kube-system:admin' }))).toBe(
      401,
    );
  });
});
