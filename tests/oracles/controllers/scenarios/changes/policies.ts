import { changeScenarios } from '../../changes.ts';
import { claim, object, ownedBy, pod, requesting, service, workload } from '../manifests.ts';
import {
  annotations,
  created,
  deleted,
  deletedEveryWay,
  each,
  fields,
  labels,
  reowned,
  resized,
  specs,
  states,
  statuses,
  stranger,
} from './edits.ts';

const budget = () => ({
  objects: [
    [stranger, workload('Deployment', 'web', { replicas: 2 }), workload('StatefulSet', 'db', { replicas: 2 })],
    [object('PodDisruptionBudget', 'web', { spec: { selector: { matchLabels: { app: 'web' } }, maxUnavailable: 1 } })],
  ],
  until: ['PodDisruptionBudget web:status.disruptionsAllowed=1', 'StatefulSet db:status.readyReplicas=2'],
  changes: [
    ...specs('PodDisruptionBudget/web', {
      maxUnavailable: each(null, 0, '100%'),
      selector: each(null, { matchLabels: null }, { matchLabels: { app: 'db' } }),
      unhealthyPodEvictionPolicy: 'AlwaysAllow',
    }),
    ...fields('PodDisruptionBudget/web', {
      spec: each({ maxUnavailable: null, minAvailable: 1 }, { maxUnavailable: null, minAvailable: '10%' }),
    }),
    ...statuses('PodDisruptionBudget/web', {
      disruptionsAllowed: 7,
      conditions: null,
      disruptedPods: { absent: '2020-01-01T00:00:00Z' },
    }),
    ...specs('Deployment/web', { replicas: each(0, 3) }),
    ...deleted('Deployment/web', 'Orphan'),
    ...states('Pod/web-*', 'unready', 'exit-0'),
    ...labels('Pod/db-1', { app: 'web' }),
    ...deleted('Pod/web-*', 'Held'),
    ...created(pod('stray', 'web')),
  ],
});

const quota = () => {
  const hard = {
    pods: '9',
    cpu: '9',
    'requests.storage': '9Gi',
    'services.nodeports': '9',
    configmaps: '9',
    'count/replicasets.apps': '9',
  };
  // The kubelet leaves the status of a pod without a node alone.
  const having = (cpu: string) => ({
    containerStatuses: [
      { name: 'main', image: 'a', imageID: 'a', ready: true, restartCount: 0, resources: { requests: { cpu } } },
    ],
  });
  const resizing = pod('c', 'web', { ...requesting({ cpu: '1' }), schedulerName: 'none' });
  const running = (name: string) => pod(name, 'web', requesting({ cpu: '1' }));
  return {
    objects: [
      [
        running('a'),
        running('b'),
        { ...resizing, status: having('1') },
        stranger,
        service('web', { type: 'NodePort', selector: undefined }),
        claim('data', '1Gi'),
        workload('ReplicaSet', 'none', { replicas: 0 }),
      ],
      [
        object('ResourceQuota', 'all', { spec: { hard } }),
        object('ResourceQuota', 'lasting', { spec: { hard: { pods: '9' }, scopes: ['NotTerminating'] } }),
      ],
    ],
    until: ['ResourceQuota all:status.used.cpu=3', 'ResourceQuota lasting:status.used.pods=3'],
    changes: [
      ...specs('ResourceQuota/all', {
        hard: each(null, { cpu: null }, { pods: '5' }, { secrets: '1' }, { 'count/absent.example.com': '1' }),
      }),
      ...deleted('ResourceQuota/all', 'Held'),
      ...states('Pod/a', 'exit-0', 'unready'),
      ...specs('Pod/a', { activeDeadlineSeconds: 3600 }),
      resized('Pod/b', '500m'),
      resized('Pod/b', '2'),
      ...statuses('Pod/c', having('2')),
      ...specs('Service/web', { type: 'ClusterIP' }),
      ...['Pod/a', 'Service/web', 'ConfigMap/stranger', 'ReplicaSet/none'].flatMap((one) => deleted(one, 'Held')),
      ...deleted('PersistentVolumeClaim/data'),
    ],
  };
};

