// Upstream: k8s.io/apimachinery/pkg/api/validation/objectmeta.go.

import {
  type ApiObject,
  dns1123LabelProblems,
  dns1123SubdomainProblems,
  type FieldError,
  forbiddenField,
  invalidValue,
  labelValueProblems,
  type ObjectMeta,
  PROBLEMS_LENGTH_MAX,
  parseGroupVersion,
  qualifiedNameProblems,
  quote,
  required,
  tooLong,
} from '@wherry/api';
import { isQualifiedFinalizer } from '@wherry/kinds';
import { ANNOTATIONS_BYTES_MAX } from '../managedfields/last-applied.ts';
import type { StoredKind } from '../resources/served-kind.ts';

/** Leaves room for the five-character suffix in a name of 63 characters. */
const GENERATED_PREFIX_LENGTH_MAX = 58;

export function generatedName(prefix: string, suffix: string): string {
  return `${prefix.slice(0, GENERATED_PREFIX_LENGTH_MAX)}${suffix}`;
}

/** Upstream's ValidateObjectMeta. */
export function metadataErrors(
  storedKind: Pick<StoredKind, 'namespaced' | 'strategy'>,
  metadata: ObjectMeta,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  const validateName = storedKind.strategy.validateName ?? ((name: string) => dns1123SubdomainProblems(name));
  if (metadata.generateName !== undefined && metadata.generateName !== '') {
    // A prefix may end in a dash, although a name may not.
    addInvalid(
      errors,
      'metadata.generateName',
      metadata.generateName,
      validateName(maskTrailingDash(metadata.generateName), true),
    );
  }
  if (metadata.name === undefined || metadata.name === '') {
    errors.push(required('metadata.name', 'name or generateName is required'));
  } else {
    addInvalid(errors, 'metadata.name', metadata.name, validateName(metadata.name, false));
  }
  if (storedKind.namespaced) {
    errors.push(...namespaceErrors(metadata.namespace));
  } else if (metadata.namespace !== undefined && metadata.namespace !== '') {
    errors.push(forbiddenField('metadata.namespace', 'not allowed on this type'));
  }
  if ((metadata.generation ?? 0) < 0) {
    errors.push(invalidValue('metadata.generation', metadata.generation, 'must be greater than or equal to 0'));
  }
  for (const error of contentErrors(storedKind, metadata)) {
    errors.push(error);
  }
  return errors;
}

/** The checks that creates and updates share, in upstream's order. */
function contentErrors({ strategy }: Pick<StoredKind, 'strategy'>, metadata: ObjectMeta): readonly FieldError[] {
  return [
    ...labelErrors(metadata),
    ...annotationErrors(metadata),
    ...ownerErrors(metadata),
    ...finalizerErrors(metadata, strategy.allowUnqualifiedFinalizers === true),
  ];
}

function addInvalid(errors: FieldError[], path: string, value: string, problems: readonly string[]): void {
  for (const problem of problems) {
    errors.push(invalidValue(path, value, problem));
  }
}

function maskTrailingDash(name: string): string {
  return name.length > 1 && name.endsWith('-') ? `${name.slice(0, -2)}a` : name;
}

function namespaceErrors(namespace: string | undefined): readonly FieldError[] {
  if (namespace === undefined || namespace === '') {
    return [required('metadata.namespace', '')];
  }
  return dns1123LabelProblems(namespace).map((text) => invalidValue('metadata.namespace', namespace, text));
}

export function labelErrors(metadata: ObjectMeta): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const [key, value] of Object.entries(metadata.labels ?? {})) {
    addInvalid(errors, 'metadata.labels', key, qualifiedNameProblems(key));
    addInvalid(errors, 'metadata.labels', value, labelValueProblems(value));
  }
  return errors;
}

export function annotationErrors(metadata: ObjectMeta): readonly FieldError[] {
  const errors: FieldError[] = [];
  let sizeBytes = 0;
  for (const [key, value] of Object.entries(metadata.annotations ?? {})) {
    sizeBytes += key.length + Buffer.byteLength(value);
    addInvalid(errors, 'metadata.annotations', key, qualifiedNameProblems(key.toLowerCase()));
  }
  if (sizeBytes > ANNOTATIONS_BYTES_MAX) {
    errors.push(tooLong('metadata.annotations', ANNOTATIONS_BYTES_MAX));
  }
  return errors;
}

