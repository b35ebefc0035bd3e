import type { ApiObject, Resource } from '@wherry/api';
import { converterBetween } from '@wherry/kinds';

/** Lossless conversion of a built-in kind between a served version and the storage version. */
export interface Conversion {
  toStored(object: ApiObject): ApiObject;
  fromStored(object: ApiObject): ApiObject;
}

type Version = Pick<Resource, 'group' | 'version' | 'resource'>;

/** Undefined when the served version is the storage version. */
export function conversionBetween(served: Version, storedKind: Version): Conversion | undefined {
  const toStored = converterBetween(served, storedKind);
  const fromStored = converterBetween(storedKind, served);
  return toStored === undefined || fromStored === undefined ? undefined : { toStored, fromStored };
}
