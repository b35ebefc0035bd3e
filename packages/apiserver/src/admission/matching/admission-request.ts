// A request as webhooks and policies are told of it: in the client's words, or in those of another version.

import type { ApiObject, Resource } from '@wherry/api';
import type { ServedKind } from '../../resources/served-kind.ts';
import type { Excerpt, RequestAttributes, RequestOrigin } from '../chain.ts';
import type { Deed } from './rules.ts';

/** One of the versions in which a request can be told. */
export interface Telling {
  readonly served: ServedKind;
  /** Of the object that goes with it: of `deployments/scale` a Scale. */
  readonly kind: Pick<Resource, 'group' | 'version' | 'kind'>;
}

export interface Asked {
  readonly attributes: RequestAttributes;
  readonly from: RequestOrigin;
  readonly subresource: string;
  /** As the client put it: '' for each object of a collection. */
  readonly name: string;
  /** As upstream says it: a namespace is in itself. */
  readonly namespace: string;
  /** The client's own version. */
  readonly asPut: Telling;
  readonly excerpt: Excerpt | undefined;
}

const ownGroup = 'admissionregistration.k8s.io';

/**
 * Undefined for what webhooks and policies have no say in: their own configuration, and what the server does by itself.
 * @param own how the names of their resources in the group of admission begin or end; all of them by default
 */
export function askedOf(attributes: RequestAttributes, own = /^/): Asked | undefined {
  const { from } = attributes;
  if (from === undefined || (from.info.group === ownGroup && own.test(from.info.resource))) return undefined;
  const { kind: served, info, excerpt } = from;
  const subresource = excerpt?.subresource ?? info.subresource;
  const isNamespace = info.group === '' && info.resource === 'namespaces';
  return {
    attributes,
    from,
    subresource,
    name: info.verb === 'deletecollection' ? '' : attributes.name,
    namespace: isNamespace ? attributes.name : attributes.namespace,
    asPut: { served, kind: kindAt(served, subresource) ?? served.resource },
    excerpt,
  };
}

export function deedOf({ attributes, subresource, name }: Asked, { served }: Telling): Deed {
  const { group, version, resource, namespaced } = served.resource;
  const { operation } = attributes;
  return { operation, group, version, resource, subresource, isNamespaced: namespaced, name };
}

/** The same request in all other versions. */
export function otherTellings({ asPut, subresource }: Asked): readonly Telling[] {
  const versions = [...(asPut.served.stored?.versions.values() ?? [])];
  return versions.flatMap((served) => {
    const kind = served === asPut.served ? undefined : kindAt(served, subresource);
    return kind === undefined ? [] : [{ served, kind }];
  });
}

/** Undefined where this version has no such subresource. */
function kindAt({ resource }: ServedKind, subresource: string): Telling['kind'] | undefined {
  return subresource === '' ? resource : resource.subresources.find(({ name }) => name === subresource);
}

/** What is posted to some subresources (evictions, bindings) is no object of the resource: it has one version. */
export function isOwnShape({ served, kind }: Telling): boolean {
  return served.stored !== undefined && kind.kind === served.resource.kind;
}

/**
 * An object in another telling of its request.
 * @param object in the version whose rules hold for it: the stored one, of custom kinds the client's
 */
export async function shownIn(telling: Telling, { asPut, excerpt }: Asked, object: ApiObject): Promise<ApiObject> {
  if (excerpt !== undefined) return excerpt.of(object);
  const { served } = telling;
  if (!isOwnShape(telling)) return object;
  return served.custom === undefined
    ? (served.conversion?.fromStored(object) ?? object)
    : between(asPut.served, served, object);
}

/** The object again, after somebody changed how it was shown. */
export async function takenBack(
  telling: Telling,
  { asPut, excerpt }: Asked,
  shown: ApiObject,
  object: ApiObject,
): Promise<ApiObject> {
  if (excerpt !== undefined) return excerpt.putBack(shown, object);
  const { served } = telling;
  if (!isOwnShape(telling)) return shown;
  return served.custom === undefined
    ? (served.conversion?.toStored(shown) ?? shown)
    : between(served, asPut.served, shown);
}

/** Versions of a custom kind pass through the stored one. */
async function between(from: ServedKind, to: ServedKind, object: ApiObject): Promise<ApiObject> {
  if (from === to) return object;
  const stored = (await from.custom?.recoding?.write(object)) ?? object;
  return (await to.custom?.recoding?.show(stored)) ?? stored;
}
