import { imageOf } from '../images.ts';
import { emptyRegistry, scratch } from '../nodes.ts';
import {
  type Cases,
  deleted,
  type Fields,
  type PodCase,
  pod,
  running,
  type Step,
  serve,
  table,
  up,
} from '../pod-case.ts';
import { failedMount, mounted } from './volumes.ts';

/** A pod with one claim, and the volume that is bound to it. */
interface Claimed {
  /** Of the PersistentVolume. */
  readonly spec?: Fields;
  readonly annotations?: Fields;
  readonly readOnly?: boolean;
  readonly mount?: Fields;
  readonly context?: Fields;
  readonly steps?: Step[];
}

const folder = `${scratch}/CASE`;
const files = `mkdir -p ${folder}/sub; cd ${folder}; echo a >file; echo b >sub/file; chmod 600 file; ln -s /etc out; ln -s sub in`;
const onNodes = (operator: string) => ({
  required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator }] }] },
});
const local = (path = folder) => ({ local: { path }, nodeAffinity: onNodes('Exists') });
const claimSpec = { accessModes: ['ReadWriteOnce'], storageClassName: '', resources: { requests: { storage: '1Mi' } } };
const ofClaim = (readOnly = false) => ({ persistentVolumeClaim: { claimName: 'CASE', readOnly } });
const claim = (spec: Fields = {}) => ({
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'CASE' },
  spec: { ...claimSpec, ...spec },
});
const volume = (spec: Fields, annotations: Fields = {}) => ({
  kind: 'PersistentVolume',
  metadata: { name: 'CASE', annotations },
  spec: { accessModes: claimSpec.accessModes, capacity: { storage: '1Mi' }, ...spec },
});
const bound = (spec: Fields, annotations?: Fields) => [
  volume({ claimRef: { namespace: 'NAMESPACE', name: 'CASE' }, ...spec }, annotations),
  claim({
    volumeName: 'CASE',
    volumeMode: spec['volumeMode'],
    accessModes: spec['accessModes'] ?? claimSpec.accessModes,
  }),
];
/** Also prints the user's groups, and the requests that the CSI driver recorded. */
const inspecting = (source: Fields, { mount, context, steps }: Claimed): PodCase =>
  mounted(
    source,
    mount,
    { securityContext: context },
    steps,
    'id -G; cat /v/.stage /v/.publish 2>/dev/null | sed "s/,$//" | sort;',
  );
const claimed =
  (source: Fields) =>
  (row: Claimed): PodCase => ({
    ...inspecting(ofClaim(row.readOnly), row),
    before: files,
    objects: bound({ ...source, ...row.spec }, row.annotations),
  });

const fsGroup = { fsGroup: 77 };
const uses: Readonly<Record<string, Claimed>> = {
  plain: {},
  'read-only': { readOnly: true },
  'read-only-mount': { mount: { readOnly: true }, context: fsGroup },
  'sub-path': { mount: { subPath: 'sub' } },
  'sub-path-new': { mount: { subPath: 'new/er' }, context: fsGroup },
  fsgroup: { context: fsGroup },
  'fsgroup-read-only': { readOnly: true, context: fsGroup },
};
const failing = (spec: Fields): Claimed => ({ spec, steps: [failedMount] });

const device = `${folder}.device`;
/** A loop device that starts with a line of text. */
const disk = `echo start >${folder}.disk; truncate -s 8M ${folder}.disk; ln -s "$(losetup --find --show ${folder}.disk)" ${device}`;
const asDevice = (source: Fields, steps?: Step[]) =>
  pod(
    'exec 2>&1; stat -c "%F %a %u:%g" /dev/v; head -n 1 /dev/v; echo x >/dev/v && echo written',
    { volumeDevices: [{ name: 'v', devicePath: '/dev/v' }] },
    { volumes: [{ name: 'v', ...source }] },
    steps,
  );
const block = { ...local(device), volumeMode: 'Block' };

