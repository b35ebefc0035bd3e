import type { MutatingWebhook } from '@wherry/api';
import { silentLogger, systemClock } from '@wherry/daemon';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { Auditor } from '../../audit/auditor.ts';
import { runCrdController } from '../../controllers/crd-controller.ts';
import { startTestServer, type TestResponse, type TestServer } from '../../testing/test-server.ts';
import {
  type Answer,
  patching,
  type SeenReview,
  startWebhookServer,
  type WebhookServer,
} from '../../testing/webhook-server.ts';

const ending = new AbortController();
let api: TestServer;
let hooks: WebhookServer;
const audited: { readonly stage: string; readonly annotations?: Record<string, string> }[] = [];
const core = '/api/v1/namespaces/default';
const registration = '/apis/admissionregistration.k8s.io/v1';

beforeAll(async () => {
  hooks = await startWebhookServer();
  const write = (event: object) => audited.push(event as (typeof audited)[number]);
  const policy = { rules: [{ level: 'Request' }], omitStages: ['RequestReceived'] } as const;
  api = await startTestServer({ auditor: new Auditor(policy, { write }, systemClock) });
  void runCrdController(api.server, systemClock, silentLogger, ending.signal);
  await api.request('POST', `${core}/serviceaccounts`, { body: { metadata: { name: 'default' } } });
});
afterAll(async () => {
  ending.abort();
  await api[Symbol.asyncDispose]();
  await hooks[Symbol.asyncDispose]();
});

afterEach(async () => {
  for (const kind of ['mutating', 'validating']) {
    await api.request('DELETE', `${registration}/${kind}webhookconfigurations`);
  }
  await api.request('DELETE', `${core}/configmaps`);
  hooks.answers.clear();
  hooks.seen.length = 0;
  await settled();
});

/** Waits for the watch cache, which admission reads and which lags behind acknowledged writes. */
const settled = () => api.server.registry.objects.fresh();

const rule = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['configmaps'] };

/** A configuration with one webhook for each path, in that order. */
async function configure(
  kind: 'mutating' | 'validating',
  webhooks: Readonly<Record<string, Partial<MutatingWebhook>>>,
  name = 'test',
): Promise<void> {
  const body = {
    metadata: { name },
    webhooks: Object.entries(webhooks).map(([path, webhook]) => ({
      name: `${path}.hook.example`,
      clientConfig: hooks.clientConfig(`/${path}`),
      rules: [rule],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      ...webhook,
    })),
  };
  const { status, text } = await api.request('POST', `${registration}/${kind}webhookconfigurations`, { body });
  expect([status, text]).toEqual([201, expect.anything()]);
  await settled();
}

const say = (path: string, answer: Answer | ((review: SeenReview) => Answer | Promise<Answer>)) =>
  hooks.answers.set(`/${path}`, typeof answer === 'function' ? answer : () => answer);
const make = (object: object, query = ''): Promise<TestResponse> =>
  api.request('POST', `${core}/configmaps${query}`, { body: object });
const asked = () => hooks.seen.map(({ path, review: { request } }) => `${request.operation} ${path}`);
const add = (path: string, value: string | number) => ({ op: 'add', path, value });

