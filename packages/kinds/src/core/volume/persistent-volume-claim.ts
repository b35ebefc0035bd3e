import {
  type PersistentVolumeClaim,
  type PersistentVolumeClaimSpec,
  type PersistentVolumeClaimStatus,
  quantityValue,
} from '@wherry/api';
import { ageColumn, nameColumn, text, unset, wide } from '../../strategy/columns.ts';
import { strategyOf } from '../../strategy/define.ts';
import { checkImmutable, checkName, fieldIsImmutable, type StringMap } from '../../validation/common.ts';
import { describeDifference, semanticEqual } from '../../validation/equality.ts';
import { type Findings, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { asPrefix, dns1123Subdomain, qualifiedName } from '../../validation/names.ts';
import { compareQuantities, isNegativeQuantity } from '../../validation/quantities.ts';
import { isNativeResource } from '../../validation/resource-names.ts';
import { checkClaimSpec } from './claim-spec.ts';
import { accessModesText, classAnnotation, classAnnotationWarning } from './texts.ts';
import { claimWarnings } from './warnings.ts';

const emptySpec: PersistentVolumeClaimSpec = {};
const resizeStates = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];

export const persistentVolumeClaimStrategy = strategyOf<PersistentVolumeClaim>({
  validateName: asPrefix(dns1123Subdomain),
  prepareForCreate: (claim) => ({ ...withBothDataSources(withKnownSource(claim)), status: { phase: 'Pending' } }),
  prepareForUpdate: withBothDataSources,
  checkCreate: (findings, claim) => checkClaimSpec(findings, claim.spec ?? emptySpec, 'spec'),
  checkUpdate: (findings, next, old) => {
    const hadGroup = Boolean(old.spec?.dataSource?.apiGroup || old.spec?.dataSourceRef?.apiGroup);
    checkClaimSpec(findings, next.spec ?? emptySpec, 'spec', hadGroup);
    checkClaimUpdate(findings, next, old);
  },
  checkStatus: (findings, next) => {
    if ((next.spec?.accessModes ?? []).length === 0) findings.push(required('Spec.accessModes', ''));
    checkCapacity(findings, next.status?.capacity, 'status.capacity');
    checkAllocation(findings, next.status ?? {});
  },
  warnings: (claim) => [
    ...(claim.metadata?.annotations?.[classAnnotation] === undefined ? [] : [classAnnotationWarning]),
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
      (claim) => claim.metadata?.annotations?.[classAnnotation] ?? claim.spec?.storageClassName ?? '',
    ),
    text('VolumeAttributesClass', (claim) => claim.spec?.volumeAttributesClassName ?? unset),
    ageColumn,
    wide(text('VolumeMode', (claim) => claim.spec?.volumeMode ?? unset)),
  ],
});

/** The older field may only name what it always could; upstream overlooks anything else, as well as other namespaces. */
function withKnownSource(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const { dataSource, dataSourceRef, ...rest } = claim.spec ?? emptySpec;
  const { apiGroup = '', kind } = dataSource ?? {};
  const isKnown =
    (apiGroup === '' && kind === 'PersistentVolumeClaim') ||
    (apiGroup === 'snapshot.storage.k8s.io' && kind === 'VolumeSnapshot');
  const isNear = dataSourceRef !== undefined && !dataSourceRef.namespace;
  return {
    ...claim,
    spec: { ...rest, ...(isKnown && dataSource ? { dataSource } : {}), ...(isNear ? { dataSourceRef } : {}) },
  };
}

/** The older field and the newer one mean the same for sources in the claim's own namespace. */
function withBothDataSources(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const { dataSource, dataSourceRef } = claim.spec ?? emptySpec;
  if (dataSource !== undefined && dataSourceRef === undefined) {
    return { ...claim, spec: { ...claim.spec, dataSourceRef: dataSource } };
  }
  if (dataSource === undefined && dataSourceRef !== undefined && dataSourceRef.namespace === undefined) {
    return { ...claim, spec: { ...claim.spec, dataSource: dataSourceRef } };
  }
  return claim;
}

