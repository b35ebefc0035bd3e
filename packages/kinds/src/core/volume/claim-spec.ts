// The spec of a PersistentVolumeClaim, wherever it stands: in a claim, a StatefulSet's template, an ephemeral volume.
import type {
  ObjectMeta,
  PersistentVolumeClaimSpec,
  PersistentVolumeClaimTemplate,
  TypedObjectReference,
} from '@wherry/api';
import {
  checkAnnotations,
  checkDnsSubdomain,
  checkLabelSelector,
  checkLabels,
  checkName,
  checkRequired,
  checkSupported,
  notPositive,
} from '../../validation/common.ts';
import { type Findings, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { dns1123Label } from '../../validation/names.ts';
import { isPositiveQuantity } from '../../validation/quantities.ts';

export const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
export const volumeModes = ['Block', 'Filesystem'];

/** @param anyGroup whether a data source may be of a group that has no good name */
export function checkClaimSpec(
  findings: Findings,
  spec: PersistentVolumeClaimSpec,
  path: string,
  anyGroup = false,
): void {
  const modesAt = `${path}.accessModes`;
  if ((spec.accessModes ?? []).length === 0) findings.push(required(modesAt, 'at least 1 access mode is required'));
  checkLabelSelector(findings, spec.selector, `${path}.selector`);
  checkAccessModes(findings, spec.accessModes ?? [], modesAt);
  const storage = spec.resources?.requests?.['storage'];
  if (storage === undefined) findings.push(required(`${path}.resources[storage]`, ''));
  else if (!isPositiveQuantity(storage)) {
    findings.push(invalid(`${path}.resources[storage]`, storage, notPositive));
  }
  if (spec.storageClassName) checkDnsSubdomain(findings, spec.storageClassName, `${path}.storageClassName`);
  checkSupported(findings, spec.volumeMode, volumeModes, `${path}.volumeMode`);
  checkDataSources(findings, spec, path, anyGroup);
  if (spec.volumeAttributesClassName) {
    checkDnsSubdomain(findings, spec.volumeAttributesClassName, `${path}.volumeAttributesClassName`);
  }
}

export function checkAccessModes(findings: Findings, modes: readonly string[], path: string): void {
  for (const mode of modes) {
    if (!accessModes.includes(mode)) findings.push(notSupported(path, mode, accessModes));
  }
  const known = modes.filter((mode) => accessModes.includes(mode));
  if (known.includes('ReadWriteOncePod') && known.some((mode) => mode !== 'ReadWriteOncePod')) {
    findings.push(forbidden(path, 'may not use ReadWriteOncePod with other access modes'));
  }
}

/** Upstream makes the paths of the names that fields have in Go. */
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

/** Of a template's metadata only labels and annotations are used. */
export function checkTemplateMetadata(findings: Findings, metadata: ObjectMeta = {}, path: string): void {
  checkAnnotations(findings, metadata.annotations, `${path}.annotations`);
  checkLabels(findings, metadata.labels, `${path}.labels`);
  for (const field of templateFields) {
    if (!metadata[field]) continue;
    findings.push(forbidden(`${path}.${field === 'uid' ? 'uID' : field}`, 'cannot be set'));
  }
}

export function checkClaimTemplate(findings: Findings, template: PersistentVolumeClaimTemplate, path: string): void {
  checkTemplateMetadata(findings, template.metadata, `${path}.metadata`);
  checkClaimSpec(findings, template.spec, `${path}.spec`);
}

function checkDataSources(findings: Findings, spec: PersistentVolumeClaimSpec, path: string, anyGroup: boolean): void {
  const { dataSource, dataSourceRef } = spec;
  if (dataSource !== undefined) checkDataSource(findings, dataSource, `${path}.dataSource`, anyGroup);
  if (dataSourceRef === undefined) return;
  checkDataSource(findings, dataSourceRef, `${path}.dataSourceRef`, anyGroup);
  if (dataSource === undefined) return;
  if (dataSourceRef.namespace) {
    const detail = 'may not be specified when dataSourceRef.namespace is specified';
    findings.push(invalid(path, {}, detail));
  } else if (
    (dataSource.apiGroup ?? '') !== (dataSourceRef.apiGroup ?? '') ||
    dataSource.kind !== dataSourceRef.kind ||
    dataSource.name !== dataSourceRef.name
  ) {
    findings.push(invalid(path, dataSource, 'must match dataSourceRef'));
  }
}

function checkDataSource(findings: Findings, source: TypedObjectReference, path: string, anyGroup: boolean): void {
  checkRequired(findings, source.name, `${path}.name`);
  checkRequired(findings, source.kind, `${path}.kind`);
  if (!source.apiGroup) {
    if (source.kind !== 'PersistentVolumeClaim') {
      const detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
      findings.push(invalid(path, source.kind, detail));
    }
  } else if (!anyGroup) {
    checkDnsSubdomain(findings, source.apiGroup, `${path}.apiGroup`);
  }
  if (source.namespace) checkName(findings, dns1123Label, source.namespace, `${path}.namespace`);
}
