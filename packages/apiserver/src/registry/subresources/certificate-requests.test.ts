import { newPrivateKey, signerOf } from '@wherry/daemon';
import { createCertificate, createRequest } from '@wherry/formats';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Peek, startTestServer, type TestServer } from '../../testing/test-server.ts';

const target = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
const signer = signerOf(newPrivateKey());
const subject = { commonName: 'e2e', organizations: [] };
const selector = 'fieldSelector=spec.signerName%3Dexample.com/e2e';

let api: TestServer;
beforeAll(async () => {
  api = await startTestServer();
});
afterAll(() => api[Symbol.asyncDispose]());

async function call(method: string, path: string, body?: object): Promise<Peek> {
  const contentType = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const { status, json } = await api.request(method, path, { contentType, ...(body === undefined ? {} : { body }) });
  expect([status, json.message]).toEqual([method === 'POST' ? 201 : 200, undefined]);
  return json;
}

function conditionsOf({ status }: Peek): readonly { readonly type: string }[] {
  return (status as { readonly conditions?: readonly { readonly type: string }[] }).conditions ?? [];
}

/** The steps of upstream's "should support CSR API operations". */
it('CertificateSigningRequests are created, approved, signed and deleted', async () => {
  const spec = {
    request: btoa(createRequest(subject, {}, signer)),
    signerName: 'example.com/e2e',
    expirationSeconds: 3600,
    usages: ['digital signature', 'key encipherment', 'server auth'],
  };
  const create = () => call('POST', target, { metadata: { generateName: 'e2e-example-csr-' }, spec });
  await create();
  await create();
  const one = `${target}/${(await create()).metadata?.name}`;
  expect((await call('GET', one)).spec).toMatchObject({ expirationSeconds: 3600 });
  expect((await call('GET', `${target}?${selector}`)).items).toHaveLength(3);

  await call('PATCH', one, { metadata: { annotations: { patched: 'true' } } });
  const patched = await call('GET', one);
  const annotations = { ...patched.metadata?.annotations, updated: 'true' };
  await call('PUT', one, { ...patched, metadata: { ...patched.metadata, annotations } });

  expect(await call('GET', `${one}/approval`)).toMatchObject({ kind: 'CertificateSigningRequest' });
  const approval = await call('PATCH', `${one}/approval`, {
    metadata: { annotations: { patchedapproval: 'true' } },
    status: { conditions: [{ type: 'ApprovalPatch', status: 'True', reason: 'e2e' }] },
  });
  expect(approval.metadata?.annotations).toMatchObject({ patchedapproval: 'true' });
  expect(conditionsOf(approval).map(({ type }) => type)).toEqual(['ApprovalPatch']);
  const approved = { type: 'Approved', status: 'True', reason: 'E2E', message: 'Set from an e2e test' };
  const decided = await call('PUT', `${one}/approval`, {
    ...approval,
    status: { conditions: [...conditionsOf(approval), approved] },
  });
  expect(conditionsOf(decided).map(({ type }) => type)).toEqual(['ApprovalPatch', 'Approved']);

  const fields = { serialNumber: new Uint8Array(16), subject, names: {}, notBeforeMs: 0, notAfterMs: 0, usages: [] };
  const certificate = btoa(createCertificate({ ...fields, publicKey: signer.publicKey }, signer));
  const signed = await call('PATCH', `${one}/status`, {
    metadata: { annotations: { patchedstatus: 'true' } },
    status: { certificate },
  });
  expect(signed).toMatchObject({ metadata: { annotations: { patchedstatus: 'true' } }, status: { certificate } });
  const updated = await call('PUT', `${one}/status`, {
    ...signed,
    status: { certificate, conditions: [...conditionsOf(signed), { type: 'StatusUpdate', status: 'True' }] },
  });
  expect(conditionsOf(updated).map(({ type }) => type)).toEqual(['ApprovalPatch', 'Approved', 'StatusUpdate']);

  await call('DELETE', one);
  expect((await api.request('GET', one)).status).toBe(404);
  await call('DELETE', `${target}?${selector}`);
  expect((await call('GET', `${target}?${selector}`)).items).toEqual([]);
});

it('a request for a key that has not signed it is invalid', async () => {
  const request = btoa(createRequest(subject, {}, { ...signer, publicKey: signerOf(newPrivateKey()).publicKey }));
  const body = {
    metadata: { name: 'stolen' },
    spec: { request, signerName: 'example.com/e2e', usages: ['client auth'] },
  };
  expect((await api.request('POST', target, { body })).json.message).toMatch(
    /spec.request: .*: x509: ECDSA verification failure$/,
  );
});
