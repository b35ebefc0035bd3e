import { expect, it } from 'vitest';
import { goErrorText } from './go-wording.ts';

it.each([
  [{ code: 'ECONNREFUSED', address: '10.0.0.1', port: 443 }, 'dial tcp 10.0.0.1:443: connect: connection refused'],
  [{ code: 'ECONNRESET' }, 'read: connection reset by peer'],
  [{ code: 'ENOTFOUND', hostname: 'a.example' }, 'dial tcp: lookup a.example: no such host'],
  [{}, 'as it was'],
])('reports %j with Go’s message', (about, text) => {
  expect(goErrorText(Object.assign(new Error('as it was'), about))).toBe(text);
});
