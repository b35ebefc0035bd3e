import type { Play, Scenario } from '../play.ts';
import { claim, claimSpec, containers, node, object, pod } from './manifests.ts';

/** In the scenario's own class, unless `spec` names another. */
export const volume = (p: Pick<Play, 'name'>, name: string, storage: string, spec = {}, metadata = {}) => {
  const csi = { driver: 'example.com', volumeHandle: name };
  const usual = { capacity: { storage }, accessModes: ['ReadWriteOnce'], storageClassName: p.name, csi };
  return object('PersistentVolume', `${p.name}.${name}`, { spec: { ...usual, ...spec } }, metadata);
};
export const storageClass = (name: string, provisioner: string, volumeBindingMode: string) =>
  object('StorageClass', name, { provisioner, volumeBindingMode });
export const using = (name: string, claimName: string, spec = {}) =>
  pod(name, 'a', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }], ...spec });

export const volumes: Record<string, Scenario> = {
  'volume-expansion': {
    async play(p) {
      await p.create({ ...storageClass(p.name, 'example.com', 'Immediate'), allowVolumeExpansion: true });
      await p.create(volume(p, 'data', '1Gi'));
      await p.settle(`PersistentVolume ${p.name}.data:status.phase=Available`);
      await p.create(claim('data', '1Gi', { storageClassName: p.name }));
      await p.settle('PersistentVolumeClaim data:status.phase=Bound');
      await p.patch('PersistentVolumeClaim/data', { spec: { resources: { requests: { storage: '2Gi' } } } });
      await p.settle();
    },
  },
  'volume-binding': {
    async play(p) {
      const own = { storageClassName: p.name };
      await p.create(
        volume(p, 'large', '9Gi'),
        volume(p, 'small', '2Gi'),
        volume(p, 'block', '1Gi', { volumeMode: 'Block' }),
        volume(p, 'labelled', '5Gi', { persistentVolumeReclaimPolicy: 'Delete' }, { labels: { disk: 'ssd' } }),
        volume(p, 'reserved', '7Gi', { claimRef: { namespace: p.name, name: 'expected' } }),
        volume(p, 'tiny', '1Mi'),
        volume(p, 'named', '1Mi'),
      );
      await p.settle();
      await p.create(
        claim('best', '1Gi', own),
        claim('selecting', '1Gi', { ...own, selector: { matchLabels: { disk: 'ssd' } } }),
        claim('expected', '1Gi', own),
        claim('huge', '1Ti', own),
        claim('classless', '1Ti'),
        claim('mismatch', '1Gi', { ...own, volumeName: `${p.name}.tiny` }),
        claim('naming', '1Mi', { ...own, volumeName: `${p.name}.named` }),
        claim('absent', '1Gi', { ...own, volumeName: 'absent' }),
      );
      await p.settle();
      await p.create(using('user', 'best'), claim('taken', '1Gi', { ...own, volumeName: `${p.name}.small` }));
      await p.settle();
      for (const name of ['best', 'selecting']) {
        await p.delete(`PersistentVolumeClaim/${name}`);
      }
      for (const name of ['reserved', 'large', 'named']) {
        await p.delete(`PersistentVolume/${p.name}.${name}`);
      }
      await p.patch(`PersistentVolume/${p.name}.named`, { metadata: { finalizers: null } });
      await p.settle();
      await p.delete('Pod/user');
      await p.settle('PersistentVolumeClaim best');
    },
  },
  'volume-classes': {
    async play(p) {
      const [now, later, local] = ['now', 'later', 'local'].map((name) => `${p.name}.${name}`) as [
        string,
        string,
        string,
      ];
      await p.create(
        storageClass(now, 'example.com/disk', 'Immediate'),
        storageClass(later, 'example.com/disk', 'WaitForFirstConsumer'),
        storageClass(local, 'kubernetes.io/no-provisioner', 'WaitForFirstConsumer'),
        storageClass(`${p.name}.none`, 'kubernetes.io/no-provisioner', 'Immediate'),
        volume(p, 'disk', '1Gi', { storageClassName: local }),
      );
      await p.settle();
      const classes = { now, later, local, none: `${p.name}.none` };
      await p.create(
        ...Object.entries(classes).map(([name, storageClassName]) => claim(name, '1Gi', { storageClassName })),
        claim('large', '9Gi', { storageClassName: local }),
      );
      await p.settle();
      await p.create(...['now', 'later', 'local', 'large', 'absent'].map((name) => using(name, name)));
      await p.settle();
    },
  },
  'volume-ephemeral': {
    async play(p) {
      const metadata = { labels: { a: 'b' }, annotations: { c: 'd' } };
      const volumes = [{ name: 'data', ephemeral: { volumeClaimTemplate: { metadata, spec: claimSpec('1Gi') } } }];
      await p.create(claim('foreign-data', '1Gi'));
      await p.settle();
      await p.create(
        pod('own', 'a', { volumes, nodeName: 'shared', ...containers('pending') }),
        pod('foreign', 'a', { volumes }),
      );
      await p.settle();
      await p.delete('Pod/own');
      await p.settle('PersistentVolumeClaim own-data');
    },
  },
  'volume-attachment': {
    alone: true,
    async play(p) {
      const a = `${p.name}.a`;
      const b = `${p.name}.b`;
      const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
      for (const name of [a, b]) {
        await p.create(node(name));
        await p.patch(`Node/${name}`, { metadata: { annotations } });
      }
      await p.create(volume(p, 'disk', '1Gi'));
      await p.settle();
      await p.create(claim('data', '1Gi', { storageClassName: p.name }));
      await p.settle();
      for (const [name, nodeName] of Object.entries({ first: a, second: b })) {
        await p.create(using(name, 'data', { nodeName }));
        await p.settle();
      }
    },
  },
  'volume-ephemeral-foreground': {
    async play(p) {
      const volumes = [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claimSpec('1Gi') } } }];
      await p.create(claim('foreign-data', '1Gi'));
      await p.create(...['own', 'foreign'].map((name) => pod(name, 'a', { volumes, nodeName: 'shared' })));
      await p.settle('PersistentVolumeClaim own-data:status.phase=Pending');
      await p.delete('Pod/own', { propagationPolicy: 'Foreground' });
      await p.delete('PersistentVolumeClaim/foreign-data');
      await p.settle('Pod own');
    },
  },
};
