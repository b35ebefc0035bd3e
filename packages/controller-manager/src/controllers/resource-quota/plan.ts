import {
  type ApiObject,
  addAmounts,
  equalAmounts,
  formatAmounts,
  maskAmounts,
  parseAmounts,
  parseQuantity,
  type QuotaAmounts,
  quotaEvaluatorOf,
  quotaMatches,
  type Resource,
  type ResourceQuota,
  type ResourceQuotaStatus,
  resourceTable,
  scopeRequirements,
} from '@wherry/api';

/** Resources with their own evaluator or a legacy quota name. */
const known: ReadonlySet<string> = new Set([
  '/pods',
  '/services',
  '/persistentvolumeclaims',
  '/configmaps',
  '/secrets',
  '/replicationcontrollers',
  '/resourcequotas',
  'resource.k8s.io/resourceclaims',
]);

/**
 * The resources to count for these quota names. Names of resources that are not served are ignored.
 * @param custom custom and aggregated resources
 */
export function countedResources(names: readonly string[], custom: readonly Resource[] = []): readonly Resource[] {
  return [...quotable, ...custom].filter(
    (resource) =>
      (known.has(`${resource.group}/${resource.resource}`) || names.some((name) => name.startsWith('count/'))) &&
      names.some((name) => quotaEvaluatorOf(resource).concerns(name)),
  );
}

const quotable: readonly Resource[] = resourceTable.filter(
  ({ namespaced, preferred, verbs, group, resource }, index) =>
    namespaced &&
    ['create', 'list', 'watch', 'delete'].every((verb) => verbs.includes(verb)) &&
    (preferred || resourceTable.findIndex((each) => each.group === group && each.resource === resource) === index),
);

/**
 * The quota's new status; undefined if unchanged.
 * @param objectsOf all objects of a resource in the quota's namespace
 */
export function planQuota(
  quota: ResourceQuota,
  /** Undefined for a resource that cannot be listed, whose usage stays as it is. */
  objectsOf: (resource: Resource) => readonly ApiObject[] | undefined,
  nowMs: number,
  custom: readonly Resource[] = [],
): ResourceQuotaStatus | undefined {
  const hard = parseAmounts(quota.spec?.hard);
  const names = [...hard.keys()];
  // Usage that no evaluator covers keeps its stored value: another controller may maintain it.
  let used: QuotaAmounts = maskAmounts(parseAmounts(quota.status?.used), names);
  for (const resource of countedResources(names, custom)) {
    const objects = objectsOf(resource);
    if (objects !== undefined) {
      used = new Map([...used, ...usageOf(quota, names, resource, objects, nowMs)]);
    }
  }
  const isUnchanged =
    quota.status?.hard !== undefined &&
    quota.status.used !== undefined &&
    equalAmounts(hard, parseAmounts(quota.status.hard)) &&
    equalAmounts(used, parseAmounts(quota.status.used));
  return isUnchanged ? undefined : { hard: { ...quota.spec?.hard }, used: formatAmounts(used) };
}

function usageOf(
  quota: ResourceQuota,
  names: readonly string[],
  resource: Resource,
  objects: readonly ApiObject[],
  nowMs: number,
): QuotaAmounts {
  const evaluator = quotaEvaluatorOf(resource);
  const concerned = names.filter((name) => evaluator.concerns(name));
  let sum: QuotaAmounts = new Map(concerned.map((name) => [name, parseQuantity('0')]));
  for (const object of objects) {
    if (quotaMatches(quota, names, evaluator, object)) {
      sum = addAmounts(sum, maskAmounts(evaluator.usage(object, nowMs), concerned));
    }
  }
  return sum;
}

/** Whether a change lowers an object's usage. Admission has charged any increase, but for one in a pod's status. */
export function needsRecount(
  resource: Resource,
  previous: ApiObject | undefined,
  next: ApiObject | undefined,
  nowMs: number,
): boolean {
  if (next === undefined) {
    return true;
  }
  if (previous === undefined) {
    return false;
  }
  const evaluator = quotaEvaluatorOf(resource);
  const before = evaluator.usage(previous, nowMs);
  const after = evaluator.usage(next, nowMs);
  if (before === after) {
    return false;
  }
  if (resource.kind === 'Pod') {
    return !equalAmounts(before, after);
  }
  return [...before].some(([name, { nano }]) => (after.get(name)?.nano ?? 0n) < nano);
}

/** Whether an update moves an object into or out of a quota's scopes. */
export function changesScope(quota: ResourceQuota, resource: Resource, previous: ApiObject, next: ApiObject): boolean {
  const evaluator = quotaEvaluatorOf(resource);
  const isInScope = (object: ApiObject) => scopeRequirements(quota).every((scope) => evaluator.inScope(object, scope));
  return isInScope(previous) !== isInScope(next);
}