/** Claims are fixed so that quota holds; a bound one may grow, and shrink back to what it really got. */
function checkClaimUpdate(findings: Findings, next: PersistentVolumeClaim, old: PersistentVolumeClaim): void {
  const spec = next.spec ?? emptySpec;
  const before = old.spec ?? emptySpec;
  const annotated = next.metadata?.annotations?.[classAnnotation];
  const oldAnnotated = old.metadata?.annotations?.[classAnnotation];
  // The class may move from the old annotation to the field, or be filled in where there was none.
  const isMoved =
    oldAnnotated !== undefined &&
    before.storageClassName === undefined &&
    spec.storageClassName === oldAnnotated &&
    (annotated ?? oldAnnotated) === oldAnnotated;
  if (!isMoved && annotated !== oldAnnotated) {
    findings.push(invalid(`metadata.annotations.${classAnnotation}`, annotated ?? '', fieldIsImmutable));
  }
  const isFilledIn = before.storageClassName === undefined && (isMoved || oldAnnotated === undefined);
  const fixed = withChangeableOf(spec, before, isFilledIn, next.status?.phase === 'Bound');
  if (!semanticEqual(fixed, before)) {
    const difference = describeDifference(before, fixed);
    const detail =
      'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
    findings.push(forbidden('spec', `${detail}\n${difference}`));
  }
  const size = spec.resources?.requests?.['storage'] ?? '0';
  const granted = old.status?.capacity?.['storage'] ?? '0';
  const isSmaller = compareQuantities(size, before.resources?.requests?.['storage'] ?? '0') < 0;
  if (isSmaller && compareQuantities(size, granted) <= 0) {
    findings.push(forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity'));
  }
  checkImmutable(findings, spec.volumeMode, before.volumeMode, 'volumeMode');
  const isApplied = old.status?.currentVolumeAttributesClassName !== undefined;
  checkAttributesClass(findings, spec.volumeAttributesClassName, before.volumeAttributesClassName, isApplied);
}

function checkAttributesClass(
  findings: Findings,
  next: string | undefined,
  old: string | undefined,
  isApplied: boolean,
): void {
  if (!isApplied || old === undefined || next === old || next) return;
  const nothing = next === undefined ? 'nil' : 'empty string';
  const detail = `update to ${nothing} is forbidden when status.currentVolumeAttributesClassName is not nil`;
  findings.push(forbidden('spec.volumeAttributesClassName', detail));
}

/** The new spec with what may change put back. */
function withChangeableOf(
  spec: PersistentVolumeClaimSpec,
  before: PersistentVolumeClaimSpec,
  mayFillClass: boolean,
  isBound: boolean,
): PersistentVolumeClaimSpec {
  let fixed = spec;
  if (!before.volumeName) {
    // The binder fills in the volume, once.
    const { volumeName: _volume, ...unbound } = fixed;
    fixed = unbound;
  }
  if (mayFillClass) {
    const { storageClassName: _class, ...classless } = fixed;
    fixed = classless;
  }
  if (!isBound) return fixed;
  const storage = before.resources?.requests?.['storage'];
  if (fixed.resources?.requests !== undefined && storage !== undefined) {
    fixed = { ...fixed, resources: { ...fixed.resources, requests: { ...fixed.resources.requests, storage } } };
  }
  const { volumeAttributesClassName: _attributes, ...rest } = fixed;
  const attributes = before.volumeAttributesClassName;
  return attributes === undefined ? rest : { ...rest, volumeAttributesClassName: attributes };
}

/** Of what Kubernetes itself provides, only storage; other resources need a domain. */
function checkClaimResource(findings: Findings, name: string, path: string): boolean {
  if (!checkName(findings, qualifiedName, name, path)) return false;
  if (!isNativeResource(name) || name === 'storage') return true;
  findings.push(notSupported(path, name, ['storage']));
  return false;
}

function checkAllocation(findings: Findings, status: PersistentVolumeClaimStatus): void {
  for (const name in status.allocatedResourceStatuses) {
    const at = 'status.allocatedResourceStatus';
    checkClaimResource(findings, name, at);
    const state = status.allocatedResourceStatuses[name] ?? '';
    if (!resizeStates.includes(state)) findings.push(notSupported(at, name, resizeStates));
  }
  for (const name in status.allocatedResources) {
    if (!checkClaimResource(findings, name, 'status.allocatedResources')) continue;
    checkCapacity(findings, { [name]: status.allocatedResources[name] ?? '' }, 'status.allocatedResources');
  }
}

function checkCapacity(findings: Findings, capacity: StringMap | undefined, path: string): void {
  for (const name in capacity) {
    const quantity = capacity[name] ?? '';
    if (isNegativeQuantity(quantity)) {
      findings.push(
        invalid(`${path}[${name}]`, Math.ceil(quantityValue(quantity)), 'must be a valid resource quantity'),
      );
    }
  }
}
