// Checks the objects that come from the store, where another program or a damaged disk may have left anything.
// Upstream decodes, defaults and converts each of them: k8s.io/apiserver/pkg/storage/etcd3/decoder.go.
import {
  type ApiObject,
  applyDefaults,
  decodeObject,
  facts,
  fitsSchema,
  groupVersion,
  type ObjectNode,
  parseGroupVersion,
  quote,
  type Resource,
} from '@wherry/api';
import { isObject } from '@wherry/formats';
import { converterBetween, definitionToV1 } from '@wherry/kinds';
import { migrateObject } from '../storage/migrate.ts';
import { withRetiredFieldsKept } from '../storage/retired-fields.ts';

/**
 * Returns the object itself if it is as an API server writes it, and otherwise a copy in the storage version.
 * @param lacksDefaults as with protobuf, which stores neither empty lists nor the kind of a StatefulSet's claim templates
 * @throws Error if it has another kind, or a field of a wrong type
 */
export function decodeBuiltIn(resource: Resource, stored: ApiObject, lacksDefaults = false): ApiObject {
  const object = stored.apiVersion === 'apiextensions.k8s.io/v1beta1' ? definitionToV1(stored) : stored;
  const storageVersion = groupVersion(resource);
  const apiVersion = String(object.apiVersion || storageVersion);
  const kind = String(object.kind || resource.kind);
  const { group, version } = parseGroupVersion(apiVersion) ?? { group: '', version: '' };
  const node = facts.ofKind(group, version, kind);
  if (node === undefined) {
    throw new Error(`no kind ${quote(kind)} is registered for version ${quote(apiVersion)}`);
  }
  if (kind !== resource.kind) {
    throw new Error(`converting (${version}.${kind}) to (${resource.kind}): unknown conversion`);
  }
  const isTyped = stored.apiVersion === storageVersion && object.kind === kind;
  if (!lacksDefaults && isTyped && fitsSchema(node, object) && hasServersMetadata(object)) {
    return object;
  }
  const migrated = withRetiredFieldsKept(kind, lacksDefaults ? object : (migrateObject(node, object) as ApiObject));
  const defaulted = applyDefaults(group, version, kind, { ...decoded(node, migrated), apiVersion, kind });
  return converterBetween({ ...resource, group, version }, resource)?.(defaulted) ?? defaulted;
}

/**
 * As upstream, the fields of a custom object are not validated when it is read.
 * @throws Error if it has no kind, or malformed metadata
 */
export function decodeCustom(object: ApiObject): ApiObject {
  const { kind, metadata } = object;
  if (typeof kind !== 'string' || kind === '') {
    throw new Error("Object 'Kind' is missing");
  }
  if (!isObject(metadata)) {
    throw new Error('invalid metadata: expected object');
  }
  const node = facts.definition('io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta')?.node as ObjectNode;
  if (fitsSchema(node, metadata) && hasServersMetadata(object)) {
    return object;
  }
  return { ...object, metadata: decoded(node, metadata) };
}

/** False for a manifest, or the output of `kubectl get`, that someone has put into the store. */
function hasServersMetadata({ metadata }: ApiObject): boolean {
  return metadata?.uid !== undefined && metadata.resourceVersion === undefined;
}

function decoded(node: ObjectNode, value: object): object {
  const { object, error } = decodeObject(node, value, { fieldValidation: 'Ignore' });
  if (error !== undefined) {
    throw new Error(error);
  }
  return object;
}
