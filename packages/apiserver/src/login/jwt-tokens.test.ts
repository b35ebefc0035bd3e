import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { JwtTokens } from './jwt-tokens.ts';

const tokenOf = (iss) =>
  `${[{ alg: 'RS256' }, { iss }].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')}.x`;

it('takes a token without the scheme for Google’s, but for no other issuer’s', async () => {
  const tokens = new JwtTokens(['RS256'], ['api'], { clock: new VirtualClock(), logger: silentLogger });
  const hosts = ['accounts.google.com', 'issuer.test'];
  tokens.configure(
    hosts.map((host) => ({ url: `https://${host}`, discoveryUrl: 'https://127.0.0.1:1/', audiences: ['me'] })),
  );
  const results = await Promise.all(hosts.map((host) => tokens.authenticate(tokenOf(host), ['api'])));
  expect(results).toMatchObject([
    { kind: 'invalid', reason: expect.stringContaining('token is expired') },
    { kind: 'foreign' },
  ]);
});
