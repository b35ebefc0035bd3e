import { expect, it } from 'vitest';
import { credentialsFor, readCredentials } from './credentials.ts';

const names = ['hook.a.svc:8443', 'hook.a.svc', '*.b.svc', '*.c.svc:9', '*'];
const book = new Map(names.map((name) => [name, { authorization: name }]));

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
  const read = await readCredentials(JSON.stringify({ users }), async (path) => `<${path}>\n`, expect.unreachable);
  expect(Object.fromEntries(read)).toEqual({
    a: { certificate: 'C', key: '<key.pem>\n' },
    b: { authorization: 'Bearer <token>' },
    c: { authorization: `Basic ${data('u:p')}` },
  });
});
