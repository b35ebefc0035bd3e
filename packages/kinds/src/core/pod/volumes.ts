// Upstream: pkg/apis/core/validation/validation.go, ValidateVolumes.
import type {
  ConfigMapVolumeSource,
  DownwardAPIVolumeSource,
  EphemeralVolumeSource,
  ImageVolumeSource,
  SecretVolumeSource,
  Volume,
} from '@wherry/api';
import { duplicate, type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import { validateDnsLabel, validateOneOf, validateRequired } from '../../validation/fields.ts';
import { dns1123Subdomain } from '../../validation/names.ts';
import { validateDescendingPath } from '../../validation/paths.ts';
import { isNegativeQuantity } from '../../validation/quantities.ts';
import { validateClaimTemplate } from '../volume/claim-spec.ts';
import {
  type VendorSource,
  validateFibreChannel,
  validateFlocker,
  validateHostPath,
  validateInlineCsi,
  validateIscsi,
  validateNfs,
  validateVendorSource,
} from '../volume/sources.ts';
import { validateDownwardFile, validateKeysToPaths, validateMode } from './files.ts';
import type { VolumesByName } from './mounts.ts';
import { validateProjected } from './projected.ts';

const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const ISCSI_NAME_LENGTH_MAX = 64;

type SourceField = Exclude<keyof Volume, 'name'>;
type Validator<F extends SourceField> = (errors: ErrorList, source: NonNullable<Volume[F]>, path: string) => void;
type Validators = { readonly [F in SourceField]: Validator<F> };

/** The validators are in upstream's order, which decides which of two sources is reported as the extra one. */
const validators: Validators = {
  emptyDir: (errors, source, path) => {
    if (source.sizeLimit === undefined || !isNegativeQuantity(source.sizeLimit)) {
      return;
    }
    errors.push(forbidden(`${path}.sizeLimit`, 'SizeLimit field must be a valid resource quantity'));
  },
  hostPath: validateHostPath,
  gitRepo: (errors, source, path) => {
    validateRequired(errors, source.repository, `${path}.repository`);
    if (source.directory) {
      validateDescendingPath(errors, source.directory, `${path}.directory`);
    }
  },
  gcePersistentDisk: other('gcePersistentDisk'),
  awsElasticBlockStore: other('awsElasticBlockStore'),
  secret: validateSecret,
  nfs: validateNfs,
  iscsi: validateIscsi,
  glusterfs: other('glusterfs'),
  flocker: (errors, source, path) => validateFlocker(errors, { ...source }, path),
  persistentVolumeClaim: (errors, source, path) => {
    validateRequired(errors, source.claimName, `${path}.claimName`);
  },
  rbd: other('rbd'),
  cinder: other('cinder'),
  cephfs: other('cephfs'),
  quobyte: other('quobyte'),
  downwardAPI: validateDownwardApi,
  fc: (errors, source, path) => validateFibreChannel(errors, { ...source }, path),
  flexVolume: other('flexVolume'),
  configMap: validateConfigMap,
  azureFile: other('azureFile'),
  vsphereVolume: other('vsphereVolume'),
  photonPersistentDisk: other('photonPersistentDisk'),
  portworxVolume: other('portworxVolume'),
  azureDisk: other('azureDisk'),
  storageos: other('storageos'),
  projected: validateProjected,
  scaleIO: other('scaleIO'),
  csi: validateInlineCsi,
  ephemeral: validateEphemeral,
  image: validateImageVolume,
};

const sourceFields = Object.keys(validators) as SourceField[];
/** Upstream's error paths for a second source, where they differ from the field name (`downwarAPI` is its typo). */
const secondSourcePaths: Readonly<Partial<Record<SourceField, string>>> = {
  cephfs: 'cephFS',
  downwardAPI: 'downwarAPI',
};

/** Upstream's error paths for a source's own fields, where they differ from the field name. */
const sourcePaths: Readonly<Partial<Record<SourceField, string>>> = { gcePersistentDisk: 'persistentDisk' };

const noVolumes: VolumesByName = new Map();

/** Validates `spec.volumes` and returns the valid ones by name. `podName` is undefined in a template. */
export function validateVolumes(
  errors: ErrorList,
  volumes: readonly Volume[] | undefined,
  podName: string | undefined,
  path: string,
): VolumesByName {
  if (volumes === undefined || volumes.length === 0) {
    return noVolumes;
  }
  const byName = new Map<string, Volume>();
  for (let i = 0; i < volumes.length; i++) {
    const volume = volumes[i];
    if (volume === undefined) {
      continue;
    }
    const at = `${path}[${i}]`;
    const before = errors.length;
    validateSource(errors, volume, podName, at);
    if (validateRequired(errors, volume.name, `${at}.name`)) {
      validateDnsLabel(errors, volume.name, `${at}.name`);
    }
    if (byName.has(volume.name)) {
      errors.push(duplicate(`${at}.name`, volume.name));
    }
    if (errors.length === before) {
      byName.set(volume.name, volume);
    }
    if (volume.persistentVolumeClaim !== undefined && podName) {
      validateNotEphemeralClaim(errors, volume.persistentVolumeClaim.claimName, volumes, podName, at);
    }
  }
  return byName;
}

function validateSource(errors: ErrorList, volume: Volume, podName: string | undefined, path: string): void {
  let count = 0;
  for (const field of sourceFields) {
    if (volume[field] === undefined) {
      continue;
    }
    count++;
    if (count === 1) {
      validateSourceField(errors, volume, field, `${path}.${sourcePaths[field] ?? field}`);
    } else {
      errors.push(forbidden(`${path}.${secondSourcePaths[field] ?? field}`, 'may not specify more than 1 volume type'));
    }
  }
  if (count === 0) {
    errors.push(required(path, 'must specify a volume type'));
  }
  if (volume.image !== undefined && count === 1) {
    validateRequired(errors, volume.image.reference, `${path}.image.reference`);
  }
  const target = volume.iscsi;
  if (target?.initiatorName !== undefined && `${volume.name}:${target.targetPortal}`.length > ISCSI_NAME_LENGTH_MAX) {
    const detail =
      'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.';
    errors.push(invalid(`${path}.name`, volume.name, detail));
  }
  if (volume.ephemeral !== undefined && podName && volume.name) {
    const claimName = `${podName}-${volume.name}`;
    for (const message of dns1123Subdomain(claimName)) {
      errors.push(invalid(`${path}.name`, volume.name, `PVC name "${claimName}": ${message}`));
    }
  }
}

function validateSourceField<F extends SourceField>(errors: ErrorList, volume: Volume, field: F, path: string): void {
  const source = volume[field];
  if (source !== undefined) {
    validators[field](errors, source, path);
  }
}

/** A volume may not refer to the claim that is created for a generic ephemeral volume of the same pod. */
function validateNotEphemeralClaim(
  errors: ErrorList,
  claimName: string,
  volumes: readonly Volume[],
  podName: string,
  path: string,
): void {
  if (!volumes.some(({ ephemeral, name }) => ephemeral !== undefined && claimName === `${podName}-${name}`)) {
    return;
  }
  const detail = 'must not reference a PVC that gets created for an ephemeral volume';
  errors.push(invalid(`${path}.persistentVolumeClaim.claimName`, claimName, detail));
}

function validateSecret(errors: ErrorList, source: SecretVolumeSource, path: string): void {
  validateRequired(errors, source.secretName, `${path}.secretName`);
  validateMode(errors, source.defaultMode, `${path}.defaultMode`);
  validateKeysToPaths(errors, source.items, `${path}.items`);
}

function validateConfigMap(errors: ErrorList, source: ConfigMapVolumeSource, path: string): void {
  validateRequired(errors, source.name, `${path}.name`);
  validateMode(errors, source.defaultMode, `${path}.defaultMode`);
  validateKeysToPaths(errors, source.items, `${path}.items`);
}

function validateDownwardApi(errors: ErrorList, source: DownwardAPIVolumeSource, path: string): void {
  validateMode(errors, source.defaultMode, `${path}.defaultMode`);
  // Upstream omits the item's index from the path.
  for (const file of source.items ?? []) {
    validateDownwardFile(errors, file, path);
  }
}

function validateEphemeral(errors: ErrorList, source: EphemeralVolumeSource, path: string): void {
  const template = source.volumeClaimTemplate;
  if (template === undefined) {
    errors.push(required(`${path}.volumeClaimTemplate`));
  } else {
    validateClaimTemplate(errors, template, `${path}.volumeClaimTemplate`);
  }
}

function validateImageVolume(errors: ErrorList, source: ImageVolumeSource, path: string): void {
  validateOneOf(errors, source.pullPolicy, pullPolicies, `${path}.pullPolicy`);
}

function other(kind: VendorSource): (errors: ErrorList, source: object, path: string) => void {
  return (errors, source, path) => validateVendorSource(errors, kind, { ...source }, path);
}
