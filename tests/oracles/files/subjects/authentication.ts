import { createSign, generateKeyPairSync } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Api } from '../api.ts';
import { ofApiserver } from '../apiserver-site.ts';

const HEAD = 'apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n';
/** The official server fetches an issuer's keys in the background, and gives no sign when it has them. */
const KEYS_MS_MAX = 10_000;

const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });

function signed(claims: object): string {
  const parts = [{ alg: 'RS256', kid: 'only' }, claims].map((part) =>
    Buffer.from(JSON.stringify(part)).toString('base64url'),
  );
  const signature = createSign('RSA-SHA256').update(parts.join('.')).sign(privateKey, 'base64url');
  return [...parts, signature].join('.');
}

/** @returns the user and its groups, or the status code */
export async function whoIs(api: Api, token: string): Promise<string | number> {
  const { code, body } = await api.request('POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {
    token,
    body: {},
  });
  if (code !== 201) {
    return code;
  }
  const { username, uid = '', groups } = body.status.userInfo;
  return `${username} (${uid}) in ${groups.join(', ')}`;
}

let issuerUrl = '';

export const authentication = ofApiserver({
  name: 'authentication',
  flags: ['--authentication-config=$FILE'],
  right: `${HEAD}
anonymous: { enabled: true, conditions: [{ path: /livez }] }
jwt:
  - issuer: { url: $MOCK/issuer, certificateAuthority: $CA_PEM, audiences: [cluster, other], audienceMatchPolicy: MatchAny }
    claimValidationRules: [{ claim: team, requiredValue: blue }]
    claimMappings: { username: { claim: sub, prefix: "oidc:" }, groups: { expression: claims.roles } }
    userValidationRules: [{ expression: "user.username != 'oidc:root'" }]
`,
  more: {
    'anonymous is off': `${HEAD}anonymous: { enabled: false }`,
    'anonymous is empty': `${HEAD}anonymous: {}`,
  },
  answer({ path }) {
    if (path === '/issuer/keys') {
      return { keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'only' }] };
    }
    if (path !== '/issuer/.well-known/openid-configuration') {
      return undefined;
    }
    return { issuer: issuerUrl, jwks_uri: `${issuerUrl}/keys` };
  },
  async prepare({ mock }) {
    issuerUrl = `${mock.url}/issuer`;
  },
  async probe({ api, mock }) {
    const claims = { iss: issuerUrl, aud: 'cluster', exp: 2 ** 32, sub: 'erin', team: 'blue', roles: ['dev'] };
    const who = (changes: object) => whoIs(api, signed({ ...claims, ...changes }));
    const anonymous = async (path: string) => (await api.request('GET', path, { token: null })).code;
    const isDiscovered = () => mock.calls.some(({ path }) => path.startsWith('/issuer/.well-known'));
    const hasKeys = () => mock.calls.some(({ path }) => path === '/issuer/keys');
    const endMs = Date.now() + KEYS_MS_MAX;
    while ((await who({})) === 401 && isDiscovered() && !hasKeys() && Date.now() < endMs) {
      await sleep(100);
    }
    return {
      'a right token': await who({}),
      'of another team': await who({ team: 'red' }),
      'for another audience': await who({ aud: 'third' }),
      'of root': await who({ sub: 'root' }),
      'anonymous /livez': await anonymous('/livez'),
      'anonymous /version': await anonymous('/version'),
    };
  },
});
