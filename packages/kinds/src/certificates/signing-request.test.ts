import type { CertificateSigningRequest, CertificateSigningRequestCondition } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { created, createErrors, row, subresourceErrors, testContext } from '../testing/validation-cases.ts';
import { signingRequestStrategy } from './signing-request.ts';

const pem = btoa(
  '-----BEGIN CERTIFICATE REQUEST-----\nMIGMMEACAQAwDTELMAkGA1UEAwwCbWUwKjAFBgMrZXADIQDGepFufclBS53fKb8oQj3Kmpd2zJKD2qAi80oMf1D2zaAAMAUGAytlcANBAOHbtjlHORwq1YtA4PUzcM5LmsiMXk1k/LmJOlgp5aqNdWGbO7ZvXT6sgwXuGkvAuDN+YFWna2R6ciZU7D3o3w4=\n-----END CERTIFICATE REQUEST-----\n',
);
const approved: CertificateSigningRequestCondition = { type: 'Approved', status: 'True', reason: 'Ours' };

function request(change: Partial<CertificateSigningRequest['spec']> = {}): CertificateSigningRequest {
  return {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name: 'csr' },
    spec: { request: pem, signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'], ...change },
  };
}

function withConditions(...conditions: readonly CertificateSigningRequestCondition[]): CertificateSigningRequest {
  return { ...request(), status: { conditions } };
}