describe('mutating webhooks', () => {
  it('run sequentially, in the order of their configurations', async () => {
    await configure('mutating', { third: {} }, 'b');
    await configure('mutating', { first: {}, second: {} }, 'a');
    say('first', patching({ op: 'add', path: '/data', value: { a: '1' } }));
    say('second', ({ request }) =>
      patching(add('/data/b', JSON.stringify((request.object as { data?: object }).data))),
    );
    const { json } = await make({ metadata: { name: 'c' } });
    expect(json.data).toEqual({ a: '1', b: '{"a":"1"}' });
    expect(asked()).toEqual(['CREATE /first', 'CREATE /second', 'CREATE /third']);
  });

  it('are reinvoked with IfNeeded, and their result is defaulted and validated', async () => {
    const pods = { rules: [{ ...rule, resources: ['pods'] }] };
    await configure('mutating', { eager: { ...pods, reinvocationPolicy: 'IfNeeded' }, calm: pods, last: pods });
    say('calm', patching({ op: 'add', path: '/spec/initContainers', value: [{ name: 'i', image: 'x' }] }));
    const body = { metadata: { name: 'p' }, spec: { containers: [{ name: 'c', image: 'i' }] } };
    const { json } = await api.request('POST', `${core}/pods`, { body });
    expect(json.spec?.['initContainers']).toMatchObject([{ name: 'i', terminationMessagePolicy: 'File' }]);
    expect(asked()).toEqual(['CREATE /eager', 'CREATE /calm', 'CREATE /last', 'CREATE /eager']);
  });

  it('cannot change server-set fields', async () => {
    await configure('mutating', { hook: {} });
    say('hook', patching(add('/metadata/uid', 'mine'), add('/metadata/managedFields/0/operation', 'Guess')));
    const { json, headers } = await make({ metadata: { generateName: 'c-' }, data: { a: 'b' } });
    expect(hooks.seen[0]?.review.request.object?.metadata).not.toHaveProperty('name');
    expect(hooks.seen[0]?.review.request).not.toHaveProperty('name');
    expect(json.metadata).toMatchObject({ name: expect.stringMatching(/^c-/), uid: expect.stringMatching(/^.{36}$/) });
    expect(json.metadata?.managedFields).toMatchObject([{ operation: 'Update' }]);
    expect(headers['warning']).toEqual([expect.stringContaining('operation must be `Apply` or `Update`')]);
  });

  it('cannot add a duplicate owner reference', async () => {
    await configure('mutating', { hook: {} });
    const owner = { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'u' };
    say('hook', patching({ op: 'add', path: '/metadata/ownerReferences', value: [owner, owner] }));
    const { json, headers } = await make({ metadata: { name: 'c' } });
    expect(json.metadata?.ownerReferences).toEqual([owner]);
    expect(headers['warning']).toEqual([expect.stringContaining('duplicate entries after mutating admission happens')]);
  });

  it('change the replicas of a Scale', async () => {
    const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } };
    const deployments = '/apis/apps/v1/namespaces/default/deployments';
    const spec = { selector: { matchLabels: { a: 'b' } }, template };
    await api.request('POST', deployments, { body: { metadata: { name: 'd' }, spec } });
    await configure('mutating', { hook: { rules: [{ ...rule, resources: ['deployments/scale'] }] } });
    say('hook', patching({ op: 'replace', path: '/spec/replicas', value: 2 }));
    const body = { metadata: { name: 'd' }, spec: { replicas: 9 } };
    expect((await api.request('PUT', `${deployments}/d/scale`, { body })).json.spec).toEqual({ replicas: 2 });
    expect(hooks.seen[0]?.review.request).toMatchObject({
      kind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
      subResource: 'scale',
      object: { spec: { replicas: 9 } },
      oldObject: { spec: { replicas: 1 } },
    });
  });

  it('may deny a deletion, but not mutate it', async () => {
    await make({ metadata: { name: 'c' } });
    await configure('mutating', { hook: {} });
    say('hook', patching(add('/metadata/name', 'x')));
    const text = 'attempted to modify the object, which is not supported for this operation';
    expect((await api.request('DELETE', `${core}/configmaps/c`)).text).toContain(text);
    expect(hooks.seen[0]?.review.request).toMatchObject({
      object: null,
      oldObject: { metadata: { name: 'c' } },
      options: { kind: 'DeleteOptions', apiVersion: 'meta.k8s.io/v1' },
    });
  });
});

