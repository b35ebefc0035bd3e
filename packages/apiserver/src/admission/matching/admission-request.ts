// A request as webhooks and policies see it: in the client's version or, with matchPolicy Equivalent, in another.
// Upstream: k8s.io/apiserver/pkg/admission/conversion.go, VersionedAttributes.

import type { ApiObject, Resource } from '@wherry/api';
import type { ServedKind } from '../../resources/served-kind.ts';
import type { AdmissionContext, RequestAttributes, SubresourceView } from '../chain.ts';
import type { RuleAttributes } from './rules.ts';

/** A version in which a webhook or policy can receive the request. */
export interface TargetVersion {
  readonly served: ServedKind;
  /** The kind of the request's object, such as Scale for `deployments/scale`. */
  readonly kind: Pick<Resource, 'group' | 'version' | 'kind'>;
}

export interface AdmissionRequest {
  readonly attributes: RequestAttributes;
  readonly context: AdmissionContext;
  readonly subresource: string;
  /** '' for the objects of a deletecollection. */
  readonly name: string;
  /** As upstream, a Namespace's namespace is its own name. */
  readonly namespace: string;
  /** The version that the client used. */
  readonly original: TargetVersion;
  readonly view: SubresourceView | undefined;
}

export const ADMISSION_GROUP = 'admissionregistration.k8s.io';

/** The groups of the reviews, which are exempt because authentication and authorization depend on them. */
const REVIEW_GROUPS: ReadonlySet<string> = new Set(['authentication.k8s.io', 'authorization.k8s.io']);

/**
 * Undefined for requests that webhooks and policies do not see: reviews, those on their own configuration, and those
 * without a context.
 * @param exempt matches the exempt resources of admissionregistration.k8s.io; all by default
 */
export function admissionRequestOf(attributes: RequestAttributes, exempt = /^/): AdmissionRequest | undefined {
  const { context } = attributes;
  if (context === undefined || REVIEW_GROUPS.has(context.info.group)) {
    return undefined;
  }
  if (context.info.group === ADMISSION_GROUP && exempt.test(context.info.resource)) {
    return undefined;
  }
  const { kind: served, info, view } = context;
  const subresource = view?.subresource ?? info.subresource;
  const isNamespace = info.group === '' && info.resource === 'namespaces';
  return {
    attributes,
    context,
    subresource,
    name: info.verb === 'deletecollection' ? '' : attributes.name,
    namespace: isNamespace ? attributes.name : attributes.namespace,
    original: { served, kind: kindAt(served, subresource) ?? served.resource },
    view,
  };
}

export function ruleAttributes(
  { attributes, subresource, name }: AdmissionRequest,
  { served }: TargetVersion,
): RuleAttributes {
  const { group, version, resource, namespaced } = served.resource;
  const { operation } = attributes;
  return { operation, group, version, resource, subresource, isNamespaced: namespaced, name };
}

/** The other versions in which the request can be presented. */
export function equivalentVersions({ original, subresource }: AdmissionRequest): readonly TargetVersion[] {
  const versions = [...(original.served.storedKind?.versions.values() ?? [])];
  return versions.flatMap((served) => {
    const kind = served === original.served ? undefined : kindAt(served, subresource);
    return kind === undefined ? [] : [{ served, kind }];
  });
}

/** Undefined where this version has no such subresource. */
function kindAt({ resource }: ServedKind, subresource: string): TargetVersion['kind'] | undefined {
  return subresource === '' ? resource : resource.subresources.find(({ name }) => name === subresource);
}

/** False for evictions, bindings and the like: their object is not of the resource's kind and has only one version. */
export function isResourceKind({ served, kind }: TargetVersion): boolean {
  return served.storedKind !== undefined && kind.kind === served.resource.kind;
}

/**
 * Converts an object to a target version.
 * @param object in the storage version or, for custom resources, the client's
 */
export async function toTargetVersion(
  target: TargetVersion,
  { original, view }: AdmissionRequest,
  object: ApiObject,
): Promise<ApiObject> {
  if (view !== undefined) {
    return view.of(object);
  }
  const { served } = target;
  if (!isResourceKind(target)) {
    return object;
  }
  return served.custom === undefined
    ? (served.conversion?.fromStored(object) ?? object)
    : convertCustom(original.served, served, object);
}

/** The inverse of `toTargetVersion`, for an object that was mutated in the target version. */
export async function fromTargetVersion(
  target: TargetVersion,
  { original, view }: AdmissionRequest,
  mutated: ApiObject,
  object: ApiObject,
): Promise<ApiObject> {
  if (view !== undefined) {
    return view.writeBack(mutated, object);
  }
  const { served } = target;
  if (!isResourceKind(target)) {
    return mutated;
  }
  return served.custom === undefined
    ? (served.conversion?.toStored(mutated) ?? mutated)
    : convertCustom(served, original.served, mutated);
}

/** Converts a custom object through the storage version. */
async function convertCustom(source: ServedKind, destination: ServedKind, object: ApiObject): Promise<ApiObject> {
  if (source === destination) {
    return object;
  }
  const storable = (await source.custom?.converter?.toStored(object)) ?? object;
  return (await destination.custom?.converter?.fromStored(storable)) ?? storable;
}