export const persistent: Cases = {
  ...table('local', uses, claimed(local())),
  ...table('host-volume', uses, claimed({ hostPath: { path: folder } })),
  ...table<Claimed>(
    'local',
    {
      'sub-path-file': { mount: { subPath: 'file' } },
      'sub-path-link': { mount: { subPath: 'in' } },
      'sub-path-link-out': { mount: { subPath: 'out' } },
      'root-mismatch': { context: { ...fsGroup, fsGroupChangePolicy: 'OnRootMismatch' } },
      'annotated-group': { annotations: { 'pv.beta.kubernetes.io/gid': '88' } },
      'mount-options': { spec: { mountOptions: ['noexec', 'nosuid'] } },
      'mount-options-sub-path': { spec: { mountOptions: ['noexec'] }, mount: { subPath: 'sub' }, context: fsGroup },
      'mount-options-ro': { spec: { mountOptions: ['ro'] } },
      'one-pod': { spec: { accessModes: ['ReadWriteOncePod'] } },
      'many-readers': { spec: { accessModes: ['ReadOnlyMany'] }, context: fsGroup },
      absent: failing(local(`${folder}/absent`)),
      file: { spec: local(`${folder}/file`), steps: [{ event: '^(FailedMount|Started)' }] },
      'other-node': failing({ nodeAffinity: onNodes('DoesNotExist') }),
    },
    claimed(local()),
  ),
  'host-volume-created': claimed({ hostPath: { path: `${folder}/new`, type: 'DirectoryOrCreate' } })({}),
  'host-volume-untyped': claimed({ hostPath: { path: `${folder}/new` } })({}),
  'host-volume-absent': claimed({})(failing({ hostPath: { path: `${folder}/absent`, type: 'Directory' } })),
  'device-raw': { ...asDevice(ofClaim()), before: disk, objects: bound(block) },
  'device-read-only': { ...asDevice(ofClaim(true)), before: disk, objects: bound(block) },
  'device-formatted': { ...claimed(local(device))({ context: fsGroup }), before: disk },
  'device-mounted': claimed(block)({ steps: [failedMount] }),
  'device-of-files': { ...asDevice(ofClaim(), [failedMount]), before: files, objects: bound(local()) },
  'claim-absent': mounted(ofClaim(), {}, {}, [failedMount]),
  'claim-unbound': { ...mounted(ofClaim(), {}, {}, [failedMount]), objects: [claim({ storageClassName: 'none' })] },
  'claim-ephemeral': {
    ...mounted({ ephemeral: { volumeClaimTemplate: { spec: { ...claimSpec, storageClassName: 'CASE' } } } }),
    before: files,
    objects: [volume({ ...local(), storageClassName: 'CASE' })],
  },
};

const driver = (name: string, fields: Fields = {}, attributes: Fields = {}) => ({
  csi: { driver: `${name}.wherry.test`, volumeAttributes: { record: 'true', ...attributes }, ...fields },
});
const stored = (name: string, fields: Fields = {}, attributes: Fields = {}) =>
  driver(name, { volumeHandle: 'CASE', ...fields }, attributes);
const secret = (name: string) => ({ name, namespace: 'NAMESPACE' });
const ext4 = stored('plain', { fsType: 'ext4' });

export const csi: Cases = {
  ...table('csi', uses, claimed(ext4)),
  ...table<Claimed>(
    'csi',
    {
      'read-only-volume': { spec: stored('plain', { fsType: 'ext4', readOnly: true }), context: fsGroup },
      'fsgroup-no-type': { spec: stored('plain'), context: fsGroup },
      'fsgroup-shared': { spec: { accessModes: ['ReadWriteMany'] }, context: fsGroup },
      'fsgroup-policy': { spec: { ...stored('inline'), accessModes: ['ReadWriteMany'] }, context: fsGroup },
      'one-pod': { spec: { accessModes: ['ReadWriteOncePod'] }, context: fsGroup },
      'many-readers': { spec: { accessModes: ['ReadOnlyMany', 'ReadWriteOnce'] } },
      'mount-options': { spec: { mountOptions: ['noatime', 'a=b'] } },
      secrets: {
        spec: stored('plain', { nodeStageSecretRef: secret('secret'), nodePublishSecretRef: secret('secret') }),
      },
      'stage-secret-absent': failing(stored('plain', { nodeStageSecretRef: secret('absent') })),
      'publish-secret-absent': failing(stored('plain', { nodePublishSecretRef: secret('absent') })),
      'stage-fails': failing(stored('plain', {}, { fail: 'stage' })),
      'publish-fails': failing(stored('plain', {}, { fail: 'publish' })),
    },
    claimed(ext4),
  ),
  'csi-deleted': {
    ...pod(serve, { volumeMounts: [{ name: 'v', mountPath: '/v' }] }, { volumes: [{ name: 'v', ...ofClaim() }] }, [
      running,
      up,
      deleted,
    ]),
    objects: bound(ext4),
  },
  'inline-plain': inspecting(driver('inline'), {}),
  'inline-fsgroup': inspecting(driver('inline', { fsType: 'xfs' }), { context: fsGroup }),
  'inline-read-only': inspecting(driver('inline', { readOnly: true }), { context: fsGroup }),
  'inline-secret': inspecting(driver('inline', { nodePublishSecretRef: { name: 'secret' } }), {}),
  'inline-fails': inspecting(driver('inline', {}, { fail: 'publish' }), { steps: [failedMount] }),
  'inline-unsupported': inspecting(driver('plain'), { steps: [failedMount] }),
  'inline-no-driver': inspecting(driver('absent'), { steps: [failedMount] }),
};

const ofImage = (reference = imageOf('plain'), pullPolicy = 'Never') => ({
  name: 'v',
  image: { reference, pullPolicy },
});
const imageVolume = (source: Fields): PodCase => ({
  ...pod(
    'exec 2>&1; ls /v; cat /v/home/app/file; touch /v/x; /v/bin/busybox echo executed; true',
    { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    { volumes: [source], securityContext: fsGroup },
  ),
  containerd2: true,
});

export const imageVolumes: Cases = table(
  'image-volume',
  {
    plain: ofImage(),
    present: ofImage(imageOf('settings'), 'IfNotPresent'),
    never: ofImage(`${emptyRegistry}/absent:1`),
    invalid: ofImage('Not/Valid:'),
  },
  imageVolume,
);
