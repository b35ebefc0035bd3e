// Validation of the volume sources that pods and PersistentVolumes share.
// Upstream: pkg/apis/core/validation/validation.go, validateVolumeSource.
import type { CSIVolumeSource, HostPathVolumeSource, ISCSIVolumeSource, NFSVolumeSource } from '@wherry/api';
import { type ErrorList, invalid, notSupported, required, tooLong } from '../../validation/errors.ts';
import {
  validateDnsLabel,
  validateRange,
  validateRequired,
  validateSupported,
  validateWith,
} from '../../validation/fields.ts';
import { caselessSubdomain, dns1123Subdomain } from '../../validation/names.ts';
import { validateNoBacksteps } from '../../validation/paths.ts';

/** Any volume source, read by field name. */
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
const CSI_DRIVER_NAME_LENGTH_MAX = 63;

export function validateHostPath(errors: ErrorList, source: HostPathVolumeSource, path: string): void {
  if (!validateRequired(errors, source.path, `${path}.path`)) {
    return;
  }
  validateNoBacksteps(errors, source.path, `${path}.path`);
  validateSupported(errors, source.type, hostPathTypes, `${path}.type`);
}

export function validateNfs(errors: ErrorList, source: NFSVolumeSource, path: string): void {
  validateRequired(errors, source.server, `${path}.server`);
  validateRequired(errors, source.path, `${path}.path`);
  if (!source.path.startsWith('/')) {
    errors.push(invalid(`${path}.path`, source.path, 'must be an absolute path'));
  }
}

export function validateCsiDriverName(errors: ErrorList, name: string, path: string): void {
  if (!validateRequired(errors, name, path)) {
    return;
  }
  if (name.length > CSI_DRIVER_NAME_LENGTH_MAX) {
    errors.push(tooLong(path, CSI_DRIVER_NAME_LENGTH_MAX));
  }
  for (const message of dns1123Subdomain(name.toLowerCase())) {
    errors.push(invalid(path, name, message));
  }
}

/** The same rule, with the messages that it has where upstream declares it in tags of the field. */
export function validateDeclaredDriverName(errors: ErrorList, name: string, path: string): void {
  if (!validateRequired(errors, name, path)) {
    return;
  }
  validateWith(errors, caselessSubdomain, name, path);
  if (name.length > CSI_DRIVER_NAME_LENGTH_MAX) {
    errors.push(tooLong(path, CSI_DRIVER_NAME_LENGTH_MAX, 'character'));
  }
}

export function validateInlineCsi(errors: ErrorList, source: CSIVolumeSource, path: string): void {
  validateCsiDriverName(errors, source.driver, `${path}.driver`);
  const secret = source.nodePublishSecretRef;
  if (secret === undefined) {
    return;
  }
  if (validateRequired(errors, secret.name, `${path}.nodePublishSecretRef.name`)) {
    // Upstream omits `nodePublishSecretRef` from this path.
    validateWith(errors, dns1123Subdomain, secret.name ?? '', `${path}.name`);
  }
}

export function validateIscsi(
  errors: ErrorList,
  source: Omit<ISCSIVolumeSource, 'secretRef'> & { readonly secretRef?: unknown },
  path: string,
  schemeProblem = 'must be valid format starting with iqn, eui, or naa',
): void {
  validateRequired(errors, source.targetPortal, `${path}.targetPortal`);
  if (validateRequired(errors, source.iqn, `${path}.iqn`)) {
    validateInitiator(errors, source.iqn, `${path}.iqn`, schemeProblem);
  }
  validateRange(errors, source.lun, 0, 255, `${path}.lun`);
  const usesChap = source.chapAuthDiscovery === true || source.chapAuthSession === true;
  if (usesChap && source.secretRef === undefined) {
    errors.push(required(`${path}.secretRef`));
  }
  if (source.initiatorName !== undefined) {
    validateInitiator(errors, source.initiatorName, `${path}.initiatorname`, schemeProblem);
  }
}

/** The required fields of the in-tree cloud and storage array plugins, which Wherry validates but cannot mount. */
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

export type VendorSource = keyof typeof requiredFields;

