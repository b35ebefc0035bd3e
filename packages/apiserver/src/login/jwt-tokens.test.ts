import { createMetrics, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { JwtTokens } from './jwt-tokens.ts';

const tokenOf = (iss) =>
  `${[{ alg: 'RS256' }, { iss }].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')}.x`;

const hostWith = (logger) => ({
  clock: new VirtualClock(),
  logger,
  metrics: createMetrics(),
  scope: new Scope('test', logger, (_, error) => expect.fail(String(error))),
});

it('asks an unreachable issuer again without a token, and logs the cause each time', async () => {
  const causes = [];
  const host = hostWith({ ...silentLogger, warn: ({ err }) => causes.push(err) });
  new JwtTokens(['RS256'], ['api'], host).configure([
    { url: 'https://issuer.test', discoveryUrl: 'https://127.0.0.1:1/' },
  ]);
  await expect.poll(() => causes, { timeout: 60_000 }).toHaveLength(1);
  await host.clock.advance(10_000);
  await expect.poll(() => causes, { timeout: 60_000 }).toHaveLength(2);
  expect(causes[1]).toContain('dial tcp 127.0.0.1:1: connect: connection refused');
});

it('takes a token without the scheme for Google’s, but for no other issuer’s', async () => {
  const tokens = new JwtTokens(['RS256'], ['api'], hostWith(silentLogger));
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
