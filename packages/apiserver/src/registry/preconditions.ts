// The uid or resourceVersion in the body of a request, which the stored object must have.
// Upstream: k8s.io/apiserver/pkg/storage/interfaces.go, Preconditions.
import { conflict, type StatusError } from '@wherry/api';
import type { Entry } from '../cache/entry.ts';
import type { StoredKind } from '../resources/served-kind.ts';

type Named = Pick<Entry, 'name' | 'namespace'>;

interface Mismatch {
  readonly field: 'UID' | 'ResourceVersion';
  readonly wanted: string;
  readonly found: string;
}

/** @throws StatusError Conflict */
export function checkStoredUid(
  storedKind: StoredKind,
  current: Entry,
  wanted: string | undefined,
  dryRun: boolean,
): void {
  const found = current.object().metadata?.uid ?? '';
  if (wanted && wanted !== found) {
    throw preconditionFailed(storedKind, current, { field: 'UID', wanted, found }, dryRun);
  }
}

export function preconditionFailed(
  storedKind: StoredKind,
  current: Named,
  { field, found, wanted }: Mismatch,
  dryRun: boolean,
): StatusError {
  const detail = `Precondition failed: ${field} in precondition: ${wanted}, ${field} in object meta: ${found}`;
  return conflict(storedKind, current.name, storageErrorText(storedKind, current, dryRun, detail));
}

/** The message of upstream's StorageError. In a dry run, its key lacks the prefix. */
function storageErrorText(storedKind: StoredKind, { name, namespace }: Named, dryRun: boolean, detail: string): string {
  const fullKey = storedKind.cache.key(namespace, name);
  const key = dryRun ? fullKey.replace(/^\/registry(?=\/)/, '') : fullKey;
  return `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: ${detail}`;
}
