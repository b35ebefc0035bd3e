import { expect, it } from 'vitest';
import { parseImageReference } from './image-reference.ts';
import { credentialsIn, lookUp, serverAddress } from './keyring.ts';

const imageOf = (name: string) => parseImageReference(name) ?? expect.unreachable(name);
const base64 = (text: string) => Buffer.from(text).toString('base64');
const found = (servers: string[], image: string) =>
  lookUp(
    servers.map((server, index) => ({ server, username: String(index), password: '' })),
    imageOf(image),
  ).map(({ username }) => Number(username));

it.each([
  ['reg.io', 'reg.io/a/b:1', true],
  ['http://reg.io/', 'reg.io/a', true],
  ['https://reg.io/v2/', 'reg.io/a', true],
  ['https://reg.io/v1/team', 'reg.io/team/a', true],
  ['reg.io/v2', 'reg.io/a', false],
  ['reg.io/team', 'reg.io/team/a', true],
  ['reg.io/team', 'reg.io/teammate/a', true],
  ['reg.io/team/', 'reg.io/teammate/a', false],
  ['reg.io/team', 'reg.io/other/a', false],
  ['reg.io/a:1', 'reg.io/a:1', false],
  ['reg.io', 'reg.io:5000/a', false],
  ['reg.io:5000', 'reg.io/a', false],
  ['reg.io:443', 'reg.io:443/a', true],
  ['[::1]:5000', '[::1]:5000/a', true],
  ['*.reg.io', 'eu.reg.io/a', true],
  ['*.reg.io', 'reg.io/a', false],
  ['*.reg.io', 'a.eu.reg.io/a', false],
  ['*.*.reg.io', 'a.eu.reg.io/a', true],
  ['prefix.*.io', 'prefix.reg.io/a', true],
  ['e*-*t.reg.io', 'eu-west.reg.io/a', true],
  ['eu*u.reg.io', 'eu.reg.io/a', false],
  [`${'a*'.repeat(40)}b.io`, `${'a'.repeat(60)}.io/a`, false],
  ['reg.io', 'reg.io.example/a', false],
  ['https://index.docker.io/v1/', 'busybox', true],
  ['index.docker.io', 'index.docker.io/team/a', true],
  ['docker.io', 'team/a', true],
  ['docker.io/library', 'busybox', true],
  ['https://index.docker.io/v1/', 'reg.io/a', false],
  ['', 'reg.io/a', false],
  ['eu.reg.*', 'eu.reg.io/a', true],
  ['eu.reg.c*', 'eu.reg.io/a', false],
  ['*.reg.io:5000/team', 'eu.reg.io:5000/team/a', true],
  ['*.reg.io:5001/team', 'eu.reg.io:5000/team/a', false],
  ['https://index.docker.io/v1/', 'mydocker.io/team/a', false],
])('key %s and image %s: %s', (server, image, isMatch) => {
  expect(found([server], image)).toEqual(isMatch ? [0] : []);
});

it('gives the most specific key first, and equal keys in the order of their secrets', () => {
  const servers = ['*.io', 'reg.io', 'reg.io/team/a', 'https://reg.io', 'reg.io/team', 'other.io'];
  expect(found(servers, 'reg.io/team/a')).toEqual([2, 4, 1, 3, 0]);
});

it('falls back to index.docker.io only when nothing else matches', () => {
  expect(found(['index.docker.io', 'docker.io'], 'team/a')).toEqual([1]);
});

it('names the image’s own registry to the engine, never a pattern', () => {
  const addresses = ['eu.reg.io:5000/a', 'busybox'].map((name) => serverAddress(imageOf(name)));
  expect(addresses).toEqual(['eu.reg.io:5000', 'https://index.docker.io/v1/']);
});

it.each([
  [{ auths: { a: { username: 'u', password: 'p' } } }, 'u', 'p'],
  [{ a: { Username: 'u', Password: 'p' } }, 'u', 'p'],
  [{ auths: { a: { auth: base64('mé:pä:ss'), username: 'u', password: 'p' } } }, 'mé', 'pä:ss'],
  [{ auths: { a: { auth: base64('u:pp').replaceAll('=', '') }, helper: {} } }, 'u', 'pp'],
])('reads %j', (config, username, password) => {
  expect(credentialsIn(base64(JSON.stringify(config)))).toEqual({
    credentials: [{ server: 'a', username, password }],
    isMalformed: false,
  });
});

it.each(['hunter2', '[]', '{"auths":1}', '{"a":{"auth":"%"}}', '{"a":{"auth":"eA=="}}', '{"a":{"password":1}}'])(
  'finds %s malformed',
  (text) => expect(credentialsIn(base64(text))).toEqual({ credentials: [], isMalformed: true }),
);
