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
import type { Asked } from './admission-request.ts';
import type { Shown } from './versioned-object.ts';

/** Undefined: everything. */
export function selectorFilter(selector: LabelSelector | undefined): LabelFilter | undefined {
  const filter = compileLabelSelector(selector ?? {});
  return filter.requirements.length === 0 && !filter.nothing ? undefined : filter;
}

/**
 * What is in no namespace is never left out.
 * @param object the one to be written: a namespace that changes its own labels is judged by the new ones
 * @throws StatusError NotFound
 */
export function namespaceMatches(
  filter: LabelFilter | undefined,
  asked: Asked,
  object: ApiObject | undefined,
  reader: ObjectReader,
): boolean | Promise<boolean> {
  const { namespace, subresource, attributes, from } = asked;
  const isNamespace = from.info.resource === 'namespaces' && from.info.group === '';
  if (filter === undefined || (namespace === '' && !isNamespace)) return true;
  if (isNamespace && subresource === '' && attributes.operation !== 'DELETE') {
    return labelsMatch(filter, object?.metadata?.labels);
  }
  const known = reader.read(resources.namespaces, '', namespace);
  if (known !== undefined) return labelsMatch(filter, known.metadata?.labels);
  return reader.readFresh(resources.namespaces, '', namespace).then((found) => {
    if (found === undefined) throw notFound(resources.namespaces, namespace);
    return labelsMatch(filter, found.metadata?.labels);
  });
}

/** One of the two is enough: nobody escapes by taking a label away. What has no metadata has no labels to look at. */
export function objectMatches(filter: LabelFilter | undefined, object: Shown, old: Shown): boolean {
  if (filter === undefined) return true;
  return [object, old].some(({ labels }) => labels !== undefined && labelsMatch(filter, labels));
}
