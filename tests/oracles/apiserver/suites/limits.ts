// Admission by a namespace's LimitRanges, ResourceQuotas and Pod Security labels.
import type { ApiRequest } from '../api-client.ts';
import type { Case, Suite } from '../cases.ts';

const name = 'oracle-limits';
const namespace = `/api/v1/namespaces/${name}`;
const hard = {
  pods: '1',
  'requests.cpu': '1',
  'requests.storage': '2Gi',
  'services.nodeports': '1',
  'count/secrets': '0',
};
const limits = [
  {
    type: 'Container',
    min: { cpu: '10m' },
    max: { cpu: '2', memory: '1Gi' },
    default: { cpu: '1', memory: '512Mi' },
    defaultRequest: { cpu: '100m' },
    maxLimitRequestRatio: { cpu: '10' },
  },
  { type: 'Pod', max: { cpu: '3' } },
  { type: 'PersistentVolumeClaim', min: { storage: '1Gi' }, max: { storage: '5Gi' } },
];
const labels = { 'pod-security.kubernetes.io/enforce': 'baseline', 'pod-security.kubernetes.io/warn': 'restricted' };

const post = (path: string, body: object): ApiRequest => ({ method: 'POST', path, body });
const creation = (resource: string, spec?: object): ApiRequest =>
  post(`${namespace}/${resource}?dryRun=All`, {
    metadata: { name: 'limited' },
    ...(spec === undefined ? {} : { spec }),
  });
const pod = (container: object, rest: object = {}): ApiRequest =>
  creation('pods', { containers: [{ name: 'a', image: 'a', ...container }], ...rest });
const claim = (storage: string): ApiRequest =>
  creation('persistentvolumeclaims', { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } });

const tooMuch = pod({ resources: { limits: { cpu: '2' }, requests: { cpu: '1500m' } } });

/** No quota controller runs to compute the usage. */
const begin: Case = {
  name: 'a namespace with limits',
  steps: [
    post('/api/v1/namespaces', { metadata: { name, labels } }),
    post(`${namespace}/serviceaccounts`, { metadata: { name: 'default' } }),
    post(`${namespace}/limitranges`, { metadata: { name: 'limits' }, spec: { limits } }),
    post(`${namespace}/resourcequotas`, { metadata: { name: 'quota' }, spec: { hard } }),
    {
      method: 'PATCH',
      path: `${namespace}/resourcequotas/quota/status`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { status: { hard, used: Object.fromEntries(Object.keys(hard).map((key) => [key, '0'])) } },
    },
    { ...tooMuch, until: 403 },
  ],
};

const asked: readonly ApiRequest[] = [
  pod({}),
  tooMuch,
  pod({ resources: { limits: { cpu: '3' } } }),
  pod({ resources: { limits: { cpu: '2' }, requests: { cpu: '5m' } } }),
  pod({ resources: { limits: { memory: '2Gi' } } }),
  pod({ securityContext: { privileged: true } }),
  pod({ ports: [{ containerPort: 80, hostPort: 80 }] }),
  pod({}, { hostNetwork: true, hostPID: true }),
  pod({}, { volumes: [{ name: 'host', hostPath: { path: '/' } }] }),
  pod({}, { priorityClassName: 'nobody' }),
  pod({}, { priorityClassName: 'system-node-critical' }),
  pod({}, { priority: 5 }),
  pod({}, { runtimeClassName: 'nobody' }),
  pod({}, { serviceAccountName: 'nobody' }),
  creation('secrets'),
  creation('services', {
    type: 'NodePort',
    ports: [
      { name: 'a', port: 1 },
      { name: 'b', port: 2 },
    ],
  }),
  claim('512Mi'),
  claim('3Gi'),
  claim('10Gi'),
];

export const namespaceLimits: Suite = {
  prepare: () => [begin],
  cases: () => asked.map((request) => ({ name: `${request.path} ${JSON.stringify(request.body)}`, steps: [request] })),
};
