// Custom kinds are admitted and checked in the version that the client speaks, for each version has rules of its own; only
// what goes to the store and comes from there passes between versions. A webhook may do that, so it can take time.
import type { ApiObject } from '@wherry/api';
import type { Entry } from '../cache/entry.ts';
import type { ServedKind, StoredKind } from './served-kind.ts';

export interface Recoding {
  /** What to wait for before `read` knows all of these; undefined: nothing. Rejects with a StatusError. */
  prepare(entries: Iterable<Entry>): Promise<void> | undefined;
  /** Whether the entry's bytes are in that version. */
  isPlain(entry: Entry): boolean;
  /** The object in the served version. */
  read(entry: Entry): ApiObject;
  /** An object of the stored version in the served one: an object that is not stored yet, for webhooks. */
  show(object: ApiObject): ApiObject | Promise<ApiObject>;
  /** An object of the served version as it is to be stored. @throws StatusError */
  write(object: ApiObject): ApiObject | Promise<ApiObject>;
}

/** An entry's object in the version whose rules hold for it. */
export function ruledObject({ custom }: ServedKind, entry: Entry): ApiObject {
  return custom?.recoding?.read(entry) ?? entry.object();
}

/** What objects of that version say that they are. */
export function ruledType(
  { custom, apiVersion }: ServedKind,
  stored: StoredKind,
): Required<Pick<ApiObject, 'kind' | 'apiVersion'>> {
  return { kind: stored.kind, apiVersion: custom === undefined ? stored.apiVersion : apiVersion };
}

export function prepared({ custom }: ServedKind, entries: Iterable<Entry>): Promise<void> | undefined {
  return custom?.recoding?.prepare(entries);
}