function ownerErrors(metadata: ObjectMeta): readonly FieldError[] {
  const errors: FieldError[] = [];
  let controller: string | undefined;
  let repeatedLength = 0;
  const path = 'metadata.ownerReferences';
  for (const [index, owner] of (metadata.ownerReferences ?? []).entries()) {
    const at = `${path}[${index}]`;
    if (owner.apiVersion && !parseGroupVersion(owner.apiVersion)?.version) {
      errors.push(invalidValue(`${at}.apiVersion`, owner.apiVersion, 'must be <group>/<version> or <version>'));
    }
    for (const field of ['apiVersion', 'kind', 'name', 'uid'] as const) {
      if (!owner[field]) {
        errors.push(required(`${at}.${field}`, 'must not be empty'));
      }
    }
    if (owner.apiVersion === 'v1' && owner.kind === 'Event') {
      errors.push(invalidValue(at, owner, '/v1, Kind=Event is disallowed from being an owner'));
    }
    if (owner.controller !== true) {
      continue;
    }
    const name = `${owner.kind}/${owner.name}`;
    if (controller !== undefined) {
      const detail = `Only one reference can have Controller set to true. Found "true" in references for ${controller} and ${name}`;
      const error = invalidValue(path, metadata.ownerReferences, detail);
      errors.push(error);
      // Each of these repeats all references.
      repeatedLength += error.message.length;
      if (repeatedLength > PROBLEMS_LENGTH_MAX) {
        break;
      }
    }
    controller ??= name;
  }
  return errors;
}

function finalizerErrors(metadata: ObjectMeta, allowUnqualified: boolean): readonly FieldError[] {
  const errors: FieldError[] = [];
  const finalizers = metadata.finalizers ?? [];
  for (const finalizer of finalizers) {
    addInvalid(errors, 'metadata.finalizers', finalizer, qualifiedNameProblems(finalizer));
  }
  if (finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')) {
    errors.push(
      invalidValue('metadata.finalizers', finalizers, 'finalizer orphan and foregroundDeletion cannot be both set'),
    );
  }
  for (const [index, finalizer] of finalizers.entries()) {
    if (allowUnqualified || isQualifiedFinalizer(finalizer)) {
      continue;
    }
    const detail = 'name is neither a standard finalizer name nor is it fully qualified';
    errors.push(invalidValue(`metadata.finalizers[${index}]`, finalizer, detail));
  }
  return errors;
}

const immutableFields = [
  'name',
  'namespace',
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const;

/** Upstream's ValidateObjectMetaUpdate. `next` must already have passed `carryOver`. */
export function metadataUpdateErrors(
  storedKind: Pick<StoredKind, 'strategy'>,
  next: ObjectMeta,
  old: ObjectMeta,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (old.deletionTimestamp !== undefined) {
    const existing = new Set(old.finalizers ?? []);
    const added = new Set((next.finalizers ?? []).filter((finalizer) => !existing.has(finalizer)));
    if (added.size > 0) {
      const names = [...added].sort().map(quote).join(', ');
      const detail = `no new finalizers can be added if the object is being deleted, found new finalizers []string{${names}}`;
      errors.push(forbiddenField('metadata.finalizers', detail));
    }
  }
  for (const field of immutableFields) {
    if ((next[field] ?? '') !== (old[field] ?? '')) {
      errors.push(invalidValue(`metadata.${field}`, next[field] ?? '', 'field is immutable'));
    }
  }
  for (const error of contentErrors(storedKind, next)) {
    errors.push(error);
  }
  return errors;
}

/** Copies the server-set metadata of the old object into an update. */
export function carryOver(next: ObjectMeta, old: ObjectMeta, managedFields: ObjectMeta['managedFields']): ObjectMeta {
  const { managedFields: _managed, selfLink: _self, generation: _generation, ...rest } = next;
  return {
    ...rest,
    ...(rest.uid === undefined || rest.uid === '' ? optional('uid', old.uid) : {}),
    ...optional('creationTimestamp', old.creationTimestamp),
    ...optional('deletionTimestamp', old.deletionTimestamp),
    ...(rest.deletionGracePeriodSeconds === undefined
      ? optional('deletionGracePeriodSeconds', old.deletionGracePeriodSeconds)
      : {}),
    ...optional('generation', old.generation),
    ...optional('managedFields', managedFields),
  };
}

function optional<K extends string, V>(key: K, value: V | undefined): { [key in K]?: V } {
  return value === undefined ? {} : ({ [key]: value } as { [key in K]?: V });
}

/** The metadata without the fields that only the server sets. */
export function clientMetadata({ metadata = {} }: ApiObject): ObjectMeta {
  const {
    managedFields: _managed,
    selfLink: _self,
    uid: _uid,
    creationTimestamp: _creation,
    deletionTimestamp: _deletion,
    deletionGracePeriodSeconds: _grace,
    ...kept
  } = metadata;
  return kept;
}
