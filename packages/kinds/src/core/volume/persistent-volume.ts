// Upstream: pkg/registry/core/persistentvolume/strategy.go; pkg/apis/core/validation/validation.go,
// ValidatePersistentVolumeSpec.

import {
  type ISCSIPersistentVolumeSource,
  type PersistentVolume,
  type PersistentVolumeSpec,
  quantityValue,
  resources,
  type SecretReference,
  type VolumeNodeAffinity,
} from '@wherry/api';
import { omit } from '@wherry/formats';
import { ageColumn, nameColumn, text, UNSET, wide } from '../../strategy/columns.ts';
import { defineStrategy } from '../../strategy/define.ts';
import { schemaOf } from '../../validation/equality.ts';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import {
  FIELD_IS_IMMUTABLE,
  NOT_POSITIVE,
  validateDnsLabel,
  validateDnsSubdomain,
  validateImmutable,
  validateRequired,
  validateSupported,
} from '../../validation/fields.ts';
import { validateNoBacksteps } from '../../validation/paths.ts';
import { isNegativeQuantity, isPositiveQuantity } from '../../validation/quantities.ts';
import { validateNodeSelector } from '../scheduling/affinity.ts';
import { nodeLabelWarning, stableNodeLabels } from '../scheduling/node-labels.ts';
import { validateAccessModes, volumeModes } from './claim-spec.ts';
import {
  type Source,
  type VendorSource,
  validateCsiDriverName,
  validateFibreChannel,
  validateFlocker,
  validateHostPath,
  validateIscsi,
  validateNfs,
  validateVendorSource,
} from './sources.ts';
import { accessModesText, CLASS_ANNOTATION, classAnnotationWarning } from './texts.ts';
import { deprecatedSourceWarnings } from './warnings.ts';

const specSchema = schemaOf(resources.persistentvolumes).field('spec');
const affinitySchema = specSchema.field('nodeAffinity');

const MOUNT_OPTIONS_ANNOTATION = 'volume.beta.kubernetes.io/mount-options';
const reclaimPolicies = ['Delete', 'Recycle', 'Retain'];

type SourceField = keyof PersistentVolumeSpec & keyof typeof sourceChecks;
type Validator<F extends keyof PersistentVolumeSpec> = (
  errors: ErrorList,
  source: NonNullable<PersistentVolumeSpec[F]>,
  path: string,
) => void;

const other =
  (kind: VendorSource): ((errors: ErrorList, source: object, path: string) => void) =>
  (errors, source, path) =>
    validateVendorSource(errors, kind, { ...source }, path);

const csiSecrets = [
  'controllerPublishSecretRef',
  'controllerExpandSecretRef',
  'nodePublishSecretRef',
  'nodeExpandSecretRef',
] as const;

const sourceChecks = {
  hostPath: validateHostPath,
  gcePersistentDisk: other('gcePersistentDisk'),
  awsElasticBlockStore: other('awsElasticBlockStore'),
  glusterfs: other('glusterfs'),
  flocker: (errors: ErrorList, source: object, path: string) => validateFlocker(errors, { ...source }, path),
  nfs: validateNfs,
  rbd: other('rbd'),
  quobyte: other('quobyte'),
  cephfs: other('cephfs'),
  iscsi: (errors: ErrorList, source: ISCSIPersistentVolumeSource, path: string) =>
    validateIscsi(errors, source, path, 'must be valid format'),
  cinder: other('cinder'),
  fc: (errors: ErrorList, source: object, path: string) => validateFibreChannel(errors, { ...source }, path),
  flexVolume: other('flexVolume'),
  azureFile: other('azureFile'),
  vsphereVolume: other('vsphereVolume'),
  photonPersistentDisk: other('photonPersistentDisk'),
  portworxVolume: other('portworxVolume'),
  azureDisk: other('azureDisk'),
  scaleIO: other('scaleIO'),
  local: ((errors, source, path) => {
    if (validateRequired(errors, source.path, `${path}.path`)) {
      validateNoBacksteps(errors, source.path, `${path}.path`);
    }
  }) satisfies Validator<'local'>,
  storageos: other('storageos'),
  csi: ((errors, source, path) => {
    validateCsiDriverName(errors, source.driver, `${path}.driver`);
    validateRequired(errors, source.volumeHandle, `${path}.volumeHandle`);
    for (const field of csiSecrets) {
      if (source[field] !== undefined) {
        validateSecretReference(errors, source[field], `${path}.${field}`);
      }
    }
  }) satisfies Validator<'csi'>,
};
const sourceFields = Object.keys(sourceChecks) as SourceField[];
/** Upstream's error paths where they differ from the field name: for a second source, and for a source's own fields. */
const secondSourcePaths: Readonly<Partial<Record<SourceField, string>>> = { cephfs: 'cephFS' };
const sourcePaths: Readonly<Partial<Record<SourceField, string>>> = { gcePersistentDisk: 'persistentDisk' };