export function validateVendorSource(errors: ErrorList, kind: VendorSource, source: Source, path: string): void {
  for (const field of requiredFields[kind]) {
    const value = source[field];
    const isMissing = value === undefined || value === '' || (Array.isArray(value) && value.length === 0);
    if (isMissing) {
      errors.push(required(`${path}.${field}`, field === 'registry' ? REGISTRY_MESSAGE : ''));
    }
  }
  const { options, partition } = source;
  if (typeof partition === 'number' && (partition < 0 || partition > 255)) {
    // Upstream's message omits 0, which is valid and means the whole disk.
    errors.push(invalid(`${path}.partition`, partition, 'must be between 1 and 255, inclusive'));
  }
  if (kind === 'flexVolume') {
    validateFlexOptions(errors, Object.keys(options ?? {}), path);
  }
  if (kind === 'quobyte') {
    validateRegistries(errors, String(source['registry'] ?? ''), `${path}.registry`);
  }
  if (kind === 'azureDisk') {
    validateAzureDisk(errors, source, path);
  }
  if (kind === 'azureFile' && source['secretNamespace'] === '') {
    errors.push(required(`${path}.secretNamespace`));
  }
  if (kind === 'storageos') {
    for (const field of ['volumeName', 'volumeNamespace'] as const) {
      const name = source[field];
      if (typeof name === 'string' && name !== '') {
        validateDnsLabel(errors, name, `${path}.${field}`);
      }
    }
  }
  if ((kind === 'storageos' || kind === 'cinder') && source['secretRef'] !== undefined) {
    const { name } = source['secretRef'] as { readonly name?: string };
    validateRequired(errors, name, `${path}.secretRef.name`);
  }
}

function validateRegistries(errors: ErrorList, value: string, path: string): void {
  const isPair = (text: string): boolean => /^(?:[^:[\]]*|\[[^[\]]*\]):[^:[\]]*$/.test(text);
  if (value !== '' && !value.split(',').every(isPair)) {
    errors.push(invalid(path, value, REGISTRY_MESSAGE));
  }
}

const cachingModes = ['None', 'ReadOnly', 'ReadWrite'];
const diskKinds = ['Dedicated', 'Managed', 'Shared'];
const MANAGED_DISK = '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
const BLOB_DISK = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';

function validateAzureDisk(errors: ErrorList, source: Source, path: string): void {
  const { cachingMode, diskURI, kind } = source as Readonly<Record<string, string | undefined>>;
  validateSupported(errors, cachingMode, cachingModes, `${path}.cachingMode`);
  validateSupported(errors, kind, diskKinds, `${path}.kind`);
  const prefix = kind === 'Managed' ? '/subscriptions/' : 'https://';
  const form = kind === 'Managed' ? MANAGED_DISK : BLOB_DISK;
  if (diskURI?.startsWith(prefix) !== true) {
    errors.push(notSupported(`${path}.diskURI`, diskURI ?? '', [form]));
  }
}

const REGISTRY_MESSAGE = 'must be a host:port pair or multiple pairs separated by commas';

function validateFlexOptions(errors: ErrorList, keys: readonly string[], path: string): void {
  for (const key of keys) {
    if (!/\.(kubernetes|k8s)\.io$/.test(`.${key.split('/')[0]?.toLowerCase()}`)) {
      continue;
    }
    errors.push(invalid(`${path}.options[${key}]`, key, 'kubernetes.io and k8s.io namespaces are reserved'));
  }
}

export function validateFlocker(errors: ErrorList, source: Source, path: string): void {
  if (!source['datasetName'] && !source['datasetUUID']) {
    errors.push(required(path, 'one of datasetName and datasetUUID is required'));
  }
  if (source['datasetName'] && source['datasetUUID']) {
    errors.push(invalid(path, 'resource', 'datasetName and datasetUUID can not be specified simultaneously'));
  }
  if (String(source['datasetName'] ?? '').includes('/')) {
    errors.push(invalid(`${path}.datasetName`, source['datasetName'], "must not contain '/'"));
  }
}

export function validateFibreChannel(errors: ErrorList, source: Source, path: string): void {
  const hasNames = Array.isArray(source['targetWWNs']) && source['targetWWNs'].length > 0;
  const hasIds = Array.isArray(source['wwids']) && source['wwids'].length > 0;
  if (!hasNames && !hasIds) {
    errors.push(required(`${path}.targetWWNs`, 'must specify either targetWWNs or wwids, but not both'));
  }
  if (hasNames && hasIds) {
    errors.push(
      invalid(`${path}.targetWWNs`, source['targetWWNs'], 'targetWWNs and wwids can not be specified simultaneously'),
    );
  }
  if (hasNames && source['lun'] === undefined) {
    errors.push(required(`${path}.lun`, 'lun is required if targetWWNs is specified'));
  }
  if (hasNames && typeof source['lun'] === 'number') {
    validateRange(errors, source['lun'], 0, 255, `${path}.lun`);
  }
}

const initiators = {
  iqn: /iqn\.\d{4}-\d{2}\.([a-zA-Z0-9.-]+)(:[^,;*&$|\s]+)$/,
  eui: /^eui.[a-zA-Z0-9]{16}$/,
  naa: /^naa.[a-zA-Z0-9]{32}$/,
};

function validateInitiator(errors: ErrorList, name: string, path: string, schemeProblem: string): void {
  const scheme = (['iqn', 'eui', 'naa'] as const).find((prefix) => name.startsWith(prefix));
  if (scheme === undefined) {
    errors.push(invalid(path, name, schemeProblem));
  } else if (!initiators[scheme].test(name)) {
    errors.push(invalid(path, name, 'must be valid format'));
  }
}
