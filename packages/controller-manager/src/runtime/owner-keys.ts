import { type ApiObject, controllerOf, type LabelSelector, labelSelectorMatches, objectKey } from '@wherry/api';
import type { Change, Informer } from '@wherry/client';

/**
 * The keys to queue when a dependent changes (controller-runtime's Owns): its controller of this kind before and after
 * the change, and the owners that could adopt it if it is an orphan.
 */
export function ownerKeys<T extends ApiObject>(
  { object, previous }: Change<ApiObject>,
  kind: string,
  owners: Informer<T>,
  selectorOf: (owner: T) => LabelSelector | undefined,
): readonly (string | undefined)[] {
  const keys = [controllerKey(object, kind), controllerKey(previous, kind)];
  return controllerOf(object.metadata) === undefined ? [...keys, ...orphanOwners(owners, object, selectorOf)] : keys;
}

/** The key of the object's controller, if that is of this kind. */
export function controllerKey(object: ApiObject | undefined, kind: string): string | undefined {
  const owner = controllerOf(object?.metadata);
  return owner?.kind === kind ? `${object?.metadata?.namespace ?? ''}/${owner.name}` : undefined;
}

/** The keys of the owners whose selector matches an orphan in their namespace. An empty selector matches nothing. */
function orphanOwners<T extends ApiObject>(
  cache: Informer<T>,
  object: ApiObject,
  selectorOf: (object: T) => LabelSelector | undefined,
): readonly string[] {
  const labels = object.metadata?.labels;
  if (labels === undefined || cache.size === 0) {
    return [];
  }
  const keys: string[] = [];
  for (const candidate of cache.list()) {
    if (candidate.metadata?.namespace !== object.metadata?.namespace) {
      continue;
    }
    const selector = selectorOf(candidate);
    if (selector === undefined || isEmpty(selector)) {
      continue;
    }
    if (labelSelectorMatches(selector, labels)) {
      keys.push(objectKey(candidate));
    }
  }
  return keys;
}

function isEmpty(selector: LabelSelector): boolean {
  return Object.keys(selector.matchLabels ?? {}).length === 0 && (selector.matchExpressions ?? []).length === 0;
}