describe('validating webhooks', () => {
  it.each<readonly [string, Answer, number, string]>([
    ['a reason', { status: { message: 'no', reason: 'Mood', code: 409 } }, 409, ' denied the request: no'],
    ['a success', { status: { reason: 'Mood', code: 200 } }, 400, ' denied the request: Mood'],
    ['nothing', {}, 400, ' denied the request without explanation'],
  ])('refuse with %s', async (_name, answer, code, text) => {
    await configure('validating', { hook: {} });
    say('hook', { allowed: false, ...answer });
    const message = `admission webhook "hook.hook.example"${text}`;
    expect((await make({ metadata: { name: 'c' } })).json).toMatchObject({ message, code, status: 'Failure' });
  });

  it.each<readonly [string, Answer, string]>([
    ['another review', { uid: 'x' }, 'received invalid webhook response: expected response.uid='],
    ['a patch', patching(), 'received invalid webhook response: validating webhook may not return response.patch'],
    ['nonsense', { allowed: 'yes' }, 'failed to call webhook: json: cannot unmarshal string into Go struct field'],
  ])('that respond with %s count as failed', async (_name, answer, why) => {
    await configure('validating', { strict: {} });
    say('strict', answer);
    const { status, json } = await make({ metadata: { name: 'c' } });
    expect(status).toBe(500);
    expect(json.message).toContain(`Internal error occurred: failed calling webhook "strict.hook.example": ${why}`);
  });

  it('are called in parallel', async () => {
    await configure('validating', { one: {}, other: {} });
    const bothAsked = Promise.withResolvers();
    for (const path of ['one', 'other']) {
      say(path, () => {
        if (hooks.seen.length === 2) {
          bothAsked.resolve({ allowed: true });
        }
        return bothAsked.promise;
      });
    }
    expect((await make({ metadata: { name: 'c' } })).status).toBe(201);
  });

  it('are bounded by the request’s timeout', async () => {
    await configure('validating', { hook: {} });
    say('hook', () => new Promise(() => {}));
    const { status, json } = await make({ metadata: { name: 'c' } }, '?timeout=100ms');
    expect([status, json.message]).toEqual([504, 'Timeout: request did not complete within the allotted timeout']);
  });

  it('fail open with failurePolicy Ignore, which is audited', async () => {
    const nowhere = { url: 'https://127.0.0.1:1/' };
    await configure('validating', { hook: { clientConfig: nowhere, failurePolicy: 'Ignore' } });
    expect((await make({ metadata: { name: 'c' } })).status).toBe(201);
    const { annotations } = audited.at(-1) ?? {};
    expect(annotations).toMatchObject({
      'failed-open.validating.webhook.admission.k8s.io/round_0_index_0': 'hook.hook.example',
    });
  });

  it('are called if their match conditions hold; errors follow the failurePolicy', async () => {
    const matchConditions = [
      { name: 'user', expression: "request.userInfo.username != 'somebody'" },
      {
        name: 'data',
        expression: 'object.data.x == "y" && authorizer.group("").resource("pods").check("get").allowed()',
      },
    ];
    await configure('validating', { hook: { matchConditions }, calm: { matchConditions, failurePolicy: 'Ignore' } });
    expect((await make({ metadata: { name: 'a' }, data: { x: 'n' } })).status).toBe(201);
    expect((await make({ metadata: { name: 'b' } })).json).toMatchObject({
      message: `configmaps "b" is forbidden: expression '${matchConditions[1]?.expression}' resulted in error: no such key: data`,
      reason: 'Forbidden',
    });
    expect(asked()).toEqual([]);
    expect((await make({ metadata: { name: 'c' }, data: { x: 'y' } })).status).toBe(201);
    expect(asked().toSorted()).toEqual(['CREATE /calm', 'CREATE /hook']);
  });

  it('are called in a dry run only if they have no side effects', async () => {
    await configure('validating', { hook: { sideEffects: 'None' } });
    expect((await make({ metadata: { name: 'c' } }, '?dryRun=All')).status).toBe(201);
    expect(hooks.seen[0]?.review.request).toMatchObject({ dryRun: true, options: { dryRun: ['All'] } });
  });

  it('add warnings and audit annotations', async () => {
    await configure('validating', { hook: {} });
    say('hook', {
      allowed: true,
      warnings: ['careful', 'careful'],
      auditAnnotations: { mood: 'good', 'a/b': 'dropped' },
    });
    const { headers } = await make({ metadata: { name: 'c' } });
    expect(headers['warning']).toEqual(['299 - "careful"']);
    const { annotations = {} } = audited.at(-1) ?? {};
    expect(Object.keys(annotations).sort()).toEqual([
      'authorization.k8s.io/decision',
      'authorization.k8s.io/reason',
      'hook.hook.example/mood',
      'wherry.io/resource-version',
    ]);
  });

  it('are called for each object of a deletecollection, and for CONNECT', async () => {
    await make({ metadata: { name: 'a' } });
    await make({ metadata: { name: 'b' } });
    await configure('validating', { hook: { rules: [{ ...rule, resources: ['configmaps', 'pods/exec'] }] } });
    await api.request('DELETE', `${core}/configmaps`);
    say('hook', { allowed: false });
    const { json } = await api.request('POST', `${core}/pods/p/exec?command=sh&stdin=true`);
    expect(json.message).toBe('admission webhook "hook.hook.example" denied the request without explanation');
    expect(asked()).toEqual(['DELETE /hook', 'DELETE /hook', 'CONNECT /hook']);
    const object = { kind: 'PodExecOptions', apiVersion: 'v1', stdin: true, command: ['sh'] };
    expect(hooks.seen.at(-1)?.review.request).toMatchObject({ name: 'p', subResource: 'exec', object });
  });
});