export const persistentVolumeStrategy = defineStrategy<PersistentVolume>({
  prepareForCreate: (volume, context) => ({
    ...volume,
    status: { phase: 'Pending', lastPhaseTransitionTime: context.now },
  }),
  validateObject: (errors, volume) => validateVolume(errors, volume.spec ?? {}),
  validateChange: (errors, next, old) => validateVolumeUpdate(errors, next.spec ?? {}, old.spec ?? {}),
  prepareForStatus: (next, old, context) => {
    const isNewPhase = next.status?.phase !== old.status?.phase;
    const requested = next.status?.lastPhaseTransitionTime;
    const before = old.status?.lastPhaseTransitionTime;
    const time = isNewPhase && (requested === undefined || requested === before) ? context.now : (requested ?? before);
    return time === undefined ? next : { ...next, status: { ...next.status, lastPhaseTransitionTime: time } };
  },
  warnings: volumeWarnings,
  columns: [
    nameColumn,
    text('Capacity', (volume) => volume.spec?.capacity?.['storage'] ?? '0'),
    text('Access Modes', (volume) => accessModesText(volume.spec?.accessModes)),
    text('Reclaim Policy', (volume) => volume.spec?.persistentVolumeReclaimPolicy ?? ''),
    text('Status', (volume) =>
      volume.metadata?.deletionTimestamp === undefined ? (volume.status?.phase ?? '') : 'Terminating',
    ),
    text('Claim', ({ spec }) =>
      spec?.claimRef === undefined ? '' : `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`,
    ),
    text('StorageClass', storageClass),
    text('VolumeAttributesClass', (volume) => volume.spec?.volumeAttributesClassName ?? UNSET),
    text('Reason', (volume) => volume.status?.reason ?? ''),
    ageColumn,
    wide(text('VolumeMode', (volume) => volume.spec?.volumeMode ?? UNSET)),
  ],
});

function volumeWarnings({ metadata, spec = {} }: PersistentVolume): readonly string[] {
  const warnings: string[] = [];
  if (metadata?.annotations?.[CLASS_ANNOTATION] !== undefined) {
    warnings.push(classAnnotationWarning);
  }
  if (metadata?.annotations?.[MOUNT_OPTIONS_ANNOTATION] !== undefined) {
    const advice = 'deprecated since v1.31; use "mountOptions" attribute instead';
    warnings.push(`metadata.annotations[${MOUNT_OPTIONS_ANNOTATION}]: ${advice}`);
  }
  if (spec.persistentVolumeReclaimPolicy === 'Recycle') {
    const advice =
      'The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.';
    warnings.push(`spec.persistentVolumeReclaimPolicy: ${advice}`);
  }
  for (const [index, { matchExpressions = [] }] of (spec.nodeAffinity?.required?.nodeSelectorTerms ?? []).entries()) {
    for (const [position, { key }] of matchExpressions.entries()) {
      const advice = nodeLabelWarning(key);
      const at = `spec.nodeAffinity.required.nodeSelectorTerms[${index}].matchExpressions[${position}].key`;
      if (advice !== undefined) {
        warnings.push(`${at}: ${key} is ${advice}`);
      }
    }
  }
  // Upstream warns of these two only in pods.
  const sources = omit(spec, 'flocker', 'quobyte');
  return [...warnings, ...deprecatedSourceWarnings(sources, 'spec')];
}

