import { expect, it } from 'vitest';
import { loadKubeconfig } from '../kubeconfig/kubeconfig.ts';
import { proxyFromEnvironment } from './proxy-rules.ts';

it.each([
  ['https://a.test', { HTTPS_PROXY: 'http://upper:1', https_proxy: 'http://lower:1' }, 'http://upper:1/'],
  ['https://a.test', { HTTPS_PROXY: '', https_proxy: 'http://lower:1' }, 'http://lower:1/'],
  ['https://a.test', { HTTP_PROXY: 'http://plain:1', ALL_PROXY: 'http://all:1' }, undefined],
  ['http://a.test', { HTTPS_PROXY: 'http://secure:1', http_proxy: 'plain:1' }, 'http://plain:1/'],
  ['https://a.test', { HTTPS_PROXY: 'ann:secret@proxy' }, 'http://ann:secret@proxy/'],
  ['https://a.test', { HTTPS_PROXY: 'socks5://proxy' }, 'socks5://proxy'],
  ['https://a.test', { HTTPS_PROXY: 'proxy', no_proxy: 'a.test' }, undefined],
  ['https://a.test', { HTTPS_PROXY: 'proxy', NO_PROXY: 'b.test', no_proxy: 'a.test' }, 'http://proxy/'],
  ['https://127.0.0.1:6443', { HTTPS_PROXY: 'http://[' }, undefined],
])('reaches %s with %j through %s', (server, environment, proxy) => {
  expect(proxyFromEnvironment(server, environment)).toBe(proxy);
});

it.each([
  ['localhost', '', true],
  ['127.1.2.3', '', true],
  ['[::1]', '', true],
  ['[::ffff:127.0.0.1]', '', true],
  ['127.test', '', false],
  ['a.localhost', '', false],
  ['a.test', 'b.test, * ', true],
  ['a.test', ',,', false],
  ['a.test', 'b.test, A.TEST ', true],
  ['www.a.test', 'a.test', true],
  ['data.test', 'a.test', false],
  ['a.test', '.a.test', false],
  ['www.a.test', '.a.test', true],
  ['a.test', '*.a.test', false],
  ['www.a.test', '*.a.test', true],
  ['a.test', 'a.test:443', true],
  ['a.test:6443', 'a.test:443', false],
  ['10.1.2.3', '10.1.2.3', true],
  ['10.1.2.3', '2.3', false],
  ['10.1.2.3:6443', '10.1.2.3:6443', true],
  ['10.1.2.3:6443', '10.1.2.3:443', false],
  ['10.1.2.3', '10.0.0.0/8', true],
  ['10.1.2.3', '010.0.0.0/8', true],
  ['11.1.2.3', '10.0.0.0/8', false],
  ['a.test', '0.0.0.0/0', false],
  ['[fd00::1]', 'fd00:0::1', true],
  ['[fd00::1]:6443', '[fd00::1]:6443', true],
  ['[fd00::1]', 'fd00::/8', true],
])('reaches %s with NO_PROXY=%j directly: %s', (host, exceptions, isDirect) => {
  const proxy = proxyFromEnvironment(`https://${host}`, { HTTPS_PROXY: 'proxy', NO_PROXY: exceptions });
  expect(proxy).toBe(isDirect ? undefined : 'http://proxy/');
});

it('refuses a variable that is not a URL, without showing its password', () => {
  expect(() => proxyFromEnvironment('https://a.test', { HTTPS_PROXY: 'http://ann:secret@[' })).toThrow(
    /^invalid proxy address in \$HTTPS_PROXY: write http:\/\/host:port$/,
  );
});

const withProxyUrl = (value: unknown) =>
  loadKubeconfig(
    JSON.stringify({
      'current-context': 'a',
      contexts: [{ name: 'a', context: { cluster: 'a' } }],
      clusters: [{ name: 'a', cluster: { server: 'https://a.test', 'proxy-url': value } }],
    }),
    String,
  ).connection.proxyUrl;

it("takes a kubeconfig's proxy-url, unless it is empty", () => {
  expect(['socks5://proxy:1', '', null].map(withProxyUrl)).toEqual(['socks5://proxy:1', undefined, undefined]);
});

it.each([
  ['proxy:3128', 'unsupported scheme "proxy", must be http, https, or socks5'],
  ['10.0.0.1:3128', 'could not parse'],
])('refuses the proxy-url %s', (value, problem) => {
  expect(() => withProxyUrl(value)).toThrow(`invalid 'proxy-url' for cluster "a": ${problem}`);
});
