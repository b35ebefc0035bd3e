import { readCredentials } from '@wherry/client';
import { expect, it } from 'vitest';
import { credentialsFor, readUsers } from './credentials.ts';

const names = ['hook.a.svc:8443', 'hook.a.svc', '*.b.svc', '*.c.svc:9', '*'];
const book = new Map(names.map((name) => [name, () => ({ authorization: name })]));

it.each([
  ['hook.a.svc', 8443, 'hook.a.svc:8443'],
  ['hook.a.svc', 443, 'hook.a.svc'],
  ['hook.a.svc', 1, '*'],
  ['hook.b.svc', 443, '*.b.svc'],
  ['hook.c.svc', 9, '*.c.svc:9'],
  ['elsewhere', 443, '*'],
])('credentialsFor %s:%i', (host, port, name) => {
  expect(credentialsFor(book, host, port)?.authorization).toBe(name);
});

it('reads the credentials of a kubeconfig’s users', async () => {
  const data = (text: string) => Buffer.from(text).toString('base64');
  const users = [
    { name: 'a', user: { 'client-certificate-data': data('C'), 'client-key': 'key.pem' } },
    { name: 'b', user: { tokenFile: 'token' } },
    { name: 'c', user: { username: 'u', password: 'p' } },
  ];
  const open = (user) => readCredentials(user, (path) => `<${path}>\n`);
  const read = readUsers('users.conf', JSON.stringify({ users }), open, expect.unreachable);
  expect(Array.from(read.values(), (credentials) => credentials())).toEqual([
    { id: 'users.conf a', tls: { cert: 'C', key: '<key.pem>\n' } },
    { id: 'users.conf b', tls: { token: '<token>' }, authorization: 'Bearer <token>' },
    { id: 'users.conf c', tls: {}, authorization: `Basic ${data('u:p')}` },
  ]);
});

it('fails the calls of a user whose file is missing, until it is there', () => {
  let token: string | undefined;
  const open = (user) => readCredentials(user, () => token ?? expect.unreachable('no such file'));
  const warnings: string[] = [];
  const users = [{ name: '*', user: { tokenFile: 'token' } }];
  const read = readUsers('users.conf', JSON.stringify({ users }), open, (warning) => warnings.push(warning));
  expect(warnings).toEqual([expect.stringContaining('no such file')]);
  expect(() => credentialsFor(read, 'any', 443)).toThrow('no such file');
  token = 'secret';
  expect(credentialsFor(read, 'any', 443)?.authorization).toBe('Bearer secret');
});