describe('matching', () => {
  const autoscalers = (version: string) => `/apis/autoscaling/${version}/namespaces/default/horizontalpodautoscalers`;
  const only = (apiVersion: string) => [
    { ...rule, apiVersions: [apiVersion], resources: ['horizontalpodautoscalers'] },
  ];
  const scaleTargetRef = { kind: 'Deployment', name: 'd', apiVersion: 'apps/v1' };

  it('converts a request to the webhook’s version unless matchPolicy is Exact', async () => {
    await configure('validating', { v1: { rules: only('v1') }, exact: { rules: only('v1'), matchPolicy: 'Exact' } });
    const metrics = [
      { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } },
    ];
    const spec = { maxReplicas: 3, scaleTargetRef, metrics };
    await api.request('POST', autoscalers('v2'), { body: { metadata: { name: 'h' }, spec } });
    expect(asked()).toEqual(['CREATE /v1']);
    expect(hooks.seen[0]?.review.request).toMatchObject({
      resource: { group: 'autoscaling', version: 'v1' },
      requestResource: { group: 'autoscaling', version: 'v2' },
      object: { apiVersion: 'autoscaling/v1', spec: { targetCPUUtilizationPercentage: 50 } },
    });
  });

  it('mutates custom resources in another version than the client’s', async () => {
    const schema = {
      openAPIV3Schema: {
        type: 'object',
        properties: { size: { type: 'integer' }, shape: { type: 'string', default: 'round' } },
      },
    };
    const names = { plural: 'stones', singular: 'stone', kind: 'Stone', listKind: 'StoneList' };
    const versions = ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema }));
    const spec = { group: 'stones.example.com', scope: 'Namespaced', names, versions };
    const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    await api.request('POST', definitions, { body: { metadata: { name: 'stones.stones.example.com' }, spec } });
    await configure('mutating', { hook: { rules: [{ ...rule, apiVersions: ['v1'], resources: ['stones'] }] } });
    say('hook', patching(add('/size', 7), { op: 'remove', path: '/shape' }));
    const body = { apiVersion: 'stones.example.com/v2', kind: 'Stone', metadata: { name: 's' } };
    const stones = '/apis/stones.example.com/v2/namespaces/default/stones';
    await expect.poll(async () => (await api.request('GET', stones)).status).toBe(200);
    const { json } = await api.request('POST', stones, { body });
    expect(json).toMatchObject({ apiVersion: 'stones.example.com/v2', size: 7, shape: 'round' });
    expect(hooks.seen[0]?.review.request.object).toMatchObject({ apiVersion: 'stones.example.com/v1', shape: 'round' });
  });

  it('matches labels of the namespace, and of the old and the new object', async () => {
    const label = (of: string) => ({ matchLabels: { [of]: 'yes' } });
    await configure('validating', {
      elsewhere: { namespaceSelector: label('other') },
      here: { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'default' } } },
      labelled: { objectSelector: label('mine') },
    });
    await make({ metadata: { name: 'c', labels: { mine: 'yes' } } });
    await api.request('PUT', `${core}/configmaps/c`, { body: { metadata: { name: 'c' } } });
    await api.request('PUT', `${core}/configmaps/c`, { body: { metadata: { name: 'c' }, data: { a: 'b' } } });
    const here = ['CREATE /here', 'CREATE /labelled', 'UPDATE /here', 'UPDATE /labelled', 'UPDATE /here'];
    expect(asked().sort()).toEqual(here.sort());
  });

  it('exempts webhook configurations, and calls a webhook once for a denied update', async () => {
    await configure('mutating', { hook: { rules: [{ ...rule, resources: ['*'] }] } });
    await configure('validating', { hook: { rules: [{ ...rule, resources: ['*'] }] } });
    say('hook', { allowed: false });
    expect(asked()).toEqual([]);
    const path = `${registration}/mutatingwebhookconfigurations/test`;
    expect((await api.request('DELETE', path)).status).toBe(200);
    await settled();
    const body = { metadata: { labels: { a: 'b' } } };
    const patch = { body, contentType: 'application/merge-patch+json' };
    expect((await api.request('PATCH', '/api/v1/namespaces/default', patch)).status).toBe(400);
    expect(asked()).toEqual(['UPDATE /hook']);
  });
});

it('records metrics of calls', async () => {
  await configure('validating', { counted: {} });
  say('counted', { allowed: false });
  await make({ metadata: { name: 'c' } });
  const { text } = await api.request('GET', '/metrics');
  const labels = 'name="counted.hook.example",type="validating",operation="CREATE"';
  expect(text).toContain(`apiserver_admission_webhook_request_total{${labels},code="400",rejected="true"} 1`);
  const rejection = `{${labels},error_type="no_error",rejection_code="400"} 1`;
  expect(text).toContain(`apiserver_admission_webhook_rejection_count${rejection}`);
});
