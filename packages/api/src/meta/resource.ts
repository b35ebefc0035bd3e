// Resources: how they are addressed, and their discovery information.
import type { ListMeta, ObjectMeta } from '../generated/types.ts';

/** The fields that all kinds have in common. */
export interface ApiObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: ObjectMeta;
}

export interface ApiList<T> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ListMeta;
  readonly items: readonly T[];
}

/** A resource and, at compile time only, the type of its objects. `group` is `''` for the core group. */
export interface Resource<T extends ApiObject = ApiObject> {
  readonly group: string;
  readonly version: string;
  /** The plural name, as in URLs. */
  readonly resource: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly __type?: T;
}

/** `group`, `version` and `kind` describe the subresource's request and response bodies. */
export interface ServedSubresource {
  readonly name: string;
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly verbs: readonly string[];
}

export interface ServedResource extends Resource {
  readonly singular: string;
  /** @default the kind followed by `List` */
  readonly listKind?: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  /** Whether this is the preferred version of its group. */
  readonly preferred: boolean;
  /** Whether DELETE responds with the object. Most kinds respond with a Status. */
  readonly returnsDeleted: boolean;
  readonly subresources: readonly ServedSubresource[];
}

/** `v1` for the core group, `apps/v1` otherwise. */
export function groupVersion({ group, version }: { readonly group: string; readonly version: string }): string {
  return group === '' ? version : `${group}/${version}`;
}

/** Splits an `apiVersion`; undefined if it has more than one slash or no version. `/v1` is the core group's. */
export function parseGroupVersion(apiVersion: string): { group: string; version: string } | undefined {
  const slash = apiVersion.indexOf('/');
  if (slash === -1) {
    return apiVersion === '' ? undefined : { group: '', version: apiVersion };
  }
  const group = apiVersion.slice(0, slash);
  const version = apiVersion.slice(slash + 1);
  if (version === '' || version.includes('/')) {
    return undefined;
  }
  return { group, version };
}
