import { expect, it } from 'vitest';
import { readDnsConfig, serversFor } from './dns-config.ts';

const host = [{ address: '9.9.9.9', port: 53 }];
const config = readDnsConfig({
  data: {
    stubDomains: '{"Acme.local": ["1.2.3.4"], "dev.acme.local": ["1.2.3.5:5353", "[fd00::1]:53"]}',
    upstreamNameservers: '["8.8.8.8", "not an address"]',
  },
});

it.each([
  ['www.acme.local.', '1.2.3.4:53'],
  ['acme.local', '1.2.3.4:53'],
  ['a.b.DEV.acme.local', '1.2.3.5:5353 fd00::1:53'],
  ['notacme.local', '8.8.8.8:53'],
  ['example.com', '8.8.8.8:53'],
])('%s is forwarded to %s', (name, expected) => {
  expect(
    serversFor(name, config, host)
      .map(({ address, port }) => `${address}:${port}`)
      .join(' '),
  ).toBe(expected);
});

it('reports unusable settings, and applies the rest', () => {
  expect(config.problems).toEqual(['upstreamNameservers: "not an address" is not the address of a name server']);
  const broken = readDnsConfig({ data: { stubDomains: '{', upstreamNameservers: '[]' } });
  expect(broken.problems).toHaveLength(1);
  expect(serversFor('example.com', broken, host)).toBe(host);
  expect(serversFor('example.com', readDnsConfig(undefined), host)).toBe(host);
});
