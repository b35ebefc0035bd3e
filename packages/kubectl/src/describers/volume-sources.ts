// The source of a pod's volume or of a PersistentVolume. The two have fields of the same names, with few differences.
import type { PersistentVolumeSpec, SecretReference, Volume } from '@wherry/api';
import { goText } from '@wherry/formats';
import { type Outline, shorten, sortedEntries } from './outline.ts';

const ATTRIBUTE_MAX = 140;

type Sources = Omit<Volume, 'name'> & PersistentVolumeSpec;
export type Holder = 'pod' | 'persistentVolume';
/** The rows below Type. A row whose value is undefined is left out. */
type Fields = Readonly<Record<string, string | number | boolean | undefined>>;

type Layouts = {
  readonly [Name in keyof Sources]?: readonly [
    type: string,
    fields: (source: NonNullable<Sources[Name]>, holder: Holder) => Fields,
  ];
};

const layouts: Layouts = {
  hostPath: [
    'HostPath (bare host directory volume)',
    ({ path, type = '<none>' }) => ({ Path: path, HostPathType: type }),
  ],
  emptyDir: [
    "EmptyDir (a temporary directory that shares a pod's lifetime)",
    ({ medium = '', sizeLimit = '0' }) => ({ Medium: medium, SizeLimit: sizeLimit === '0' ? '<unset>' : sizeLimit }),
  ],
  secret: [
    'Secret (a volume populated by a Secret)',
    ({ secretName = '', optional = false }) => ({ SecretName: secretName, Optional: optional }),
  ],
  configMap: [
    'ConfigMap (a volume populated by a ConfigMap)',
    ({ name = '', optional = false }) => ({ Name: name, Optional: optional }),
  ],
  persistentVolumeClaim: [
    'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    ({ claimName, readOnly = false }) => ({ ClaimName: claimName, ReadOnly: readOnly }),
  ],
  image: [
    'Image (a container image or OCI artifact)',
    ({ reference = '', pullPolicy = '' }) => ({ Reference: reference, PullPolicy: pullPolicy }),
  ],
  local: ['LocalVolume (a persistent volume backed by local storage on a node)', ({ path }) => ({ Path: path })],
  csi: [
    'CSI (a Container Storage Interface (CSI) volume source)',
    ({ driver, fsType = '', volumeHandle, readOnly = false }) => ({
      Driver: driver,
      FSType: fsType,
      VolumeHandle: volumeHandle,
      ReadOnly: readOnly,
    }),
  ],
  nfs: [
    'NFS (an NFS mount that lasts the lifetime of a pod)',
    ({ server, path, readOnly = false }) => ({ Server: server, Path: path, ReadOnly: readOnly }),
  ],
  iscsi: [
    "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)",
    (source, holder) => ({
      TargetPortal: source.targetPortal,
      IQN: source.iqn,
      Lun: source.lun ?? 0,
      ISCSIInterface: source.iscsiInterface ?? '',
      FSType: source.fsType ?? '',
      ReadOnly: source.readOnly ?? false,
      Portals: goText(source.portals ?? []),
      DiscoveryCHAPAuth: source.chapAuthDiscovery ?? false,
      SessionCHAPAuth: source.chapAuthSession ?? false,
      SecretRef: secretText(source.secretRef, holder),
      InitiatorName: source.initiatorName ?? '<none>',
    }),
  ],
  fc: [
    'FC (a Fibre Channel disk)',
    ({ targetWWNs = [], lun = '<none>', fsType = '', readOnly = false }) => ({
      TargetWWNs: targetWWNs.join(', '),
      LUN: lun,
      FSType: fsType,
      ReadOnly: readOnly,
    }),
  ],
  flexVolume: [
    'FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)',
    ({ driver, fsType = '', secretRef, readOnly = false, options = {} }, holder) => ({
      Driver: driver,
      FSType: fsType,
      SecretRef: secretText(secretRef, holder),
      ReadOnly: readOnly,
      Options: goText(options),
    }),
  ],
  gitRepo: [
    'GitRepo (a volume that is pulled from git when the pod is created)',
    ({ repository, revision = '' }) => ({ Repository: repository, Revision: revision }),
  ],
  awsElasticBlockStore: [
    'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    ({ volumeID, fsType = '', partition = 0, readOnly = false }) => ({
      VolumeID: volumeID,
      FSType: fsType,
      Partition: partition,
      ReadOnly: readOnly,
    }),
  ],
  gcePersistentDisk: [
    'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    ({ pdName, fsType = '', partition = 0, readOnly = false }) => ({
      PDName: pdName,
      FSType: fsType,
      Partition: partition,
      ReadOnly: readOnly,
    }),
  ],
  azureDisk: [
    'AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)',
    ({ diskName, diskURI, kind, fsType, cachingMode, readOnly }) => ({
      DiskName: diskName,
      DiskURI: diskURI,
      Kind: kind,
      FSType: fsType,
      CachingMode: cachingMode,
      ReadOnly: readOnly,
    }),
  ],
  azureFile: [
    'AzureFile (an Azure File Service mount on the host and bind mount to the pod)',
    ({ secretName, secretNamespace = '', shareName, readOnly = false }, holder) => ({
      SecretName: secretName,
      SecretNamespace: holder === 'pod' ? undefined : secretNamespace,
      ShareName: shareName,
      ReadOnly: readOnly,
    }),
  ],
  cephfs: [
    "CephFS (a CephFS mount on the host that shares a pod's lifetime)",
    ({ monitors, path = '', user = '', secretFile = '', secretRef, readOnly = false }, holder) => ({
      Monitors: goText(monitors),
      Path: path,
      User: user,
      SecretFile: secretFile,
      SecretRef: secretText(secretRef, holder),
      ReadOnly: readOnly,
    }),
  ],
  rbd: [
    "RBD (a Rados Block Device mount on the host that shares a pod's lifetime)",
    ({ monitors, image, fsType = '', pool, user, keyring, secretRef, readOnly = false }, holder) => ({
      CephMonitors: goText(monitors),
      RBDImage: image,
      FSType: fsType,
      RBDPool: pool,
      RadosUser: user,
      Keyring: keyring,
      SecretRef: secretText(secretRef, holder),
      ReadOnly: readOnly,
    }),
  ],
  cinder: [
    'Cinder (a Persistent Disk resource in OpenStack)',
    ({ volumeID, fsType = '', readOnly = false, secretRef }, holder) => ({
      VolumeID: volumeID,
      FSType: fsType,
      ReadOnly: readOnly,
      SecretRef: secretText(secretRef, holder),
    }),
  ],
  flocker: [
    'Flocker (a Flocker volume mounted by the Flocker agent)',
    ({ datasetName = '', datasetUUID = '' }) => ({ DatasetName: datasetName, DatasetUUID: datasetUUID }),
  ],
  glusterfs: [
    "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)",
    ({ endpoints, endpointsNamespace = '<unset>', path, readOnly = false }, holder) => ({
      EndpointsName: endpoints,
      EndpointsNamespace: holder === 'pod' ? undefined : endpointsNamespace,
      Path: path,
      ReadOnly: readOnly,
    }),
  ],
  photonPersistentDisk: [
    'PhotonPersistentDisk (a Persistent Disk resource in photon platform)',
    ({ pdID, fsType = '' }) => ({ PdID: pdID, FSType: fsType }),
  ],
  portworxVolume: ['PortworxVolume (a Portworx Volume resource)', ({ volumeID }) => ({ VolumeID: volumeID })],
  quobyte: [
    "Quobyte (a Quobyte mount on the host that shares a pod's lifetime)",
    ({ registry, volume, readOnly = false }) => ({ Registry: registry, Volume: volume, ReadOnly: readOnly }),
  ],
  scaleIO: [
    'ScaleIO (a persistent volume backed by a block device in ScaleIO)',
    (source, holder) => ({
      Gateway: source.gateway,
      System: source.system,
      'Protection Domain': source.protectionDomain ?? '',
      'Storage Pool': source.storagePool ?? '',
      'Storage Mode': source.storageMode ?? '',
      VolumeName: source.volumeName ?? '',
      SecretName: holder === 'pod' ? undefined : (source.secretRef?.name ?? ''),
      SecretNamespace: holder === 'pod' ? undefined : (source.secretRef?.namespace ?? ''),
      FSType: source.fsType ?? '',
      ReadOnly: source.readOnly ?? false,
    }),
  ],
  storageos: [
    'StorageOS (a StorageOS Persistent Disk resource)',
    ({ volumeName = '', volumeNamespace = '', fsType = '', readOnly = false }) => ({
      VolumeName: volumeName,
      VolumeNamespace: volumeNamespace,
      FSType: fsType,
      ReadOnly: readOnly,
    }),
  ],
  vsphereVolume: [
    'vSphereVolume (a Persistent Disk resource in vSphere)',
    ({ volumePath, fsType = '', storagePolicyName = '' }) => ({
      VolumePath: volumePath,
      FSType: fsType,
      StoragePolicyName: storagePolicyName,
    }),
  ],
};

