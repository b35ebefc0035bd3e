import { expect, it } from 'vitest';
import { planCertificates } from './certificates.ts';

it('planCertificates maps TLS hosts, wildcards and rule hosts; the first Ingress wins a host', () => {
  const table = planCertificates([
    { metadata: { namespace: 'a' }, spec: { tls: [{ hosts: ['X.test', '*.y.test'], secretName: 's' }] } },
    {
      metadata: { namespace: 'b' },
      spec: { rules: [{ host: 'z.test' }, {}], tls: [{ secretName: 't' }, { hosts: ['x.test'], secretName: 'u' }] },
    },
  ]);
  expect([...table.exact]).toEqual([
    ['x.test', 'a/s'],
    ['z.test', 'b/t'],
  ]);
  expect([...table.wildcard]).toEqual([['.y.test', 'a/s']]);
});