const accounts = () => {
  const token = { annotations: { 'kubernetes.io/service-account.name': 'robot' } };
  return {
    objects: [
      [object('ServiceAccount', 'robot', { secrets: [{ name: 'token' }] }), object('ServiceAccount', 'other')],
      [object('Secret', 'token', { type: 'kubernetes.io/service-account-token' }, token)],
    ],
    until: ['Secret token:data.token=<token in base64>'],
    changes: [
      ...fields('Secret/token', { data: each(null, { token: null }, { 'ca.crt': 'YQ==' }, { namespace: 'YQ==' }) }),
      ...annotations('Secret/token', {
        'kubernetes.io/service-account.name': each('other', 'absent'),
        'kubernetes.io/service-account.uid': each(null, 'other'),
      }),
      ...fields('ServiceAccount/robot', { secrets: null }),
      ...fields('ServiceAccount/default', { automountServiceAccountToken: false }),
      ...fields('ConfigMap/kube-root-ca.crt', {
        data: each(null, { 'ca.crt': 'a' }, { extra: 'a' }),
        binaryData: { more: 'YQ==' },
      }),
      ...annotations('ConfigMap/kube-root-ca.crt', { 'kubernetes.io/description': each(null, 'a'), note: 'a' }),
      ...['Secret/token', 'ServiceAccount/robot', 'ServiceAccount/default', 'ConfigMap/kube-root-ca.crt'].flatMap(
        (one) => deleted(one, 'Held'),
      ),
    ],
  };
};

const roles = (name: string) => {
  const rules = (resource: string) => [{ apiGroups: [''], resources: [resource], verbs: ['get'] }];
  const selecting = (part: string) => ({
    aggregationRule: { clusterRoleSelectors: [{ matchLabels: { [name]: part } }] },
  });
  const role = (own: string, part: string, content: object) =>
    object('ClusterRole', `${name}.${own}`, { ...content }, { labels: { [name]: part } });
  const [leaf, middle, top] = ['leaf', 'middle', 'top'].map((own) => `ClusterRole/${name}.${own}`);
  return {
    objects: [
      [
        role('leaf', 'middle', { rules: rules('pods') }),
        role('middle', 'top', selecting('middle')),
        role('middle-base', 'middle', { rules: rules('events') }),
        role('top-base', 'top', { rules: rules('limitranges') }),
        role('other', 'none', { rules: rules('nodes') }),
        role('top', 'all', selecting('top')),
      ],
    ],
    until: [`ClusterRole ${name}.top:rules.length=3`],
    changes: [
      ...fields(leaf, { rules: each(null, rules('secrets')) }),
      ...labels(leaf, { [name]: each(null, 'top') }),
      ...fields(middle, { rules: each(null, rules('secrets')), aggregationRule: null }),
      ...fields(middle, selecting('none')),
      ...labels(middle, { [name]: 'middle' }),
      ...fields(top, { rules: rules('secrets') }),
      ...[leaf, middle].flatMap((one) => deleted(one, 'Held')),
      ...created(role('new', 'middle', { rules: rules('services') })),
    ],
  };
};

const owners = () => {
  const blocking = (name: string) => ownedBy('ConfigMap', name, { blockOwnerDeletion: true });
  const both = [...blocking('top').ownerReferences, ...blocking('stranger').ownerReferences];
  return {
    objects: [
      [
        stranger,
        object('ConfigMap', 'top'),
        object('ConfigMap', 'middle', {}, blocking('top')),
        object('ConfigMap', 'shared', {}, { ownerReferences: both }),
        object('Secret', 'leaf', {}, blocking('middle')),
      ],
    ],
    until: ['Secret leaf:kind=Secret'],
    changes: [
      ...['ConfigMap/top', 'ConfigMap/middle'].flatMap((one) => [...deletedEveryWay(one), ...reowned(one)]),
      ...reowned('ConfigMap/shared'),
      ...deleted('Secret/leaf', 'Held'),
    ],
  };
};

export const policyChanges = {
  ...changeScenarios('budget', budget),
  ...changeScenarios('quota', quota),
  ...changeScenarios('accounts', accounts),
  ...changeScenarios('roles', roles),
  ...changeScenarios('owners', owners),
};
