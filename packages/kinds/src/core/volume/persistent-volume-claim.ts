// Upstream: pkg/registry/core/persistentvolumeclaim/strategy.go; pkg/apis/core/validation/validation.go,
// ValidatePersistentVolumeClaimUpdate.
import {
  type PersistentVolumeClaim,
  type PersistentVolumeClaimSpec,
  type PersistentVolumeClaimStatus,
  quantityValue,
  resources,
} from '@wherry/api';
import { ageColumn, nameColumn, text, UNSET, wide } from '../../strategy/columns.ts';
import { defineStrategy } from '../../strategy/define.ts';
import { schemaOf } from '../../validation/equality.ts';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { FIELD_IS_IMMUTABLE, type StringMap, validateImmutable, validateWith } from '../../validation/fields.ts';
import { qualifiedName } from '../../validation/names.ts';
import { compareQuantities, isNegativeQuantity } from '../../validation/quantities.ts';
import { isNativeResource } from '../../validation/resource-names.ts';
import { validateClaimSpec } from './claim-spec.ts';
import { accessModesText, CLASS_ANNOTATION, classAnnotationWarning } from './texts.ts';
import { claimWarnings } from './warnings.ts';

const specSchema = schemaOf(resources.persistentvolumeclaims).field('spec');

const emptySpec: PersistentVolumeClaimSpec = {};
const resizeStates = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];

export const persistentVolumeClaimStrategy = defineStrategy<PersistentVolumeClaim>({
  prepareForCreate: (claim) => ({
    ...withBothDataSources(withSupportedDataSources(claim)),
    status: { phase: 'Pending' },
  }),
  prepareForUpdate: (next, old) => {
    const hadSource = old.spec?.dataSource !== undefined || old.spec?.dataSourceRef !== undefined;
    return withBothDataSources(hadSource ? next : withSupportedDataSources(next));
  },
  validateCreate: (errors, claim) => validateClaimSpec(errors, claim.spec ?? emptySpec, 'spec'),
  validateChange: (errors, next, old) => {
    const hadGroup = Boolean(old.spec?.dataSource?.apiGroup || old.spec?.dataSourceRef?.apiGroup);
    validateClaimSpec(errors, next.spec ?? emptySpec, 'spec', hadGroup);
    validateClaimUpdate(errors, next, old);
  },
  validateStatus: (errors, next) => {
    if ((next.spec?.accessModes ?? []).length === 0) {
      errors.push(required('Spec.accessModes'));
    }
    validateCapacity(errors, next.status?.capacity, 'status.capacity');
    validateAllocation(errors, next.status ?? {});
  },
  warnings: (claim) => [
    ...(claim.metadata?.annotations?.[CLASS_ANNOTATION] === undefined ? [] : [classAnnotationWarning]),
    ...claimWarnings(claim.spec, 'spec'),
  ],
  columns: [
    nameColumn,
    text('Status', (claim) =>
      claim.metadata?.deletionTimestamp === undefined ? (claim.status?.phase ?? '') : 'Terminating',
    ),
    text('Volume', (claim) => claim.spec?.volumeName ?? ''),
    text('Capacity', (claim) => (claim.spec?.volumeName ? (claim.status?.capacity?.['storage'] ?? '0') : '')),
    text('Access Modes', (claim) => (claim.spec?.volumeName ? accessModesText(claim.status?.accessModes) : '')),
    text(
      'StorageClass',
      (claim) => claim.metadata?.annotations?.[CLASS_ANNOTATION] ?? claim.spec?.storageClassName ?? '',
    ),
    text('VolumeAttributesClass', (claim) => claim.spec?.volumeAttributesClassName ?? UNSET),
    ageColumn,
    wide(text('VolumeMode', (claim) => claim.spec?.volumeMode ?? UNSET)),
  ],
});

/**
 * As upstream, drops a `dataSourceRef` with a namespace, and then a `dataSource` that stands alone and is neither a
 * claim nor a VolumeSnapshot.
 */
function withSupportedDataSources(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const { dataSource, dataSourceRef, ...rest } = claim.spec ?? emptySpec;
  const { apiGroup = '', kind } = dataSource ?? {};
  const isKnown =
    (apiGroup === '' && kind === 'PersistentVolumeClaim') ||
    (apiGroup === 'snapshot.storage.k8s.io' && kind === 'VolumeSnapshot');
  const isSameNamespace = dataSourceRef !== undefined && !dataSourceRef.namespace;
  return {
    ...claim,
    spec: {
      ...rest,
      ...((isKnown || isSameNamespace) && dataSource ? { dataSource } : {}),
      ...(isSameNamespace ? { dataSourceRef } : {}),
    },
  };
}

/** Mirrors `dataSource` and `dataSourceRef`, which are equivalent for a source in the claim's namespace. */
function withBothDataSources(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const { dataSource, dataSourceRef } = claim.spec ?? emptySpec;
  if (dataSource !== undefined && dataSourceRef === undefined) {
    return { ...claim, spec: { ...claim.spec, dataSourceRef: dataSource } };
  }
  if (dataSource === undefined && dataSourceRef !== undefined && !dataSourceRef.namespace) {
    return { ...claim, spec: { ...claim.spec, dataSource: dataSourceRef } };
  }
  return claim;
}

