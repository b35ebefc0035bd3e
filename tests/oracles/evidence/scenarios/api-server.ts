// The API server gets requests for which it must call other services.
import { readFileSync } from 'node:fs';
import { eventually } from '../../../harness/eventually.ts';
import { pathOf } from '../../controllers/objects.ts';
import { object } from '../../controllers/scenarios/manifests.ts';
import type { Stage, Trouble } from '../stage.ts';

const get = (stage: Stage, path: string, more = {}) => stage.api.send({ method: 'GET', path, ...more });
const post = (stage: Stage, kind: string) =>
  stage.api.send({ method: 'POST', path: pathOf(kind, 'default'), body: { metadata: { generateName: 'a-' } } });

export async function serverWorks(stage: Stage): Promise<void> {
  await stage.testApiServer([]);
  for (const kind of ['ConfigMap', 'Secret']) {
    stage.everySecond(() => post(stage, kind));
  }
  await defineWidgets(stage, { strategy: 'None' });
}

/** Admission and conversion webhooks, and an extension API server. */
export async function extensionsFail(stage: Stage, trouble: Trouble): Promise<void> {
  const port = await stage.troubledService(trouble);
  await stage.testApiServer([]);
  const clientConfig = { url: `https://127.0.0.1:${port}`, caBundle: readFileSync(stage.path('pki/ca.crt'), 'base64') };
  const webhook = (name: string, failurePolicy: string, resource: string) => ({
    ...{ name: `${name}.example.com`, failurePolicy, clientConfig },
    ...{ sideEffects: 'None', admissionReviewVersions: ['v1'], timeoutSeconds: 2 },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: [resource] }],
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'default' } },
  });
  for (const [type, resource] of Object.entries({ Mutating: 'configmaps', Validating: 'secrets' })) {
    const webhooks = [webhook('open', 'Ignore', resource), webhook('closed', 'Fail', resource)];
    await stage.create(
      object(`${type}WebhookConfiguration`, 'hooks', { apiVersion: 'admissionregistration.k8s.io/v1', webhooks }),
    );
  }
  for (const kind of ['ConfigMap', 'Secret']) {
    stage.everySecond(() => post(stage, kind));
  }

  const service = { namespace: 'kube-system', name: 'extension', port };
  const spec = { group: 'extension.example.com', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1, service };
  await stage.create(
    object(
      'Service',
      'extension',
      { spec: { type: 'ExternalName', externalName: '127.0.0.1' } },
      { namespace: 'kube-system' },
    ),
    object('APIService', 'v1.extension.example.com', {
      apiVersion: 'apiregistration.k8s.io/v1',
      spec: { ...spec, insecureSkipTLSVerify: true },
    }),
  );
  stage.everySecond(() => get(stage, '/apis/extension.example.com/v1/things'));
  // Nothing limits the time of a conversion but the request's own timeout.
  if (trouble === 'slow') {
    return;
  }
  await defineWidgets(stage, { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } });
}

async function defineWidgets(stage: Stage, conversion: object): Promise<void> {
  const schema = { openAPIV3Schema: { type: 'object' } };
  const versions = ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema }));
  const spec = {
    group: 'example.com',
    scope: 'Cluster',
    names: { plural: 'widgets', kind: 'Widget' },
    versions,
    conversion,
  };
  await stage.create(
    object('CustomResourceDefinition', 'widgets.example.com', { apiVersion: 'apiextensions.k8s.io/v1', spec }),
  );
  await eventually('widgets are served', () => stage.create(object('Widget', 'one', { apiVersion: 'example.com/v1' })));
  stage.everySecond(() => get(stage, '/apis/example.com/v2/widgets/one'));
}

/** An OIDC issuer, and the webhooks for tokens, authorization and audit events. */
export async function loginServicesFail(stage: Stage, trouble: Trouble): Promise<void> {
  const server = `https://127.0.0.1:${await stage.troubledService(trouble)}`;
  const kubeconfig = stage.file('webhook.json', {
    ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'webhook' },
    clusters: [{ name: 'webhook', cluster: { server, 'certificate-authority': stage.path('pki/ca.crt') } }],
    users: [{ name: 'webhook', user: {} }],
    contexts: [{ name: 'webhook', context: { cluster: 'webhook', user: 'webhook' } }],
  });
  const rules = [{ level: 'Metadata', verbs: ['create'], resources: [{ resources: ['secrets'] }] }];
  await stage.testApiServer([
    ...[`--oidc-issuer-url=${server}`, '--oidc-client-id=oracle', `--oidc-ca-file=${stage.path('pki/ca.crt')}`],
    `--authentication-token-webhook-config-file=${kubeconfig}`,
    ...['--authorization-mode=Webhook', `--authorization-webhook-config-file=${kubeconfig}`],
    `--audit-policy-file=${stage.file('policy.json', { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules })}`,
    `--audit-webhook-config-file=${kubeconfig}`,
    ...['--audit-webhook-batch-max-wait=1s', '--audit-webhook-initial-backoff=100ms'],
  ]);
  const parts = [{ alg: 'RS256' }, { iss: server, aud: 'oracle', sub: 'user', exp: 4e9 }, 'signature'];
  const token = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  stage.everySecond(() => get(stage, '/api', { anonymous: true, headers: { authorization: `Bearer ${token}` } }));
  stage.everySecond(() => get(stage, pathOf('Pod'), { headers: { 'impersonate-user': 'user' } }));
  stage.everySecond(() => post(stage, 'Secret'));
}

/** Services ask for more cluster IPs and node ports than there are, and for some that are taken. */
export async function rangesRunOut(stage: Stage): Promise<void> {
  await stage.testApiServer(['--service-cluster-ip-range=10.96.0.0/29', '--service-node-port-range=30000-30001']);
  const create = (spec: object) => {
    const body = { metadata: { generateName: 'a-' }, spec: { ports: [{ port: 80 }], ...spec } };
    return stage.api.send({ method: 'POST', path: pathOf('Service', 'default'), body });
  };
  await eventually('the first address is taken', () => stage.send('GET', `${pathOf('Service', 'default')}/kubernetes`));
  await create({ clusterIP: '10.96.0.1' });
  for (const nodePort of [30_000, 30_000, undefined, undefined]) {
    await create({ type: 'NodePort', ports: [{ port: 80, nodePort }] });
  }
  stage.everySecond(() => create({}));
}
