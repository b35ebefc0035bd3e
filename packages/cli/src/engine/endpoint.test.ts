import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { containerProxies, findEndpoint } from './endpoint.ts';

let home = '';
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-endpoint-'));
  mkdirSync(join(home, '.docker'));
});
afterEach(() => rmSync(home, { recursive: true }));

const folderOf = (part, name) => join(home, '.docker/contexts', part, createHash('sha256').update(name).digest('hex'));
/** As "docker context create" of Docker 28 writes it. */
function addContext(name, host) {
  mkdirSync(folderOf('meta', name), { recursive: true });
  const meta = { Name: name, Metadata: {}, Endpoints: { docker: { Host: host, SkipTLSVerify: false } } };
  writeFileSync(join(folderOf('meta', name), 'meta.json'), JSON.stringify(meta));
}
const useContext = (name) => writeFileSync(join(home, '.docker/config.json'), JSON.stringify({ currentContext: name }));
const find = (environment = {}) => findEndpoint({ environment: { HOME: home, ...environment } });

test('DOCKER_HOST comes before DOCKER_CONTEXT, the current context and the default socket', () => {
  expect(find()).toEqual({ host: 'unix:///var/run/docker.sock' });
  addContext('colima', 'unix:///colima.sock');
  addContext('far', 'ssh://me@far');
  useContext('colima');
  expect(find({ DOCKER_HOST: '' })).toEqual({ host: 'unix:///colima.sock', context: 'colima' });
  expect(find({ DOCKER_CONTEXT: 'far' })).toEqual({ host: 'ssh://me@far', context: 'far' });
  expect(find({ DOCKER_CONTEXT: 'default' })).toEqual({ host: 'unix:///var/run/docker.sock' });
  expect(find({ DOCKER_CONTEXT: 'far', DOCKER_HOST: 'unix:///y.sock' })).toEqual({ host: 'unix:///y.sock' });
  expect(find({ DOCKER_CONFIG: join(home, 'none') })).toEqual({ host: 'unix:///var/run/docker.sock' });
});

test('an address without a scheme or port is completed', () => {
  expect(find({ DOCKER_HOST: 'foo' }).host).toBe('tcp://foo:2375');
  expect(find({ DOCKER_HOST: 'tcp://[::1]:7' }).host).toBe('tcp://[::1]:7');
});

test('certificates come from DOCKER_CERT_PATH or from the context', () => {
  const environment = { DOCKER_HOST: 'tcp://far:2376', DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: '/certs' };
  expect(find(environment).tls).toEqual({ folder: '/certs', verify: true });
  addContext('far', 'tcp://far:2376');
  const folder = join(folderOf('tls', 'far'), 'docker');
  mkdirSync(folder, { recursive: true });
  expect(find({ DOCKER_CONTEXT: 'far' }).tls).toEqual({ folder, verify: true });
});

test('a missing context and a damaged config.json are errors', () => {
  useContext('gone');
  expect(find).toThrow('There is no Docker context "gone"');
  writeFileSync(join(home, '.docker/config.json'), '{');
  expect(find).toThrow("Cannot read Docker's");
});

test("a container gets this process's proxies, or Docker's in place of those on loopback", () => {
  const proxies = { default: { httpProxy: 'http://a.test' }, 'ssh://far': { httpsProxy: 'http://b.test' } };
  writeFileSync(join(home, '.docker/config.json'), JSON.stringify({ proxies }));
  const environment = { HOME: home, https_proxy: 'http://127.0.0.1:3128', NO_PROXY: 'localhost' };
  const noProxy = { no_proxy: 'localhost', NO_PROXY: 'localhost' };
  expect(['unix:///x', 'ssh://far'].map((host) => containerProxies({ environment }, host))).toEqual([
    { http_proxy: 'http://a.test', HTTP_PROXY: 'http://a.test', ...noProxy },
    { https_proxy: 'http://b.test', HTTPS_PROXY: 'http://b.test', ...noProxy },
  ]);
});
