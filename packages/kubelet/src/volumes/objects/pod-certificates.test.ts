import { ApiClient, InformerFactory } from '@wherry/client';
import { createMetrics, Scope, seededRandom, silentLogger, systemClock, VirtualClock } from '@wherry/daemon';
import { encodePem, parseRequest, rfc3339 } from '@wherry/formats';
import { expect, it, onTestFinished } from 'vitest';
import { newStubRequest } from '../../certificates/generate.ts';
import { FakeApi } from '../../testing/fake-api.ts';
import { PodCertificates } from './pod-certificates.ts';

const MINUTE_MS = 60_000;
const pod = {
  metadata: { name: 'p', namespace: 'default', uid: 'u' },
  spec: { nodeName: 'n', serviceAccountName: 's' },
};
const chainOf = (byte) => encodePem('CERTIFICATE', Uint8Array.of(byte));

function start() {
  const api = new FakeApi();
  api.put('nodes', { metadata: { name: 'n', uid: 'node-uid' } });
  api.put('serviceaccounts', { metadata: { name: 's', namespace: 'default', uid: 'account-uid' } });
  const clock = new VirtualClock();
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  const base = { client: new ApiClient(api), clock, random: seededRandom(1), logger: silentLogger, scope };
  const metrics = createMetrics();
  const events = [];
  let keyCount = 0;
  const certificates = new PodCertificates({
    ...base,
    metrics,
    informers: new InformerFactory(base),
    events: { pod: (_pod, _type, reason) => events.push(reason) },
    newRequest: async () => ({ key: `key ${++keyCount}`, request: encodePem('CERTIFICATE REQUEST', Uint8Array.of(0)) }),
  });
  const pass = async (minutes) => {
    for (let step = 0; step <= minutes * 6; step++) {
      await systemClock.sleep(0);
      await clock.advance(10_000);
    }
  };
  const requests = () => api.list('podcertificaterequests');
  const answer = async (status) => {
    api.put('podcertificaterequests', { ...requests().at(-1), status });
    await pass(0.5);
  };
  const issue = (byte) =>
    answer({
      conditions: [{ type: 'Issued' }],
      certificateChain: `a comment\n${chainOf(byte)}`,
      beginRefreshAt: rfc3339(clock.now() + 30 * MINUTE_MS),
      notAfter: rfc3339(clock.now() + 60 * MINUTE_MS),
    });
  const read = () => certificates.credentials(pod, 'v/0', { signerName: 'example.com/s', keyType: 'ED25519' });
  expect(read).toThrow('credential bundle is not issued yet');
  return { api, certificates, events, metrics, pass, requests, answer, issue, read };
}

it('a certificate is renewed before it expires, and stays in use meanwhile', async () => {
  const { events, pass, requests, issue, read } = start();
  await pass(1);
  expect(requests()).toMatchObject([{ spec: { podUID: 'u', nodeUID: 'node-uid', serviceAccountUID: 'account-uid' } }]);
  await issue(1);
  await pass(28);
  expect(requests()).toHaveLength(1);
  await pass(9);
  expect(requests()).toHaveLength(2);
  expect(read()).toMatchObject({ key: 'key 1', chain: chainOf(1) });
  await issue(2);
  expect(read()).toMatchObject({ key: 'key 2', chain: chainOf(2) });
  expect(events).toEqual([]);
});

it('without a signer, the pod is warned once of the late renewal and once of the expiry', async () => {
  const { events, metrics, pass, issue } = start();
  await pass(1);
  await issue(1);
  await pass(70);
  expect(events).toEqual(['CertificateOverdueForRefresh', 'CertificateExpired']);
  expect(await metrics.registry.metrics()).toContain('{signer_name="example.com/s",state="expired"} 1');
});

it('a denial is final', async () => {
  const { events, pass, requests, answer, read } = start();
  await pass(1);
  await answer({ conditions: [{ type: 'Denied', reason: 'No', message: 'not you' }] });
  await pass(20);
  expect(read).toThrow('PodCertificateRequest was permanently denied: reason="No" message="not you"');
  expect([events, requests().length]).toEqual([['Denied'], 1]);
});

it.each([
  ['is made again', false, 1],
  ['is not made again for a pod that has ended', true, 0],
])('a deleted request %s', async (_, hasEnded, count) => {
  const { api, certificates, pass, requests } = start();
  await pass(1);
  api.delete('podcertificaterequests', 'default', requests()[0].metadata.name);
  if (hasEnded) {
    certificates.forget('u');
  }
  await pass(8);
  expect(requests()).toEqual([]);
  await pass(10);
  expect(requests()).toHaveLength(count);
});

it.each([
  ['ED25519', 'Ed25519'],
  ['ECDSAP521', 'ECDSA'],
  ['RSA3072', 'RSA'],
])('a request for %s has such a key', async (keyType, type) => {
  expect(parseRequest((await newStubRequest(keyType)).request).publicKey.type).toBe(type);
});