function validateVolume(errors: ErrorList, spec: PersistentVolumeSpec): void {
  const modes = spec.accessModes ?? [];
  if (modes.length === 0) {
    errors.push(required('spec.accessModes'));
  }
  validateAccessModes(errors, modes, 'spec.accessModes');
  const capacity = spec.capacity ?? {};
  const names = Object.keys(capacity);
  if (names.length === 0) {
    errors.push(required('spec.capacity'));
  }
  if (names.length !== 1 || names[0] !== 'storage') {
    errors.push(notSupported('spec.capacity', spec.capacity, ['storage']));
  }
  for (const name of names) {
    const quantity = capacity[name] ?? '';
    const at = `spec.capacity[${name}]`;
    if (isNegativeQuantity(quantity)) {
      errors.push(invalid(at, Math.ceil(quantityValue(quantity)), 'must be a valid resource quantity'));
    }
    if (!isPositiveQuantity(quantity)) {
      errors.push(invalid(at, quantity, NOT_POSITIVE));
    }
  }
  if (spec.persistentVolumeReclaimPolicy) {
    validateSupported(
      errors,
      spec.persistentVolumeReclaimPolicy,
      reclaimPolicies,
      'spec.persistentVolumeReclaimPolicy',
    );
  }
  validateAffinity(errors, spec);
  validateSources(errors, spec);
  if (spec.storageClassName) {
    validateDnsSubdomain(errors, spec.storageClassName, 'spec.storageClassName');
  }
  validateSupported(errors, spec.volumeMode, volumeModes, 'spec.volumeMode');
  if (spec.volumeAttributesClassName !== undefined) {
    const at = 'spec.volumeAttributesClassName';
    if (validateRequired(errors, spec.volumeAttributesClassName, at, 'an empty string is disallowed')) {
      validateDnsSubdomain(errors, spec.volumeAttributesClassName, at);
    }
    if (spec.csi === undefined) {
      errors.push(required('spec.csi', 'has to be specified when using volumeAttributesClassName'));
    }
  }
}

function validateSecretReference(errors: ErrorList, reference: SecretReference, path: string): void {
  const { name, namespace } = reference;
  if (validateRequired(errors, name, `${path}.name`)) {
    validateDnsSubdomain(errors, name ?? '', `${path}.name`);
  }
  if (validateRequired(errors, namespace, `${path}.namespace`)) {
    validateDnsLabel(errors, namespace ?? '', `${path}.namespace`);
  }
}

function validateAffinity(errors: ErrorList, spec: PersistentVolumeSpec): void {
  if (spec.nodeAffinity === undefined) {
    return;
  }
  const requiredSelector = spec.nodeAffinity.required;
  if (requiredSelector === undefined) {
    errors.push(required('spec.nodeAffinity.required', 'must specify required node constraints'));
  } else {
    validateNodeSelector(errors, requiredSelector, 'spec.nodeAffinity.required');
  }
}

function validateSources(errors: ErrorList, spec: PersistentVolumeSpec): void {
  let count = 0;
  for (const field of sourceFields) {
    const source = spec[field];
    if (source === undefined) {
      continue;
    }
    count++;
    // Each validator matches its field, which the union type cannot express.
    const validate = sourceChecks[field] as (errors: ErrorList, source: object, path: string) => void;
    if (count === 1) {
      validate(errors, source, `spec.${sourcePaths[field] ?? field}`);
      validateSourceSecret(errors, field, source as Source, `spec.${field}.secretRef`);
    } else if (field === 'flexVolume') {
      validate(errors, source, `spec.${field}`);
    } else {
      errors.push(forbidden(`spec.${secondSourcePaths[field] ?? field}`, 'may not specify more than 1 volume type'));
    }
  }
  if (count === 0) {
    errors.push(required('spec', 'must specify a volume type'));
  }
  if (count === 1 && spec.local !== undefined && spec.nodeAffinity === undefined) {
    errors.push(required('spec.nodeAffinity', 'Local volume requires node affinity'));
  }
  if (isRootDirectory(spec.hostPath?.path ?? '') && spec.persistentVolumeReclaimPolicy === 'Recycle') {
    const detail = "may not be 'recycle' for a hostPath mount of '/'";
    errors.push(forbidden('spec.persistentVolumeReclaimPolicy', detail));
  }
}

