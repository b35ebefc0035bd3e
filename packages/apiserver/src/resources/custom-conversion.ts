// Custom resources are admitted and validated in the request's version, since each version has its own schema. They are
// converted only on the way to and from the store, which may take a call to a webhook.
import type { ApiObject } from '@wherry/api';
import type { Entry } from '../cache/entry.ts';
import type { ServedKind, StoredKind } from './served-kind.ts';

/** The object in the version that its strategy works on: the storage version, or for custom resources the request's. */
export function strategyObject({ custom }: ServedKind, entry: Entry): ApiObject {
  return custom?.converter?.read(entry) ?? entry.object();
}

/** The kind and apiVersion of a `strategyObject`. */
export function strategyTypeMeta(
  { custom, apiVersion }: ServedKind,
  storedKind: StoredKind,
): Required<Pick<ApiObject, 'kind' | 'apiVersion'>> {
  return { kind: storedKind.kind, apiVersion: custom === undefined ? storedKind.apiVersion : apiVersion };
}

/** Returns a promise if the entries must be converted before they can be read in this version. */
export function awaitConversion({ custom }: ServedKind, entries: Iterable<Entry>): Promise<void> | undefined {
  return custom?.converter?.prepare(entries);
}
