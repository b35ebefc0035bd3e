import {
  type ApiObject,
  compileLabelSelector,
  type LabelFilter,
  type LabelSelector,
  labelsMatch,
  notFound,
  resources,
} from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionRequest } from './admission-request.ts';
import type { VersionedObject } from './versioned-object.ts';

/** Undefined for a selector that matches everything. */
export function selectorFilter(selector: LabelSelector | undefined): LabelFilter | undefined {
  const filter = compileLabelSelector(selector ?? {});
  return filter.requirements.length === 0 && !filter.nothing ? undefined : filter;
}

/**
 * Evaluates a namespaceSelector. Cluster-scoped objects other than namespaces always match.
 * @param object the object being written; a Namespace is matched by its new labels
 * @throws StatusError NotFound
 */
export function namespaceMatches(
  filter: LabelFilter | undefined,
  request: AdmissionRequest,
  object: ApiObject | undefined,
  reader: ObjectReader,
): boolean | Promise<boolean> {
  const { namespace, subresource, attributes, context } = request;
  const isNamespace = context.info.resource === 'namespaces' && context.info.group === '';
  if (filter === undefined || (namespace === '' && !isNamespace)) return true;
  if (isNamespace && subresource === '' && attributes.operation !== 'DELETE') {
    return labelsMatch(filter, object?.metadata?.labels);
  }
  const cached = reader.read(resources.namespaces, '', namespace);
  if (cached !== undefined) return labelsMatch(filter, cached.metadata?.labels);
  return reader.readFresh(resources.namespaces, '', namespace).then((found) => {
    if (found === undefined) throw notFound(resources.namespaces, namespace);
    return labelsMatch(filter, found.metadata?.labels);
  });
}

/**
 * Either the old or the new object may match, so removing a label does not evade it. An object without metadata never
 * matches.
 */
export function objectMatches(filter: LabelFilter | undefined, object: VersionedObject, old: VersionedObject): boolean {
  if (filter === undefined) return true;
  return [object, old].some(({ labels }) => labels !== undefined && labelsMatch(filter, labels));
}
