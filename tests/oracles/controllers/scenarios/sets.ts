import type { Scenario } from '../play.ts';
import {
  claimSpec,
  containers,
  held,
  newImage,
  node,
  object,
  pod,
  replicas,
  slowStop,
  stopNow,
  template,
  workload,
} from './manifests.ts';

const statefulSet = (spec: Record<string, unknown>, name = 'db') =>
  workload('StatefulSet', name, { serviceName: 'db', ...spec });
const partition = (from: number) => ({ spec: { updateStrategy: { rollingUpdate: { partition: from } } } });
const taint = (key: string, effect: string) => ({ spec: { taints: [{ key, effect }] } });

export const sets: Record<string, Scenario> = {
  'statefulset-new': {
    async play(p) {
      await p.create(statefulSet({ replicas: 2 }));
      await p.settle('StatefulSet db:status.availableReplicas=2');
    },
  },
  'statefulset-update': {
    async play(p) {
      await p.create(statefulSet({ replicas: 3, revisionHistoryLimit: 1, ...partition(2).spec }));
      await p.settle();
      const ordinals = { spec: { ordinals: { start: 2 } } };
      for (const patch of [
        newImage('ready:2'),
        partition(0),
        newImage('ready:1'),
        ordinals,
        newImage('unready:3'),
        replicas(1),
      ]) {
        await p.patch('StatefulSet/db', patch);
        await p.settle();
      }
    },
  },
  'statefulset-parallel': {
    async play(p) {
      const updateStrategy = { rollingUpdate: { maxUnavailable: 2 } };
      await p.create(statefulSet({ replicas: 4, podManagementPolicy: 'Parallel', updateStrategy }));
      await p.settle();
      for (const patch of [newImage('unready:2'), replicas(5), replicas(1)]) {
        await p.patch('StatefulSet/db', patch);
        await p.settle();
      }
    },
  },
  'statefulset-pods': {
    async play(p) {
      await p.create(pod('db-0', 'db'), pod('db-x', 'db'), pod('db-7', 'db', {}, slowStop));
      await p.settle();
      await p.create(statefulSet({ replicas: 2, updateStrategy: { type: 'OnDelete' } }));
      await p.settle();
      await p.patch('Pod/db-7', stopNow);
      await p.patch('StatefulSet/db', newImage('ready:2'));
      await p.settle();
      await p.setPods(/db-1/, 1, 'exit-1');
      await p.settle();
      await p.setPods(/db-0/, 1, 'exit-0');
      await p.settle();
    },
  },
  'statefulset-names': {
    async play(p) {
      await p.create(
        ...['a'.repeat(52), 'b'.repeat(60), 'c-1'].map((name) => statefulSet({}, name)),
        statefulSet({ serviceName: undefined, minReadySeconds: 3000, replicas: 2 }, 'slow'),
      );
      await p.settle();
    },
  },
  'statefulset-claims': {
    async play(p) {
      const metadata = { name: 'data', labels: { tier: 'a' }, annotations: { note: 'b' } };
      const retention = (whenDeleted: string) => ({
        persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled: 'Delete' },
      });
      await p.create(
        statefulSet({
          replicas: 2,
          podManagementPolicy: 'Parallel',
          template: template('db', 'ready:1', { nodeName: 'shared', volumes: [{ name: 'own' }, { name: 'data' }] }),
          volumeClaimTemplates: [{ metadata, spec: claimSpec('1Gi', { storageClassName: '' }) }],
          ...retention('Delete'),
        }),
      );
      await p.settle();
      for (const patch of [replicas(1), { spec: retention('Retain') }]) {
        await p.patch('StatefulSet/db', patch);
        await p.settle();
      }
      await p.delete('StatefulSet/db');
      await p.settle('Pod db-0');
    },
  },
  'daemonset-new': {
    async play(p) {
      await p.create(workload('DaemonSet', 'agent'));
      await p.settle('DaemonSet agent:status.numberAvailable=1');
    },
  },
  'daemonset-corners': {
    async play(p) {
      const terms = [{ matchExpressions: [{ key: 'absent', operator: 'DoesNotExist' }] }];
      const affinity = {
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms } },
      };
      const tolerations = [
        { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 },
      ];
      const daemonSet = (name: string, spec: Record<string, unknown>) =>
        workload('DaemonSet', name, { template: template(name, 'ready:1', spec) });
      await p.create(
        daemonSet('host', { hostNetwork: true, affinity, tolerations }),
        daemonSet('named', { nodeName: 'shared' }),
        daemonSet('nowhere', { nodeSelector: { no: 'node' } }),
        daemonSet('refused', { serviceAccountName: 'absent' }),
        workload('DaemonSet', 'a'.repeat(253)),
        pod('stray', 'nowhere'),
      );
      await p.settle();
      await p.setPods(/^host/, 1, 'exit-1');
      await p.setPods(/^named/, 1, 'exit-0');
      await p.settle();
    },
  },
  'daemonset-nodes': {
    alone: true,
    async play(p) {
      const [a, b, c] = ['a', 'b', 'c'].map((name) => `${p.name}.${name}`) as [string, string, string];
      await p.create(node(a), node(b, {}, {}, { unschedulable: true }), node(c, {}, {}, taint('x', 'NoSchedule').spec));
      await p.settle();
      const surging = { updateStrategy: { rollingUpdate: { maxSurge: '100%', maxUnavailable: 0 } } };
      await p.create(workload('DaemonSet', 'agent', { revisionHistoryLimit: 1, ...surging }));
      await p.settle();
      await p.patch('DaemonSet/agent', newImage('unready:2'));
      await p.settle();
      await p.patch('DaemonSet/agent', { spec: { template: { spec: containers('ready:1') } } });
      await p.settle();
      await p.patch(`Node/${b}`, taint('x', 'NoSchedule'));
      await p.patch(`Node/${c}`, { spec: { taints: null } });
      await p.create(object('ConfigMap', 'unrelated'));
      await p.settle();
    },
  },
  'daemonset-held-pod': {
    async play(p) {
      await p.create(workload('DaemonSet', 'agent', { template: template('agent', 'ready:1', {}, held) }));
      await p.settle();
      await p.changePods(/^agent/, 1);
      await p.settle();
    },
  },
  'daemonset-surge': {
    async play(p) {
      await p.create(
        workload('DaemonSet', 'agent', { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }),
      );
      await p.settle();
      await p.patch('DaemonSet/agent', newImage('pending:2'));
      await p.settle();
      await p.setPods(/^agent/, 1, 'unready');
      await p.settle();
    },
  },
  'daemonset-tainted-update': {
    alone: true,
    async play(p) {
      const surging = { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } };
      await p.create(node(`${p.name}.a`), node(`${p.name}.b`));
      await p.settle();
      await p.create(workload('DaemonSet', 'plain'), workload('DaemonSet', 'surging', surging));
      await p.settle();
      await p.patch(`Node/${p.name}.b`, taint('x', 'NoSchedule'));
      await p.settle();
      for (const name of ['plain', 'surging']) {
        await p.patch(`DaemonSet/${name}`, newImage('ready:2'));
      }
      await p.settle();
    },
  },
};
