import type { ApiObject, Stored } from '@wherry/api';

/** Completes a fixture to a stored object. The fields that a test does not set are empty. */
export function asStored<T extends ApiObject>(object: T): Stored<T> {
  return { ...object, metadata: { name: '', uid: '', resourceVersion: '', creationTimestamp: '', ...object.metadata } };
}
