import { describe, expect, it } from 'vitest';
import { httpRequest, redirected, requestText, requestUrl } from './http-request.ts';

const container = { name: 'c', ports: [{ name: 'web', containerPort: 80 }] };
const request = (action = {}, purpose: 'probe' | 'lifecycle' = 'probe') =>
  httpRequest({ port: 'web', ...action }, container, '10.0.0.9', purpose);
const headers = (...lines: string[]) => ({
  httpHeaders: lines.map((line) => ({ name: line.split('=')[0], value: line.split('=')[1] })),
});
const linesOf = (text: string) => text.trimEnd().split('\r\n');

describe('httpRequest', () => {
  it.each([
    ['', ''],
    ['healthz', '/healthz'],
    ['?foo', '?foo'],
    ['/path?bar={"a":1}&b=%zz', '/path?bar={"a":1}&b=%zz'],
    ['/a/../b/./c//d', '/a/../b/./c//d'],
    ['/a%2Fb#part', '/a%2Fb'],
    ['/a b\\c|ä', '/a%20b%5Cc%7C%C3%A4'],
    ['/100%?x', '/100%25%3Fx'],
    ['/a\r\nX: y', '/a%0D%0AX:%20y'],
    ['//first/second', '/second'],
    ['http://elsewhere.test/ready', '/ready'],
  ])('sends the path %j as %j', (path, target) => {
    expect(requestUrl(request({ path }))).toBe(`http://10.0.0.9:80${target}`);
  });

  it.each([
    ['no headers', [], ['Host: 10.0.0.9:80', 'User-Agent: kube-probe/1.37', 'Accept: */*', 'Connection: close']],
    ['empty defaults', ['user-agent=', 'Accept=', 'Host='], ['Host: 10.0.0.9:80', 'Connection: close']],
    [
      'repeated headers in any case',
      ['x-b=1', 'HOST=a.test', 'accept=a/b', 'X-B=2', 'User-Agent=me', 'Connection=close', 'Content-Length=5'],
      ['Host: a.test', 'User-Agent: me', 'Accept: a/b', 'Connection: close', 'X-B: 1', 'X-B: 2'],
    ],
    [
      'names of object properties',
      ['constructor=a', '__proto__=ü', 'User-Agent=', 'Accept='],
      ['Host: 10.0.0.9:80', 'Constructor: a', '__proto__: ü', 'Connection: close'],
    ],
  ])('writes %s', (_, given, expected) => {
    expect(linesOf(requestText(request(headers(...given))))).toEqual(['GET / HTTP/1.1', ...expected]);
  });

  it('writes a hook with the defaults of Go’s transport', () => {
    expect(linesOf(requestText(request({ host: 'fd00::9', path: '?a' }, 'lifecycle')))).toEqual([
      'GET /?a HTTP/1.1',
      'Host: [fd00::9]:80',
      'User-Agent: kube-lifecycle/1.37',
      'Accept: */*',
      'Accept-Encoding: gzip',
    ]);
  });

  it.each([
    [headers('A=b\r\nC: d'), 'net/http: invalid header field value for "A"'],
    [headers('a b=c'), 'net/http: invalid header field name "A b"'],
    [{ host: 'a/b' }, 'invalid host "a/b"'],
    [{ port: 'admin' }, 'port "admin" not found'],
  ])('refuses %j', (action, message) => {
    expect(() => requestText(request(action))).toThrow(message);
  });
});

describe('redirected', () => {
  const first = request({ path: '/a/b', ...headers('Host=a.test') });

  it.each([
    ['c?d', 'GET /a/c?d HTTP/1.1', 'Host: a.test'],
    ['http://10.0.0.9:81/c', 'GET /c HTTP/1.1', 'Host: 10.0.0.9:81'],
  ])('follows %s', (location, ...start) => {
    const lines = linesOf(requestText(redirected(first, first, location) ?? expect.unreachable()));
    expect(lines.slice(0, 2)).toEqual(start);
    expect(lines).toContain('Referer: http://10.0.0.9:80/a/b');
  });

  it('does not leave the host, also not for the one in the Host header', () => {
    expect(redirected(first, first, 'http://a.test/')).toBeUndefined();
  });
});
