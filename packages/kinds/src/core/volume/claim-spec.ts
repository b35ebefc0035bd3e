// The spec of a PersistentVolumeClaim: in a claim, a StatefulSet's claim template or an ephemeral volume.
// Upstream: pkg/apis/core/validation/validation.go, ValidatePersistentVolumeClaimSpec.
import {
  type ObjectMeta,
  type PersistentVolumeClaimSpec,
  type PersistentVolumeClaimTemplate,
  sentEmptyFields,
  type TypedObjectReference,
} from '@wherry/api';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import {
  NOT_POSITIVE,
  validateAnnotations,
  validateDnsSubdomain,
  validateLabelSelector,
  validateLabels,
  validateRequired,
  validateSupported,
  validateWith,
} from '../../validation/fields.ts';
import { dns1123Label } from '../../validation/names.ts';
import { isPositiveQuantity } from '../../validation/quantities.ts';

export const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
export const volumeModes = ['Block', 'Filesystem'];

/** @param allowInvalidGroup skips the validation of a data source's `apiGroup` */
export function validateClaimSpec(
  errors: ErrorList,
  spec: PersistentVolumeClaimSpec,
  path: string,
  allowInvalidGroup = false,
): void {
  const modesPath = `${path}.accessModes`;
  if ((spec.accessModes ?? []).length === 0) {
    errors.push(required(modesPath, 'at least 1 access mode is required'));
  }
  validateLabelSelector(errors, spec.selector, `${path}.selector`);
  validateAccessModes(errors, spec.accessModes ?? [], modesPath);
  const storage = spec.resources?.requests?.['storage'];
  if (storage === undefined) {
    errors.push(required(`${path}.resources[storage]`));
  } else if (!isPositiveQuantity(storage)) {
    errors.push(invalid(`${path}.resources[storage]`, storage, NOT_POSITIVE));
  }
  if (spec.storageClassName) {
    validateDnsSubdomain(errors, spec.storageClassName, `${path}.storageClassName`);
  }
  validateSupported(errors, spec.volumeMode, volumeModes, `${path}.volumeMode`);
  validateDataSources(errors, spec, path, allowInvalidGroup);
  if (spec.volumeAttributesClassName) {
    validateDnsSubdomain(errors, spec.volumeAttributesClassName, `${path}.volumeAttributesClassName`);
  }
}

export function validateAccessModes(errors: ErrorList, modes: readonly string[], path: string): void {
  for (const mode of modes) {
    if (!accessModes.includes(mode)) {
      errors.push(notSupported(path, mode, accessModes));
    }
  }
  const known = modes.filter((mode) => accessModes.includes(mode));
  if (known.includes('ReadWriteOncePod') && known.some((mode) => mode !== 'ReadWriteOncePod')) {
    errors.push(forbidden(path, 'may not use ReadWriteOncePod with other access modes'));
  }
}

/** The metadata fields that a template may not set. Upstream derives their paths from the Go names, hence `uID`. */
const templateFields = [
  'name',
  'generateName',
  'namespace',
  'selfLink',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'ownerReferences',
  'finalizers',
  'managedFields',
] as const;

/** A template's metadata may have only labels and annotations. */
export function validateTemplateMetadata(errors: ErrorList, metadata: ObjectMeta = {}, path: string): void {
  validateAnnotations(errors, metadata.annotations, `${path}.annotations`);
  validateLabels(errors, metadata.labels, `${path}.labels`);
  for (const field of templateFields) {
    if (!metadata[field] && !sentEmptyFields(metadata).includes(field)) {
      continue;
    }
    errors.push(forbidden(`${path}.${field === 'uid' ? 'uID' : field}`, 'cannot be set'));
  }
}

export function validateClaimTemplate(errors: ErrorList, template: PersistentVolumeClaimTemplate, path: string): void {
  validateTemplateMetadata(errors, template.metadata, `${path}.metadata`);
  validateClaimSpec(errors, template.spec, `${path}.spec`);
}

function validateDataSources(
  errors: ErrorList,
  spec: PersistentVolumeClaimSpec,
  path: string,
  allowInvalidGroup: boolean,
): void {
  const { dataSource, dataSourceRef } = spec;
  if (dataSource !== undefined) {
    validateDataSource(errors, dataSource, `${path}.dataSource`, allowInvalidGroup);
  }
  if (dataSourceRef === undefined) {
    return;
  }
  validateDataSource(errors, dataSourceRef, `${path}.dataSourceRef`, allowInvalidGroup);
  if (dataSource === undefined) {
    return;
  }
  if (dataSourceRef.namespace) {
    const detail = 'may not be specified when dataSourceRef.namespace is specified';
    errors.push(invalid(path, {}, detail));
  } else if (
    (dataSource.apiGroup ?? '') !== (dataSourceRef.apiGroup ?? '') ||
    dataSource.kind !== dataSourceRef.kind ||
    dataSource.name !== dataSourceRef.name
  ) {
    errors.push(invalid(path, dataSource, 'must match dataSourceRef'));
  }
}

function validateDataSource(
  errors: ErrorList,
  source: TypedObjectReference,
  path: string,
  allowInvalidGroup: boolean,
): void {
  validateRequired(errors, source.name, `${path}.name`);
  validateRequired(errors, source.kind, `${path}.kind`);
  if (!source.apiGroup) {
    if (source.kind !== 'PersistentVolumeClaim') {
      const detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
      errors.push(invalid(path, source.kind, detail));
    }
  } else if (!allowInvalidGroup) {
    validateDnsSubdomain(errors, source.apiGroup, `${path}.apiGroup`);
  }
  if (source.namespace) {
    validateWith(errors, dns1123Label, source.namespace, `${path}.namespace`);
  }
}
