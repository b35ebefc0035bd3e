import {
  compileLabelSelector,
  type LabelFilter,
  type LabelSelector,
  labelsMatch,
  type MatchResources,
  resources,
} from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { Subject } from './versioned-object.ts';

/** The compiled selectors of a webhook, policy or binding. Undefined matches everything. */
export interface Selectors {
  readonly namespaces: LabelFilter | undefined;
  readonly objects: LabelFilter | undefined;
}

export function compileSelectors({ namespaceSelector, objectSelector }: MatchResources = {}): Selectors {
  return { namespaces: selectorFilter(namespaceSelector), objects: selectorFilter(objectSelector) };
}

function selectorFilter(selector: LabelSelector | undefined): LabelFilter | undefined {
  const filter = compileLabelSelector(selector ?? {});
  return filter.requirements.length === 0 && !filter.nothing ? undefined : filter;
}

/**
 * Either the old or the new object may match the objectSelector, so removing a label does not evade it. An object
 * without metadata never matches.
 * @throws StatusError NotFound for a missing namespace
 */
export function selectorsMatch(
  { namespaces, objects }: Selectors,
  subject: Subject,
  reader: ObjectReader,
): boolean | Promise<boolean> {
  const isSelected =
    objects === undefined ||
    [subject.next, subject.old].some(({ labels }) => labels !== undefined && labelsMatch(objects, labels));
  return isSelected && (namespaces === undefined || namespaceMatches(namespaces, subject, reader));
}

/** Cluster-scoped objects always match, except a Namespace, which is matched by its new labels. */
async function namespaceMatches(
  filter: LabelFilter,
  { request, object }: Subject,
  reader: ObjectReader,
): Promise<boolean> {
  const { namespace, subresource, attributes, context } = request;
  const isNamespace = context.info.resource === 'namespaces' && context.info.group === '';
  if (namespace === '' && !isNamespace) {
    return true;
  }
  if (isNamespace && subresource === '' && attributes.operation !== 'DELETE') {
    return labelsMatch(filter, object?.metadata?.labels);
  }
  return labelsMatch(filter, (await reader.readExisting(resources.namespaces, '', namespace)).metadata.labels);
}
