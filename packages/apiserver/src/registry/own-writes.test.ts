import { expect, it } from 'vitest';
import { changeExisting, createIfMissing } from '../controllers/loopback-writes.ts';
import { startTestServer } from '../testing/test-server.ts';
import { patching, startWebhookServer } from '../testing/webhook-server.ts';

const OWN = '/api/v1/namespaces/default/configmaps/own';

/** A server whose ConfigMaps pass a mutating webhook, and its own writes of one. */
async function start(stack, mitigations) {
  const test = stack.use(await startTestServer({ mitigations }));
  const webhooks = stack.use(await startWebhookServer());
  const webhook = {
    name: 'all.example.com',
    clientConfig: webhooks.clientConfig('/all'),
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const body = { metadata: { name: 'all' }, webhooks: [webhook] };
  await test.request('POST', '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations', { body });
  const { registry, kinds } = test.server;
  await registry.objects.fresh();
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'own', namespace: 'default' } };
  const change = (next) => changeExisting(registry, kinds, '', 'configmaps', 'default', 'own', next);
  return {
    test,
    webhooks,
    create: () => createIfMissing(registry, kinds, '', 'configmaps', object),
    update: () => change((old) => ({ ...old, data: { a: 'b' } })),
    remove: () => change(() => 'remove'),
  };
}

it.each([
  ['sees them', new Set(), ['CREATE', 'UPDATE', 'DELETE']],
  ['sees none with the mitigation', new Set(['own-writes-skip-admission']), []],
])("of the server's own writes, a webhook %s", async (_, mitigations, operations) => {
  await using stack = new AsyncDisposableStack();
  const { webhooks, create, update, remove } = await start(stack, mitigations);
  await create();
  await update();
  await remove();
  const seen = webhooks.seen.map(({ review: { request } }) => `${request.userInfo.username} ${request.operation}`);
  expect(seen).toEqual(operations.map((operation) => `system:apiserver ${operation}`));
});

it('a webhook can refuse or change an update, but not make it invalid', async () => {
  await using stack = new AsyncDisposableStack();
  const { test, webhooks, create, update } = await start(stack, new Set());
  await create();
  webhooks.answers.set('/all', () => ({ allowed: false }));
  await expect(update()).rejects.toThrow('denied the request');
  webhooks.answers.set('/all', () => patching({ op: 'add', path: '/data/no spaces', value: 'c' }));
  await expect(update()).rejects.toThrow('is invalid');
  webhooks.answers.set('/all', () => patching({ op: 'add', path: '/data/c', value: 'd' }));
  await update();
  expect((await test.request('GET', OWN)).json.data).toEqual({ a: 'b', c: 'd' });
});

it('counts own writes and calls of webhooks as client-go does', async () => {
  await using stack = new AsyncDisposableStack();
  const { test, webhooks, create, update } = await start(stack, new Set());
  await create();
  await webhooks[Symbol.asyncDispose]();
  await expect(update()).rejects.toThrow('failed calling webhook');
  const { text } = await test.request('GET', '/metrics');
  expect(text).toContain('rest_client_requests_total{code="500",host="loopback",method="PUT"} 1');
  expect(text).toMatch(/^rest_client_requests_total\{code="200",host="\S+:\d+",method="POST"\} 1$/m);
  expect(text).toContain('rest_client_requests_total{code="<error>"');
});
