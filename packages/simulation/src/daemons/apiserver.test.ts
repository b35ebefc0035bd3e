import { generateKeyPairSync, X509Certificate } from 'node:crypto';
import { resources } from '@wherry/api';
import { readBody, WholeBody } from '@wherry/client';
import { signerOf } from '@wherry/daemon';
import { createRequest } from '@wherry/formats';
import { beforeAll, expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';

const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 1 });
const { client } = cluster;
const namespace = 'default';

async function answer(path, headers = {}, transport = cluster.transport()) {
  const response = await cluster.run(transport.request({ method: 'GET', path, headers }));
  return { status: response.status, text: String(await cluster.run(readBody(response))) };
}

beforeAll(async () => {
  await cluster.run(cluster.up());
  await cluster.advance(1_000);
  const spec = { containers: [{ name: 'c', image: 'wherry/echo:1' }] };
  await cluster.run(client.create(resources.pods, { metadata: { name: 'web', namespace }, spec }));
  await cluster.advance(5_000);
});

it('authenticates a service account token, and nobody without credentials', async () => {
  const options = { namespace, name: 'default', subresource: 'token' };
  const { status } = await cluster.run(client.create(resources.serviceaccounts, { spec: {} }, options));
  const nobody = cluster.transport(undefined, 'anonymous');
  const withToken = await answer('/api/v1/pods', { authorization: `Bearer ${status.token}` }, nobody);
  expect(withToken).toEqual({ status: 403, text: expect.stringContaining('system:serviceaccount:default:default') });
  expect((await answer('/api/v1/pods', {}, nobody)).status).toBe(401);
});

it('signs an approved request with the CA that it publishes', async () => {
  const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  const request = btoa(createRequest({ commonName: 'jane', organizations: [] }, {}, signerOf(key)));
  const spec = { request, signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] };
  const requests = resources.certificatesigningrequests;
  await cluster.run(client.create(requests, { metadata: { name: 'jane' }, spec }));
  const approval = { status: { conditions: [{ type: 'Approved', status: 'True' }] } };
  await cluster.run(client.patch(requests, 'jane', approval, { subresource: 'approval' }));
  await cluster.advance(1_000);
  const { status } = await cluster.run(client.get(requests, 'jane'));
  const { data } = await cluster.run(client.get(resources.configmaps, 'kube-root-ca.crt', { namespace }));
  const issued = new X509Certificate(atob(status.certificate));
  expect([issued.subject, issued.verify(new X509Certificate(data['ca.crt']).publicKey)]).toEqual(['CN=jane', true]);
});

it('calls a webhook at its address, and is refused where nothing listens', async () => {
  const webhook = {
    name: 'hook.example.com',
    clientConfig: { url: 'https://10.9.9.9/review' },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const configuration = { metadata: { name: 'hook' }, webhooks: [webhook] };
  await cluster.run(client.create(resources.validatingwebhookconfigurations, configuration));
  await cluster.advance(100);
  const create = () => cluster.run(client.create(resources.secrets, { metadata: { name: 's', namespace } }));
  await expect(create()).rejects.toThrow('dial tcp 10.9.9.9:443: connect: connection refused');
  cluster.world.network.listen(cluster.outside, '10.9.9.9:443', async ({ body }) => {
    const { request, ...review } = JSON.parse(body);
    const response = { uid: request.uid, allowed: false, status: { message: 'no secrets' } };
    return { status: 200, headers: {}, body: new WholeBody(Buffer.from(JSON.stringify({ ...review, response }))) };
  });
  await expect(create()).rejects.toThrow('denied the request: no secrets');
});

it('says that exec needs real processes', async () => {
  const path = '/api/v1/namespaces/default/pods/web/exec?command=ls&stdout=true';
  const text = expect.stringContaining('need real processes');
  expect(await answer(path, { upgrade: 'websocket' })).toEqual({ status: 400, text });
});

it('probes the scheduler and the controller-manager', async () => {
  const { items } = await cluster.run(client.list(resources.componentstatuses));
  expect(items.map(({ conditions }) => conditions[0].message)).toEqual(['ok', 'ok', 'ok']);
});
