// Rules of single volume sources, shared by the volumes of pods and by PersistentVolumes.
import type { CSIVolumeSource, HostPathVolumeSource, ISCSIVolumeSource, NFSVolumeSource } from '@wherry/api';
import { checkDnsLabel, checkName, checkRange, checkRequired, checkSupported } from '../../validation/common.ts';
import { type Findings, invalid, notSupported, required, tooLong } from '../../validation/errors.ts';
import { dns1123Subdomain } from '../../validation/names.ts';
import { checkNoBacksteps } from '../../validation/paths.ts';

/** A source read by field name: which of its many shapes it has is the table's business. */
export type Source = Readonly<Record<string, unknown>>;

const hostPathTypes = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];
const csiDriverNameLengthMax = 63;

export function checkHostPath(findings: Findings, source: HostPathVolumeSource, path: string): void {
  if (!checkRequired(findings, source.path, `${path}.path`)) return;
  checkNoBacksteps(findings, source.path, `${path}.path`);
  checkSupported(findings, source.type, hostPathTypes, `${path}.type`);
}

export function checkNfs(findings: Findings, source: NFSVolumeSource, path: string): void {
  checkRequired(findings, source.server, `${path}.server`);
  checkRequired(findings, source.path, `${path}.path`);
  if (!source.path.startsWith('/')) findings.push(invalid(`${path}.path`, source.path, 'must be an absolute path'));
}

export function checkCsiDriverName(findings: Findings, name: string, path: string): void {
  checkRequired(findings, name, path);
  if (name.length > csiDriverNameLengthMax) findings.push(tooLong(path, '', csiDriverNameLengthMax));
  for (const message of dns1123Subdomain(name.toLowerCase())) findings.push(invalid(path, name, message));
}

export function checkInlineCsi(findings: Findings, source: CSIVolumeSource, path: string): void {
  checkCsiDriverName(findings, source.driver, `${path}.driver`);
  const secret = source.nodePublishSecretRef;
  if (secret === undefined) return;
  if (checkRequired(findings, secret.name, `${path}.nodePublishSecretRef.name`)) {
    // Upstream leaves out the reference in this path.
    checkName(findings, dns1123Subdomain, secret.name ?? '', `${path}.name`);
  }
}

export function checkIscsi(
  findings: Findings,
  source: Omit<ISCSIVolumeSource, 'secretRef'> & { readonly secretRef?: unknown },
  path: string,
  schemeProblem = 'must be valid format starting with iqn, eui, or naa',
): void {
  checkRequired(findings, source.targetPortal, `${path}.targetPortal`);
  if (checkRequired(findings, source.iqn, `${path}.iqn`)) {
    checkInitiator(findings, source.iqn, `${path}.iqn`, schemeProblem);
  }
  checkRange(findings, source.lun, 0, 255, `${path}.lun`);
  const usesChap = source.chapAuthDiscovery === true || source.chapAuthSession === true;
  if (usesChap && source.secretRef === undefined) findings.push(required(`${path}.secretRef`, ''));
  if (source.initiatorName !== undefined) {
    checkInitiator(findings, source.initiatorName, `${path}.initiatorname`, schemeProblem);
  }
}

