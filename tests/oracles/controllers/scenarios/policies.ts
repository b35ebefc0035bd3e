import type { Scenario } from '../play.ts';
import {
  claim,
  containers,
  held,
  node,
  object,
  ownedBy,
  pod,
  released,
  requesting,
  service,
  slowStop,
  workload,
} from './manifests.ts';

const budget = (name: string, app: string, spec: object) =>
  object('PodDisruptionBudget', name, { spec: { selector: { matchLabels: { app } }, ...spec } });
const quota = (name: string, hard: object, spec = {}) => object('ResourceQuota', name, { spec: { hard, ...spec } });
const configMap = (name: string, metadata = {}) => object('ConfigMap', name, {}, metadata);
const blocking = (name: string) => ownedBy('ConfigMap', name, { blockOwnerDeletion: true });

export const policies: Record<string, Scenario> = {
  'disruption-budgets': {
    async play(p) {
      await p.create(
        workload('Deployment', 'web', { replicas: 3 }),
        workload('StatefulSet', 'db'),
        configMap('owner'),
        pod('bare', 'bare'),
        pod('stopping', 'bare', {}, slowStop),
        pod('ended', 'bare', containers('exit-0')),
        pod('foreign', 'foreign', {}, ownedBy('ConfigMap', 'owner')),
      );
      await p.settle();
      await p.create(
        ...['web', 'bare', 'foreign', 'none'].flatMap((app) => [
          budget(`${app}-min`, app, { minAvailable: 1 }),
          budget(`${app}-share`, app, { minAvailable: '34%' }),
          budget(`${app}-max`, app, { maxUnavailable: '50%' }),
        ]),
        budget('neither', 'db', {}),
        budget('all', '', { selector: {}, minAvailable: 0 }),
        budget('no-selector', '', { selector: undefined, maxUnavailable: 1 }),
      );
      await p.settle();
    },
  },
  'disruption-changes': {
    async play(p) {
      await p.create(workload('Deployment', 'web', { replicas: 3 }), pod('stopping', 'web', {}, slowStop));
      await p.settle();
      await p.create(budget('web', 'web', { minAvailable: 2 }));
      await p.settle('PodDisruptionBudget web:status.disruptionsAllowed=2');
      await p.setPods(/^web/, 1, 'unready');
      await p.delete('Pod/stopping');
      await p.settle('PodDisruptionBudget web:status.disruptionsAllowed=0');
    },
  },
  'quota-usage': {
    async play(p) {
      const limited = containers('ready', {
        resources: { limits: { cpu: '1500m', memory: '1G', 'example.com/gpu': 2 } },
      });
      await p.create(
        pod('small', 'a', requesting({ cpu: '100m', memory: '1Mi' })),
        pod('limited', 'a', { ...limited, nodeName: 'shared', activeDeadlineSeconds: 9000 }),
        pod('ended', 'a', requesting({ cpu: '1' }, 'exit-0')),
        pod('free', 'a'),
        service('ports', {
          type: 'NodePort',
          selector: undefined,
          ports: [
            { name: 'a', port: 1 },
            { name: 'b', port: 2 },
          ],
        }),
        claim('data', '1500Mi', { storageClassName: 'gold' }),
      );
      await p.settle();
      const names = [
        ...['pods', 'count/pods', 'cpu', 'requests.memory', 'limits.cpu', 'limits.memory', 'requests.example.com/gpu'],
        ...['services', 'services.nodeports', 'services.loadbalancers', 'configmaps', 'count/deployments.apps'],
        ...['requests.storage', 'gold.storageclass.storage.k8s.io/requests.storage', 'count/absent.example.com'],
      ];
      await p.create(
        quota('all', Object.fromEntries(names.map((name) => [name, '10G']))),
        quota('empty', {}),
        ...['BestEffort', 'NotBestEffort', 'Terminating', 'NotTerminating'].map((scope) =>
          quota(scope.toLowerCase(), { pods: 9 }, { scopes: [scope] }),
        ),
      );
      await p.settle('ResourceQuota all:status.used.pods=3');
      await p.delete('Pod/limited');
      await p.delete('Service/ports');
      await p.patch('ResourceQuota/all', { spec: { hard: { cpu: null, secrets: 1 } } });
      await p.settle('ResourceQuota all:status.used.pods=2');
    },
  },
  'garbage-owners': {
    async play(p) {
      await p.create(configMap('a'), configMap('b'), configMap('c'), configMap('d'));
      const both = [...blocking('a').ownerReferences, ...blocking('b').ownerReferences];
      const absent = { apiVersion: 'v1', kind: 'ConfigMap', name: 'a', uid: '00000000-0000-0000-0000-000000000000' };
      await p.create(
        configMap('of-both', { ownerReferences: both }),
        configMap('of-absent', { ownerReferences: [absent] }),
        configMap('of-unknown', { ownerReferences: [{ ...absent, apiVersion: 'example.com/v1', uid: 'x' }] }),
        configMap('blocks', { ...blocking('c'), ...held }),
        configMap('below', blocking('blocks')),
        configMap('orphan', blocking('d')),
        object('ClusterRole', `${p.name}.role`, {}, blocking('b')),
      );
      await p.settle('ConfigMap of-absent');
      // The same uid as in the reference that cannot be resolved.
      await p.create(configMap('of-same-uid', { ownerReferences: [{ ...absent, uid: 'x' }] }));
      await p.settle('ConfigMap of-same-uid');
      await p.delete('ConfigMap/a', { propagationPolicy: 'Foreground' });
      await p.delete('ConfigMap/c', { propagationPolicy: 'Foreground' });
      await p.delete('ConfigMap/d', { propagationPolicy: 'Orphan' });
      await p.settle('ConfigMap a', 'ConfigMap d');
      await p.patch('ConfigMap/blocks', released);
      await p.settle('ConfigMap c');
    },
  },
  'namespace-deletion': {
    async play(p) {
      await p.create(
        configMap('held', held),
        object('Secret', 'held', {}, held),
        service('web', {}),
        pod('a', 'a', {}, held),
      );
      await p.settle();
      await p.delete(`Namespace/${p.name}`);
      await p.settle(`Namespace ${p.name}:status.conditions.NamespaceDeletionContentFailure.status=False`);
      await p.patch('Pod/a', released);
      await p.settle('Service web', `Namespace ${p.name}:status.conditions.NamespaceFinalizersRemaining.status=True`);
      for (const kind of ['ConfigMap', 'Secret']) {
        await p.patch(`${kind}/held`, released);
      }
      await p.settle(`Namespace ${p.name}`);
    },
  },
  'namespace-defaults': {
    async play(p) {
      await p.delete('ServiceAccount/default');
      await p.patch('ConfigMap/kube-root-ca.crt', {
        data: { 'ca.crt': 'x', more: 'y' },
        metadata: { annotations: null },
      });
      await p.settle('ServiceAccount default:kind=ServiceAccount', 'ConfigMap kube-root-ca.crt:data.more=undefined');
    },
  },
  'role-aggregation': {
    async play(p) {
      const rule = (resource: string) => ({ apiGroups: [''], resources: [resource], verbs: ['get'] });
      const role = (name: string, part: string, ...resources: string[]) =>
        object('ClusterRole', `${p.name}.${name}`, { rules: resources.map(rule) }, { labels: { part } });
      const aggregationRule = { clusterRoleSelectors: ['two', 'one'].map((part) => ({ matchLabels: { part } })) };
      await p.create(role('b', 'one', 'pods', 'nodes'), role('a', 'one', 'secrets'), role('c', 'two', 'pods'));
      await p.create({ ...role('sum', 'one', 'events'), aggregationRule });
      await p.settle(`ClusterRole ${p.name}.sum:rules.length=3`);
      await p.delete(`ClusterRole/${p.name}.b`);
      await p.settle(`ClusterRole ${p.name}.sum:rules.length=2`);
    },
  },
  'autoscaler-bounds': {
    async play(p) {
      const autoscaler = (name: string) =>
        object('HorizontalPodAutoscaler', name, {
          spec: { minReplicas: 2, maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'ReplicaSet', name } },
        });
      await p.create(
        ...Object.entries({ zero: 0, few: 1, many: 3 }).map(([name, replicas]) =>
          workload('ReplicaSet', name, { replicas }),
        ),
      );
      await p.settle();
      await p.create(...['zero', 'few', 'many', 'absent'].map(autoscaler));
      await p.settle(...['few', 'many'].map((name) => `HorizontalPodAutoscaler ${name}:status.currentReplicas=2`));
    },
  },
  'pod-gc': {
    async play(p) {
      await p.create(pod('lost', 'a', { nodeName: 'absent', ...containers('pending') }, held));
      await p.create(pod('unplaced', 'a', { schedulerName: 'none' }, held));
      await p.delete('Pod/unplaced');
      await p.settle('Pod unplaced:status.phase=Failed', 'Pod lost:status.phase=Failed');
    },
  },
  'node-taints': {
    alone: true,
    async play(p) {
      const nodeName = `${p.name}.a`;
      const other = `${p.name}.b`;
      const tolerating = (name: string, more: object) =>
        pod(
          name,
          'a',
          { nodeName, tolerations: [{ key: 'x', operator: 'Exists', effect: 'NoExecute', ...more }] },
          slowStop,
        );
      await p.create(
        node(nodeName, {}, { 'kubernetes.io/os': 'linux' }),
        node(other),
        tolerating('none', { key: 'y' }),
      );
      await p.create(
        tolerating('ever', {}),
        tolerating('brief', { tolerationSeconds: 1 }),
        tolerating('long', { tolerationSeconds: 900 }),
      );
      await p.settle();
      await p.patch(`Node/${nodeName}`, { spec: { taints: [{ key: 'x', effect: 'NoExecute' }] } });
      await p.settle('Pod brief:metadata.deletionGracePeriodSeconds=30');
      await p.patch(`Node/${nodeName}`, { spec: { taints: null, unschedulable: true } });
      await p.settle();
      const conditions = [
        { type: 'Ready', status: 'False' },
        { type: 'DiskPressure', status: 'True' },
      ];
      await p.patch(`Node/${nodeName}/status`, { status: { conditions } });
      await p.settle(`Node ${nodeName}:spec.taints.length=4`);
      await p.delete(`Node/${nodeName}`);
      await p.settle();
    },
  },
  'node-toleration-times': {
    alone: true,
    async play(p) {
      const nodeName = `${p.name}.a`;
      const tolerations = (...times: (number | undefined)[]) =>
        times.map((tolerationSeconds) => ({ key: 'x', operator: 'Exists', effect: 'NoExecute', tolerationSeconds }));
      const tolerating = (name: string, ...times: (number | undefined)[]) =>
        pod(name, 'a', { nodeName, tolerations: tolerations(...times) }, slowStop);
      const change = async (name: string, seconds: number) => {
        const defaults = ['not-ready', 'unreachable'].map((key) => ({
          key: `node.kubernetes.io/${key}`,
          operator: 'Exists',
          effect: 'NoExecute',
          tolerationSeconds: 300,
        }));
        await p.patch(`Pod/${name}`, { spec: { tolerations: [...tolerations(seconds), ...defaults] } });
      };
      await p.create(
        node(nodeName),
        tolerating('brief', 1),
        tolerating('first-for-ever', undefined, 1),
        tolerating('first-long', 900, 1),
        tolerating('old', 900),
        tolerating('shortened', 900),
        tolerating('lengthened', 20),
      );
      await p.settle();
      const longAgo = '2020-01-01T00:00:00Z';
      await p.patch('Pod/old/status', { status: { startTime: longAgo } });
      await p.patch(`Node/${nodeName}`, { spec: { taints: [{ key: 'x', effect: 'NoExecute', timeAdded: longAgo }] } });
      await p.settle('Pod brief:metadata.deletionGracePeriodSeconds=30');
      await change('shortened', 1);
      await change('lengthened', 900);
      await p.settle('Pod lengthened:metadata.deletionGracePeriodSeconds=30');
    },
  },
  'disruption-lost-owner': {
    async play(p) {
      const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'absent', uid: 'x', controller: true };
      // Running first: with the owner from the start, the garbage collector would race with the scheduler.
      await p.create(pod('a', 'a', {}, { ...held, ...slowStop }));
      await p.settle();
      await p.patch('Pod/a', { metadata: { ownerReferences: [owner] } });
      await p.settle();
      await p.create(budget('lost', 'a', { maxUnavailable: 1 }));
      await p.settle();
    },
  },
};