/** Upstream requires a secret's name or namespace for only these sources. */
function validateSourceSecret(errors: ErrorList, field: SourceField, { secretRef }: Source, path: string): void {
  const { name, namespace } = (secretRef ?? {}) as SecretReference;
  if (field === 'iscsi' && secretRef !== undefined) {
    validateRequired(errors, name, `${path}.name`);
  }
  const needsNamespace = field === 'cinder' || field === 'storageos';
  if (needsNamespace && secretRef !== undefined) {
    validateRequired(errors, namespace, `${path}.namespace`);
  }
}

function validateVolumeUpdate(errors: ErrorList, next: PersistentVolumeSpec, old: PersistentVolumeSpec): void {
  // `controllerExpandSecretRef` may be added later, but never changed.
  const mayAdd = old.csi !== undefined && old.csi.controllerExpandSecretRef === undefined;
  const comparableSource = (spec: PersistentVolumeSpec): object =>
    Object.fromEntries(
      sourceFields.flatMap((field): (readonly [string, unknown])[] => {
        const source = spec[field];
        if (source === undefined) {
          return [];
        }
        if (field !== 'csi' || !mayAdd) {
          return [[field, source]];
        }
        const { controllerExpandSecretRef: _secret, ...rest } = spec.csi ?? {};
        return [[field, rest]];
      }),
    );
  if (!specSchema.equal(comparableSource(next), comparableSource(old))) {
    const difference = specSchema.describeDifference(comparableSource(old), comparableSource(next));
    const detail = `spec.persistentvolumesource is immutable after creation\n${difference}`;
    errors.push(forbidden('spec.persistentvolumesource', detail));
  }
  validateImmutable(errors, specSchema.field('volumeMode'), next.volumeMode, old.volumeMode, 'volumeMode');
  if (
    old.nodeAffinity !== undefined &&
    !affinitySchema.equal(next.nodeAffinity, withStableKeys(old.nodeAffinity, next))
  ) {
    const detail = `${FIELD_IS_IMMUTABLE}, except for updating from beta label to GA`;
    errors.push(invalid('nodeAffinity', next.nodeAffinity, detail));
  }
  if (old.volumeAttributesClassName !== undefined && next.volumeAttributesClassName === undefined) {
    errors.push(forbidden('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden'));
  }
}

/** The old affinity, with each beta label replaced by its stable name where the new affinity uses that. */
function withStableKeys(old: VolumeNodeAffinity, next: PersistentVolumeSpec): VolumeNodeAffinity {
  const terms = next.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return {
    required: {
      nodeSelectorTerms: (old.required?.nodeSelectorTerms ?? []).map((term, index) => ({
        ...term,
        ...(term.matchExpressions === undefined
          ? {}
          : {
              matchExpressions: term.matchExpressions.map((requirement, position) => {
                const key = terms[index]?.matchExpressions?.[position]?.key;
                const isRenamed = key === (stableNodeLabels.get(requirement.key) ?? '');
                return isRenamed ? { ...requirement, key } : requirement;
              }),
            }),
      })),
    },
  };
}

function isRootDirectory(path: string): boolean {
  return path.startsWith('/') && path.split('/').every((segment) => segment === '' || segment === '.');
}

function storageClass(volume: PersistentVolume): string {
  const annotated = volume.metadata?.annotations?.[CLASS_ANNOTATION];
  return annotated ?? volume.spec?.storageClassName ?? '';
}
