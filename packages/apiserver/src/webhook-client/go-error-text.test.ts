import { expect, it } from 'vitest';
import { goErrorText } from './go-error-text.ts';

it.each([
  [{ code: 'ECONNREFUSED', address: '10.0.0.1', port: 443 }, 'dial tcp 10.0.0.1:443: connect: connection refused'],
  [{ code: 'ECONNRESET' }, 'read: connection reset by peer'],
  [{ code: 'ENOTFOUND', hostname: 'a.example' }, 'dial tcp: lookup a.example: no such host'],
  [
    { code: 'CERT_HAS_EXPIRED' },
    'tls: failed to verify certificate: x509: certificate has expired or is not yet valid',
  ],
  [
    { code: 'ERR_TLS_CERT_ALTNAME_INVALID', cert: { subjectaltname: 'DNS:a.example, IP Address:10.0.0.1' } },
    'tls: failed to verify certificate: x509: certificate is valid for a.example, 10.0.0.1, not h.default.svc',
  ],
  [{}, 'as it was'],
])('reports %j with Go’s message', (about, text) => {
  expect(goErrorText(Object.assign(new Error('as it was'), about), 'h.default.svc')).toBe(text);
});
