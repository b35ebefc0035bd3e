import { describe, expect, it } from 'vitest';
import { changePath, chooseBackend, locationOf, type Redirect } from './target.ts';

describe('changePath, by the table of the specification', () => {
  it.each([
    ['/foo/bar', '/foo', '/xyz', '/xyz/bar'],
    ['/foo/bar', '/foo', '/xyz/', '/xyz/bar'],
    ['/foo', '/foo', '/xyz', '/xyz'],
    ['/foo/', '/foo', '/xyz', '/xyz/'],
    ['/foo/bar', '/foo', '', '/bar'],
    ['/foo/', '/foo', '', '/'],
    ['/foo', '/foo', '', '/'],
    ['/foo/', '/foo', '/', '/'],
    ['/foo?a=/b', '/foo', '/', '/?a=/b'],
  ])('%s, %s → %s', (url, prefix, replacement, expected) => {
    expect(changePath(url, { replacement, prefixLength: prefix.length })).toBe(expected);
  });
  it('of the whole path', () => {
    expect(changePath('/foo/bar?a', { replacement: '/x', prefixLength: 'whole' })).toBe('/x?a');
  });
});

describe('locationOf', () => {
  const asked = { scheme: 'http', host: 'a.test', port: 8080, url: '/x?y' };
  it.each<[Partial<Redirect>, Partial<typeof asked>, string]>([
    [{ host: 'b.test' }, {}, 'http://b.test:8080/x?y'],
    [{ host: 'b.test' }, { port: 80 }, 'http://b.test/x?y'],
    [{ scheme: 'https' }, {}, 'https://a.test/x?y'],
    [{ scheme: 'https', port: 8443 }, {}, 'https://a.test:8443/x?y'],
    [{ port: 443 }, { scheme: 'https' }, 'https://a.test/x?y'],
    [{}, { url: '/\u00e9 \n' }, 'http://a.test:8080/%C3%A9%20%0A'],
    [{ port: 443 }, {}, 'http://a.test:443/x?y'],
  ])('%j %j → %s', (redirect, more, expected) => {
    const whole = { status: 302, scheme: undefined, host: undefined, port: undefined, ...redirect };
    expect(locationOf(whole, undefined, { ...asked, ...more })).toBe(expected);
  });
});

it('chooseBackend distributes requests by weight', () => {
  const backend = (service: string) => ({ namespace: 'ns', service, port: 80, ingress: '' });
  const shares = [
    { weight: 1, backend: backend('a') },
    { weight: 3, backend: backend('b') },
    { weight: 4, backend: undefined },
  ];
  const chosen = [0, 0.12, 0.13, 0.49, 0.51, 0.99].map((chance) =>
    chooseBackend({ shares, handling: undefined }, () => chance),
  );
  expect(chosen.map((one) => one?.service)).toEqual(['a', 'a', 'b', 'b', undefined, undefined]);
});