/**
 * The spec is immutable, so that quota holds. A bound claim may grow, and may shrink as long as it exceeds its
 * capacity.
 */
function validateClaimUpdate(errors: ErrorList, next: PersistentVolumeClaim, old: PersistentVolumeClaim): void {
  const spec = next.spec ?? emptySpec;
  const oldSpec = old.spec ?? emptySpec;
  const annotated = next.metadata?.annotations?.[CLASS_ANNOTATION];
  const oldAnnotated = old.metadata?.annotations?.[CLASS_ANNOTATION];
  // The class may move from the beta annotation to the field, or be set if there was none.
  const isMoved =
    oldAnnotated !== undefined &&
    oldSpec.storageClassName === undefined &&
    spec.storageClassName === oldAnnotated &&
    (annotated ?? oldAnnotated) === oldAnnotated;
  if (!isMoved && annotated !== oldAnnotated) {
    errors.push(invalid(`metadata.annotations.${CLASS_ANNOTATION}`, annotated ?? '', FIELD_IS_IMMUTABLE));
  }
  const isFilledIn = oldSpec.storageClassName === undefined && (isMoved || oldAnnotated === undefined);
  const comparable = withMutableFieldsReset(spec, oldSpec, isFilledIn, next.status?.phase === 'Bound');
  if (!specSchema.equal(comparable, oldSpec)) {
    const difference = specSchema.describeDifference(oldSpec, comparable);
    const detail =
      'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
    errors.push(forbidden('spec', `${detail}\n${difference}`));
  }
  const size = spec.resources?.requests?.['storage'] ?? '0';
  const capacity = old.status?.capacity?.['storage'] ?? '0';
  const isSmaller = compareQuantities(size, oldSpec.resources?.requests?.['storage'] ?? '0') < 0;
  if (isSmaller && compareQuantities(size, capacity) <= 0) {
    errors.push(forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity'));
  }
  validateImmutable(errors, specSchema.field('volumeMode'), spec.volumeMode, oldSpec.volumeMode, 'volumeMode');
  const isApplied = old.status?.currentVolumeAttributesClassName !== undefined;
  validateAttributesClass(errors, spec.volumeAttributesClassName, oldSpec.volumeAttributesClassName, isApplied);
}

function validateAttributesClass(
  errors: ErrorList,
  next: string | undefined,
  old: string | undefined,
  isApplied: boolean,
): void {
  if (!isApplied || next === old || next) {
    return;
  }
  const emptyValue = next === undefined ? 'nil' : 'empty string';
  const detail = `update to ${emptyValue} is forbidden when status.currentVolumeAttributesClassName is not nil`;
  errors.push(forbidden('spec.volumeAttributesClassName', detail));
}

/** The new spec with its mutable fields reset to their old values. */
function withMutableFieldsReset(
  spec: PersistentVolumeClaimSpec,
  oldSpec: PersistentVolumeClaimSpec,
  mayFillClass: boolean,
  isBound: boolean,
): PersistentVolumeClaimSpec {
  let comparable = spec;
  if (!oldSpec.volumeName) {
    // The binder sets the volume name once.
    const { volumeName: _volume, ...unbound } = comparable;
    comparable = unbound;
  }
  if (mayFillClass) {
    const { storageClassName: _class, ...classless } = comparable;
    comparable = classless;
  }
  if (!isBound) {
    return comparable;
  }
  const storage = oldSpec.resources?.requests?.['storage'];
  if (comparable.resources?.requests !== undefined && storage !== undefined) {
    comparable = {
      ...comparable,
      resources: { ...comparable.resources, requests: { ...comparable.resources.requests, storage } },
    };
  }
  const { volumeAttributesClassName: _attributes, ...rest } = comparable;
  const attributes = oldSpec.volumeAttributesClassName;
  return attributes === undefined ? rest : { ...rest, volumeAttributesClassName: attributes };
}

/** `storage` is the only native resource allowed; others need a domain. */
function validateClaimResource(errors: ErrorList, name: string, path: string): boolean {
  if (!validateWith(errors, qualifiedName, name, path)) {
    return false;
  }
  if (!isNativeResource(name) || name === 'storage') {
    return true;
  }
  errors.push(notSupported(path, name, ['storage']));
  return false;
}

function validateAllocation(errors: ErrorList, status: PersistentVolumeClaimStatus): void {
  for (const name in status.allocatedResourceStatuses) {
    const at = 'status.allocatedResourceStatuses';
    validateClaimResource(errors, name, at);
    const state = status.allocatedResourceStatuses[name] ?? '';
    if (!resizeStates.includes(state)) {
      errors.push(notSupported(at, name, resizeStates));
    }
  }
  for (const name in status.allocatedResources) {
    if (!validateClaimResource(errors, name, 'status.allocatedResources')) {
      continue;
    }
    validateCapacity(errors, { [name]: status.allocatedResources[name] ?? '' }, 'status.allocatedResources');
  }
}

function validateCapacity(errors: ErrorList, capacity: StringMap | undefined, path: string): void {
  for (const name in capacity) {
    const quantity = capacity[name] ?? '';
    if (isNegativeQuantity(quantity)) {
      errors.push(invalid(`${path}[${name}]`, Math.ceil(quantityValue(quantity)), 'must be a valid resource quantity'));
    }
  }
}