/** For sources of clouds and arrays that nobody here can mount: their required fields and the simple rules. */
const requiredFields = {
  gcePersistentDisk: ['pdName'],
  awsElasticBlockStore: ['volumeID'],
  glusterfs: ['endpoints', 'path'],
  rbd: ['monitors', 'image'],
  cinder: ['volumeID'],
  cephfs: ['monitors'],
  quobyte: ['registry', 'volume'],
  flexVolume: ['driver'],
  azureFile: ['secretName', 'shareName'],
  vsphereVolume: ['volumePath'],
  photonPersistentDisk: ['pdID'],
  portworxVolume: ['volumeID'],
  azureDisk: ['diskName', 'diskURI'],
  scaleIO: ['gateway', 'system', 'volumeName'],
  storageos: ['volumeName'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type OtherSource = keyof typeof requiredFields;

export function checkOtherSource(findings: Findings, kind: OtherSource, source: Source, path: string): void {
  for (const field of requiredFields[kind]) {
    const value = source[field];
    const isMissing = value === undefined || value === '' || (Array.isArray(value) && value.length === 0);
    if (isMissing) findings.push(required(`${path}.${field}`, field === 'registry' ? registries : ''));
  }
  const { options, partition } = source;
  if (typeof partition === 'number' && (partition < 0 || partition > 255)) {
    // Upstream's text forgets that 0 means the whole disk.
    findings.push(invalid(`${path}.partition`, partition, 'must be between 1 and 255, inclusive'));
  }
  if (kind === 'flexVolume') checkFlexOptions(findings, Object.keys(options ?? {}), path);
  if (kind === 'quobyte') checkRegistries(findings, String(source['registry'] ?? ''), `${path}.registry`);
  if (kind === 'azureDisk') checkAzureDisk(findings, source, path);
  if (kind === 'azureFile' && source['secretNamespace'] === '') findings.push(required(`${path}.secretNamespace`, ''));
  if (kind === 'storageos') {
    for (const field of ['volumeName', 'volumeNamespace'] as const) {
      const name = source[field];
      if (typeof name === 'string' && name !== '') checkDnsLabel(findings, name, `${path}.${field}`);
    }
  }
  if ((kind === 'storageos' || kind === 'cinder') && source['secretRef'] !== undefined) {
    const { name } = source['secretRef'] as { readonly name?: string };
    checkRequired(findings, name, `${path}.secretRef.name`);
  }
}

function checkRegistries(findings: Findings, value: string, path: string): void {
  const isPair = (text: string): boolean => /^(?:[^:[\]]*|\[[^[\]]*\]):[^:[\]]*$/.test(text);
  if (value !== '' && !value.split(',').every(isPair)) findings.push(invalid(path, value, registries));
}

const cachingModes = ['None', 'ReadOnly', 'ReadWrite'];
const diskKinds = ['Dedicated', 'Managed', 'Shared'];
const managedDisk = '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
const blobDisk = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';

function checkAzureDisk(findings: Findings, source: Source, path: string): void {
  const { cachingMode, diskURI, kind } = source as Readonly<Record<string, string | undefined>>;
  checkSupported(findings, cachingMode, cachingModes, `${path}.cachingMode`);
  checkSupported(findings, kind, diskKinds, `${path}.kind`);
  const [beginning, form] = kind === 'Managed' ? ['/subscriptions/', managedDisk] : ['https://', blobDisk];
  if (diskURI?.startsWith(beginning) !== true) findings.push(notSupported(`${path}.diskURI`, diskURI ?? '', [form]));
}

const registries = 'must be a host:port pair or multiple pairs separated by commas';

function checkFlexOptions(findings: Findings, keys: readonly string[], path: string): void {
  for (const key of keys) {
    if (!/\.(kubernetes|k8s)\.io$/.test(`.${key.split('/')[0]?.toLowerCase()}`)) continue;
    findings.push(invalid(`${path}.options[${key}]`, key, 'kubernetes.io and k8s.io namespaces are reserved'));
  }
}

export function checkFlocker(findings: Findings, source: Source, path: string): void {
  if (!source['datasetName'] && !source['datasetUUID']) {
    findings.push(required(path, 'one of datasetName and datasetUUID is required'));
  }
  if (source['datasetName'] && source['datasetUUID']) {
    findings.push(invalid(path, 'resource', 'datasetName and datasetUUID can not be specified simultaneously'));
  }
  if (String(source['datasetName'] ?? '').includes('/')) {
    findings.push(invalid(`${path}.datasetName`, source['datasetName'], "must not contain '/'"));
  }
}

export function checkFibreChannel(findings: Findings, source: Source, path: string): void {
  const hasNames = Array.isArray(source['targetWWNs']) && source['targetWWNs'].length > 0;
  const hasIds = Array.isArray(source['wwids']) && source['wwids'].length > 0;
  if (!hasNames && !hasIds) {
    findings.push(required(`${path}.targetWWNs`, 'must specify either targetWWNs or wwids, but not both'));
  }
  if (hasNames && hasIds) {
    findings.push(
      invalid(`${path}.targetWWNs`, source['targetWWNs'], 'targetWWNs and wwids can not be specified simultaneously'),
    );
  }
  if (hasNames && source['lun'] === undefined) {
    findings.push(required(`${path}.lun`, 'lun is required if targetWWNs is specified'));
  }
  if (hasNames && typeof source['lun'] === 'number') checkRange(findings, source['lun'], 0, 255, `${path}.lun`);
}

const initiators = {
  iqn: /iqn\.\d{4}-\d{2}\.([a-zA-Z0-9.-]+)(:[^,;*&$|\s]+)$/,
  eui: /^eui.[a-zA-Z0-9]{16}$/,
  naa: /^naa.[a-zA-Z0-9]{32}$/,
};

function checkInitiator(findings: Findings, name: string, path: string, schemeProblem: string): void {
  const scheme = (['iqn', 'eui', 'naa'] as const).find((prefix) => name.startsWith(prefix));
  if (scheme === undefined) {
    findings.push(invalid(path, name, schemeProblem));
  } else if (!initiators[scheme].test(name)) {
    findings.push(invalid(path, name, 'must be valid format'));
  }
}