/** @returns false for a source that has no layout here */
export function describeSource(outline: Outline, volume: Volume | PersistentVolumeSpec, holder: Holder): boolean {
  const sources = volume as Sources;
  const name = (Object.keys(layouts) as (keyof Sources)[]).find((each) => sources[each] !== undefined);
  if (name === undefined) {
    return false;
  }
  const [type, fieldsOf] = layouts[name] as readonly [string, (source: unknown, holder: Holder) => Fields];
  outline.field('Type', type);
  for (const [label, value] of Object.entries(fieldsOf(sources[name], holder))) {
    // kubectl leaves out this label's colon.
    if (label === 'ISCSIInterface') {
      outline.row(label, String(value));
    } else {
      outline.field(label, value);
    }
  }
  if (sources.csi !== undefined) {
    const attributes = sortedEntries(sources.csi.volumeAttributes);
    const [first, ...more] = attributes.map(([key, value]) => shorten(`${key}=${value}`, ATTRIBUTE_MAX));
    outline.field('VolumeAttributes', first === undefined ? '<none>' : `    ${first}`);
    for (const line of more) {
      outline.inner('    ').row('', `    ${line}`);
    }
  }
  return true;
}

/** Formats the reference as Go prints it. */
function secretText(reference: SecretReference | undefined, holder: Holder): string {
  if (reference === undefined) {
    return 'nil';
  }
  const { name = '', namespace = '' } = reference;
  return holder === 'pod'
    ? `&LocalObjectReference{Name:${name},}`
    : `&SecretReference{Name:${name},Namespace:${namespace},}`;
}
