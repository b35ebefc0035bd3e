// The fields that a write to a resource or subresource cannot change, and that its manager therefore does not come to
// own. Upstream's strategies list them in GetResetFields.

import type { ManagedFieldsEntry } from '@wherry/api';
import { noneSkipped } from './compare.ts';
import { type FieldSet, recursiveDifference, setOf } from './field-set.ts';
import { fieldElement } from './path-element.ts';

/** Restricts a field set to what a writer may own. */
export interface WriteFilter {
  /** Top-level fields that need not be compared at all. */
  readonly skipped: ReadonlySet<string>;
  /** Whether `skipped` is all that the filter removes. */
  readonly skipsOnly: boolean;
  /** Returns the set itself if nothing is removed. */
  apply(set: FieldSet): FieldSet;
}

/**
 * Exceptions to the rule that a write to the object resets `status` and a write to `status` resets `spec`. The list is
 * empty where upstream's storage does not use the strategy's, or looks for it under another API version.
 */
const excluded: Readonly<Record<string, readonly string[]>> = {
  '/pods/ephemeralcontainers': [],
  '/pods/resize': [],
  '/pods/status': ['spec', 'metadata.deletionTimestamp', 'metadata.ownerReferences'],
  '/namespaces/finalize': ['status'],
  'apps/deployments/status': ['spec', 'metadata.labels'],
  'admissionregistration.k8s.io/validatingadmissionpolicies/status': ['metadata', 'spec'],
  'apiregistration.k8s.io/apiservices/status': ['metadata', 'spec'],
  'certificates.k8s.io/certificatesigningrequests': ['spec', 'status'],
  'certificates.k8s.io/certificatesigningrequests/approval': ['spec', 'status.certificate'],
  'certificates.k8s.io/certificatesigningrequests/status': ['spec', 'status.conditions'],
  'certificates.k8s.io/podcertificaterequests/status': ['metadata', 'spec'],
  'flowcontrol.apiserver.k8s.io/flowschemas/status': ['metadata', 'spec'],
  'flowcontrol.apiserver.k8s.io/prioritylevelconfigurations/status': ['metadata', 'spec'],
  'internal.apiserver.k8s.io/storageversions/status': ['metadata', 'spec'],
  'networking.k8s.io/servicecidrs/status': ['metadata', 'spec'],
  'resource.k8s.io/devicetaintrules/status': ['metadata', 'spec'],
  'resource.k8s.io/resourceclaims/status': ['metadata', 'spec'],
  'storage.k8s.io/csinodes/status': ['metadata', 'spec'],
  'storage.k8s.io/volumeattachments/status': ['metadata', 'spec'],
  'storagemigration.k8s.io/storageversionmigrations/status': ['metadata', 'spec'],
};

export const everything: WriteFilter = { skipped: noneSkipped, skipsOnly: true, apply: (set) => set };

const exceptions: ReadonlyMap<string, WriteFilter> = new Map(
  Object.entries(excluded).map(([id, paths]) => [id, excluding(paths)]),
);
const withoutSpec = excluding(['spec']);
const withoutMetadataAndSpec = excluding(['metadata', 'spec']);
const withoutStatus = excluding(['status']);

export interface WriteTarget {
  readonly group: string;
  readonly resource: string;
  /** '' for the object itself. */
  readonly subresource: string;
  /** Whether the resource has a `status` subresource. */
  readonly hasStatus: boolean;
  readonly isCustom?: boolean;
}

export function writeFilter({ group, resource, subresource, hasStatus, isCustom }: WriteTarget): WriteFilter {
  const id = `${group}/${resource}${subresource === '' ? '' : `/${subresource}`}`;
  const exception = exceptions.get(id);
  if (exception !== undefined) {
    return exception;
  }
  if (subresource === 'status') {
    return isCustom ? withoutMetadataAndSpec : withoutSpec;
  }
  return hasStatus ? withoutStatus : everything;
}

function excluding(paths: readonly string[]): WriteFilter {
  if (paths.length === 0) {
    return everything;
  }
  const set = setOf(...paths.map((path) => path.split('.').map(fieldElement)));
  return {
    skipped: new Set(paths.filter((path) => !path.includes('.'))),
    skipsOnly: paths.every((path) => !path.includes('.')),
    apply: (fields) => recursiveDifference(fields, set),
  };
}

/** Whether a client asks to reset managedFields, with an empty list or a list of one empty entry. */
export function resetsManagerList(entries: readonly ManagedFieldsEntry[] | undefined): boolean {
  if (entries === undefined) {
    return false;
  }
  return entries.length === 0 || (entries.length === 1 && Object.keys(entries[0] ?? {}).length === 0);
}