describe('a signing request', () => {
  it('records the authenticated user, whatever the spec claims', () => {
    expect(
      created(signingRequestStrategy, request({ username: 'root', groups: ['system:masters'] })).spec,
    ).toMatchObject({
      username: 'alice',
      uid: 'u-1',
      groups: ['dev', 'system:authenticated'],
      extra: { scope: ['a'] },
    });
  });

  const cases: readonly (readonly [string, Partial<CertificateSigningRequest['spec']>, readonly string[]])[] = [
    ['everything', {}, []],
    [
      'no certificate request',
      { request: btoa('hello') },
      [`spec.request: Invalid value: "${btoa('hello')}": PEM block type must be CERTIFICATE REQUEST`],
    ],
    ['no usages', { usages: [] }, ['spec.usages: Required value']],
    ['one usage twice', { usages: ['any', 'any'] }, ['spec.usages[1]: Duplicate value: "any"']],
    ['no signer', { signerName: '' }, ['spec.signerName: Required value']],
    [
      'the signer of old',
      { signerName: 'kubernetes.io/legacy-unknown' },
      [
        'spec.signerName: Invalid value: "kubernetes.io/legacy-unknown": the legacy signerName is not allowed via this API version',
      ],
    ],
    [
      'ten seconds',
      { expirationSeconds: 10 },
      ['spec.expirationSeconds: Invalid value: 10: may not specify a duration less than 600 seconds (10 minutes)'],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    expect(createErrors(signingRequestStrategy, request(change))).toEqual(expectedErrors);
  });

  it('keeps its spec', () => {
    const old = created(signingRequestStrategy, request());
    const next = signingRequestStrategy.prepareForUpdate(
      { ...old, spec: request({ usages: ['any'] }).spec },
      old,
      testContext,
    );
    expect(next.spec).toBe(old.spec);
  });

  const other: CertificateSigningRequestCondition = { type: 'Checked', status: 'True' };
  const times = { lastTransitionTime: testContext.now, lastUpdateTime: testContext.now };
  const prepared = (subresource: string, old: CertificateSigningRequest, next: CertificateSigningRequest) =>
    signingRequestStrategy.subresources?.[subresource]?.prepareForUpdate(next, old, testContext).status;

  it('gets any condition through `approval`, in the client’s order and with the time, and nothing else', () => {
    const next = { ...withConditions(other, approved), status: { conditions: [other, approved], certificate: 'A' } };
    expect(prepared('approval', request(), next)).toEqual({
      conditions: [
        { ...other, ...times },
        { ...approved, ...times },
      ],
    });
  });

  it('keeps its approval and the order of conditions on a status update', () => {
    const old = withConditions({ ...approved, ...times });
    const next = withConditions(other, { ...approved, reason: 'Theirs' });
    expect(prepared('status', old, next)?.conditions).toEqual([
      { ...other, ...times },
      { ...approved, ...times },
    ]);
  });

  const certificate = btoa(
    '-----BEGIN CERTIFICATE-----\nMIIBMDCB46ADAgECAhReL6BVeR0zMFBPvjzxdF77oA85eDAFBgMrZXAwDTELMAkGA1UEAwwCbWUwIBcNMjYxMjI5MjE0NzU3WhgPMjEyNjEyMDUyMTQ3NTdaMA0xCzAJBgNVBAMMAm1lMCowBQYDK2VwAyEAxnqRbn3JQUud3ym/KEI9ypqXdsySg9qgIvNKDH9Q9s2jUzBRMB0GA1UdDgQWBBQO38nUXWAyb5pV5DiLwdbtsgKVPDAfBgNVHSMEGDAWgBQO38nUXWAyb5pV5DiLwdbtsgKVPDAPBgNVHRMBAf8EBTADAQH/MAUGAytlcANBAA69r2gYRJbrPrcPL4PhEfrkNZp06SdAvvo/BWSmxXAHCySrWkmiqTP38GWoKCBqbw22cZ7IFA+lmmMzOVS23Qs=\n-----END CERTIFICATE-----\n',
  );
  const signed = (text: string) => ({ ...request(), status: { certificate: text } });
  const denied = { ...approved, type: 'Denied' };
  const writes: readonly (readonly [
    string,
    string,
    CertificateSigningRequest,
    CertificateSigningRequest,
    readonly string[],
  ])[] = [
    [
      'approved and denied',
      'approval',
      request(),
      withConditions(approved, denied),
      [expect.stringMatching(/^status.conditions: Invalid value: .*: must specify at most one of: .*Approved.*Denied/)],
    ],
    [
      'undecided again',
      'approval',
      withConditions(approved),
      request(),
      ['status.conditions: Forbidden: updates may not remove a condition of type "Approved"'],
    ],
    [
      'half approved',
      'approval',
      request(),
      withConditions({ ...approved, status: 'False' }),
      ['status.conditions[0].status: Unsupported value: "False": supported values: "True"'],
    ],
    [
      'approved through its status',
      'status',
      request(),
      withConditions(approved),
      ['status.conditions: Forbidden: updates may not add a condition of type "Approved"'],
    ],
    ['signed', 'status', request(), signed(certificate), []],
    [
      'signed twice',
      'status',
      signed(certificate),
      signed(btoa(atob(certificate).repeat(2))),
      ['status.certificate: Forbidden: updates may not modify existing certificate content'],
    ],
    [
      'signed with something else',
      'status',
      request(),
      signed(pem),
      [
        'status.certificate: Invalid value: "<certificate data>": only CERTIFICATE PEM blocks are allowed, found "CERTIFICATE REQUEST"',
      ],
    ],
    [
      'signed with bytes that are no certificate',
      'status',
      request(),
      signed(btoa('-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n')),
      ['status.certificate: Invalid value: "<certificate data>": x509: malformed certificate'],
    ],
    [
      'signed with nothing',
      'status',
      request(),
      signed('AAAA'),
      ['status.certificate: Invalid value: "<certificate data>": must contain at least one CERTIFICATE PEM block'],
    ],
  ];
  it.each(writes)('%s, as %s may or may not have it', (_name, subresource, old, next, expectedErrors) => {
    expect(subresourceErrors(signingRequestStrategy, subresource, old, next)).toEqual(expectedErrors);
  });

  it('prints its condition, and is selectable by signer', () => {
    const object = { ...created(signingRequestStrategy, request({ expirationSeconds: 3600 })) };
    expect(
      row(signingRequestStrategy, { ...object, status: { conditions: [approved], certificate: 'A' } }),
    ).toMatchObject({
      SignerName: 'kubernetes.io/kube-apiserver-client',
      Requestor: 'alice',
      RequestedDuration: '60m',
      Condition: 'Approved,Issued',
    });
    expect(row(signingRequestStrategy, object)).toMatchObject({ Condition: 'Pending' });
    expect(signingRequestStrategy.fieldSelectors?.['spec.signerName']?.(object)).toBe(
      'kubernetes.io/kube-apiserver-client',
    );
  });
});
