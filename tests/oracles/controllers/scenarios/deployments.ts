import type { Scenario } from '../play.ts';
import { held, newImage, object, ownedBy, pod, released, replicas, slowStop, template, workload } from './manifests.ts';

const deployment = (spec: Record<string, unknown>, metadata = {}) => workload('Deployment', 'web', spec, metadata);
const rolling = (maxSurge: number | string, maxUnavailable: number | string) => ({
  strategy: { rollingUpdate: { maxSurge, maxUnavailable } },
});

export const deployments: Record<string, Scenario> = {
  'deployment-new': {
    async play(p) {
      await p.create(deployment({ replicas: 2 }, { annotations: { 'kubernetes.io/change-cause': 'first' } }));
      await p.settle('Deployment web:status.availableReplicas=2');
    },
  },
  'deployment-history': {
    async play(p) {
      await p.create(deployment({ replicas: 1, revisionHistoryLimit: 1 }, { annotations: { team: 'a' } }));
      await p.settle();
      for (const image of ['ready:2', 'ready:1', 'ready:3', 'unready:4', 'ready:3']) {
        await p.patch('Deployment/web', { ...newImage(image), metadata: { annotations: { team: image } } });
        await p.settle();
      }
      await p.patch('Deployment/web', { spec: { revisionHistoryLimit: 0, replicas: 0, minReadySeconds: 5 } });
      await p.settle();
    },
  },
  'deployment-scale-in-rollout': {
    async play(p) {
      await p.create(deployment({ replicas: 5, ...rolling(2, 1) }));
      await p.settle();
      for (const patch of [newImage('unready:2'), replicas(9), newImage('unready:3'), replicas(3), replicas(0)]) {
        await p.patch('Deployment/web', patch);
        await p.settle();
      }
    },
  },
  'deployment-paused': {
    async play(p) {
      await p.create(deployment({ replicas: 2, paused: true }));
      await p.settle('Deployment web:status.observedGeneration=true');
      const pause = (paused: boolean) => ({ spec: { paused } });
      for (const patch of [pause(false), pause(true), newImage('unready:2'), replicas(3), pause(false), pause(true)]) {
        await p.patch('Deployment/web', patch);
        await p.settle();
      }
    },
  },
  'deployment-recreate': {
    async play(p) {
      await p.create(
        deployment({ strategy: { type: 'Recreate' }, template: template('web', 'ready:1', {}, slowStop) }),
      );
      await p.settle();
      await p.patch('Deployment/web', newImage('ready:2'));
      await p.settle();
      await p.patch('Deployment/web', replicas(2));
      await p.settle();
    },
  },
  'deployment-deadline': {
    async play(p) {
      await p.create(deployment({ progressDeadlineSeconds: 5, template: template('web', 'unready:1') }));
      await p.settle('Deployment web:status.conditions.Progressing.reason=ProgressDeadlineExceeded');
      await p.setPods(/web/, 1, 'ready');
      await p.settle();
      await p.setPods(/web/, 1, 'unready');
      await p.settle();
    },
  },
  'deployment-names': {
    async play(p) {
      for (const name of ['a'.repeat(63), 'b'.repeat(253), 'c.d.0']) {
        await p.create(workload('Deployment', name));
      }
      await p.settle();
    },
  },
  'deployment-adoption': {
    async play(p) {
      const labels = { labels: { app: 'web' } };
      await p.create(workload('ReplicaSet', 'web', { replicas: 2 }, labels), deployment({ replicas: 2 }));
      await p.settle();
      await p.delete('Deployment/web', { propagationPolicy: 'Orphan' });
      await p.settle('Deployment web');
      await p.create(deployment({ template: template('web', 'ready:2') }, held));
      await p.settle();
      await p.delete('Deployment/web', { propagationPolicy: 'Foreground' });
      await p.settle();
      await p.patch('Deployment/web', released);
      await p.settle('Deployment web');
    },
  },
  'deployment-refused-pods': {
    async play(p) {
      await p.create(deployment({ template: template('web', 'ready:1', { serviceAccountName: 'later' }) }));
      await p.settle('Deployment web:status.conditions.ReplicaFailure.status=True');
      await p.create(object('ServiceAccount', 'later'));
      await p.settle('Deployment web:status.availableReplicas=1');
    },
  },
  'deployment-seeded': {
    async play(p) {
      await p.create(
        deployment({ replicas: 2 + p.below(4), ...rolling(p.pick<string | number>(1, 2, '30%'), p.below(3)) }),
      );
      await p.settle();
      for (let step = 2; step < 8; step++) {
        const image = newImage(`${p.pick('ready', 'unready', 'pending')}:${step}`);
        await p.patch('Deployment/web', p.pick<object>(image, replicas(p.below(8))));
        await p.settle();
      }
    },
  },
  ...Object.fromEntries(
    ['ReplicaSet', 'ReplicationController'].flatMap((kind): [string, Scenario][] => [
      [
        `${kind.toLowerCase()}-owners`,
        {
          async play(p) {
            await p.create(
              object('ConfigMap', 'other'),
              pod('orphan', 'web'),
              pod('foreign', 'web', {}, ownedBy('ConfigMap', 'other')),
              pod('shared', 'web', {}, ownedBy('ConfigMap', 'other', {})),
              pod('failed', 'web', { containers: [{ name: 'main', image: 'exit-1' }] }),
              pod('stopping', 'web', {}, slowStop),
            );
            await p.settle();
            await p.delete('Pod/stopping');
            await p.settle();
            await p.create(workload(kind, 'web', { replicas: 3 }));
            await p.settle();
            await p.patch('Pod/orphan', { metadata: { labels: { app: 'else' } } });
            await p.settle();
            await p.setPods(/^shared/, 1, 'exit-1');
            await p.settle();
          },
        },
      ],
      [
        `${kind.toLowerCase()}-scale-down`,
        {
          async play(p) {
            const cost = (value: string) => ({ annotations: { 'controller.kubernetes.io/pod-deletion-cost': value } });
            const running = (image: string) => ({ containers: [{ name: 'main', image }] });
            await p.create(
              pod('unplaced', 'web', { nodeSelector: { no: 'node' } }),
              pod('pending', 'web', running('pending')),
              pod('unready', 'web', running('unready'), slowStop),
              pod('cheap', 'web', {}, cost('-5')),
              pod('dear', 'web', {}, cost('5')),
              pod('plain', 'web'),
            );
            await p.settle();
            await p.create(workload(kind, 'web', { replicas: 6, minReadySeconds: 3000 }));
            await p.settle();
            for (const count of [5, 4, 2, 1]) {
              await p.patch(`${kind}/web`, replicas(count));
              await p.settle();
            }
          },
        },
      ],
    ]),
  ),
};
