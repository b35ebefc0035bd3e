// Upstream: k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go, CheckRequest.
import {
  type ApiObject,
  addAmounts,
  amountsText,
  exceededNames,
  formatAmounts,
  maskAmounts,
  parseAmounts,
  type QuotaAmounts,
  type QuotaEvaluator,
  quotaMatches,
  type ResourceQuota,
  type ScopedResourceSelectorRequirement,
  scopeRequirements,
  subtractAmounts,
  withoutZeros,
} from '@wherry/api';

/** A write that may consume quota. */
export interface QuotaRequest {
  readonly evaluator: QuotaEvaluator;
  /** `group/resource`. */
  readonly resource: string;
  readonly operation: 'CREATE' | 'UPDATE';
  readonly subresource: string;
  readonly object: ApiObject;
  readonly old: ApiObject | undefined;
}

/** An entry of `limitedResources`: consumption that is allowed only if a quota covers it. */
export interface LimitedResource {
  /** `group/resource`. */
  readonly resource: string;
  readonly matchContains: readonly string[];
  readonly matchScopes: readonly ScopedResourceSelectorRequirement[];
}

export type Charge =
  /** `changed` has the indexes of the quotas that must be written before the request proceeds. */
  | { readonly kind: 'fits'; readonly quotas: readonly ResourceQuota[]; readonly changed: readonly number[] }
  /** With `isGeneric`, upstream's error has no status of its own, so the client gets 500. */
  | { readonly kind: 'refused'; readonly reason: string; readonly isGeneric?: true };

/** Checks a request against all quotas of its namespace, and computes their new usage. */
export function chargeQuotas(
  quotas: readonly ResourceQuota[],
  request: QuotaRequest,
  limitedResources: readonly LimitedResource[],
  nowMs: number,
): Charge {
  const { evaluator, object } = request;
  const matching: { readonly index: number; readonly names: readonly string[] }[] = [];
  for (const [index, quota] of quotas.entries()) {
    const hard = Object.keys(quota.status?.hard ?? {});
    if (!quotaMatches(quota, hard, evaluator, object)) {
      continue;
    }
    const names = hard.filter((name) => evaluator.concerns(name));
    const missing = evaluator.missing(object, names);
    if (missing !== '') {
      return refused(`failed quota: ${nameOf(quota)}: ${missing}`);
    }
    if (names.some((name) => quota.status?.used?.[name] === undefined)) {
      return refused(`status unknown for quota: ${nameOf(quota)}, resources: ${[...names].sort().join(',')}`);
    }
    matching.push({ index, names });
  }
  const usage = evaluator.usage(object, nowMs);
  const negative = [...usage].filter(([, { nano }]) => nano < 0n).map(([name]) => name);
  if (negative.length > 0) {
    return refused(`quota usage is negative for resource(s): ${negative.sort().join(',')}`);
  }
  const deltas = new Map(matching.map(({ index }) => [index, deltaFor(quotas[index], request, usage, nowMs)]));
  const addsNothing = [...deltas.values()].every(({ size }) => size === 0);
  if (addsNothing && (matching.length > 0 || isUnchanged(request, usage, nowMs))) {
    return { kind: 'fits', quotas, changed: [] };
  }
  const coveredNames = matching.flatMap(({ names }) => names);
  const uncovered = missingCoverage(quotas, coveredNames, request, usage, limitedResources);
  return uncovered ?? addUsage(quotas, request, deltas);
}

function refused(reason: string): Charge {
  return { kind: 'refused', reason };
}

/** The usage that the request adds to a quota; for an update, net of the old object's. */
function deltaFor(
  quota: ResourceQuota | undefined,
  { evaluator, operation, old }: QuotaRequest,
  usage: QuotaAmounts,
  nowMs: number,
): QuotaAmounts {
  const counted =
    operation === 'UPDATE' &&
    old !== undefined &&
    quota !== undefined &&
    quotaMatches(quota, Object.keys(quota.status?.hard ?? {}), evaluator, old);
  return withoutZeros(counted ? subtractAmounts(usage, evaluator.usage(old, nowMs)) : usage);
}

function isUnchanged({ evaluator, operation, old }: QuotaRequest, usage: QuotaAmounts, nowMs: number): boolean {
  const before = operation === 'UPDATE' && old !== undefined ? evaluator.usage(old, nowMs) : undefined;
  return withoutZeros(before === undefined ? usage : subtractAmounts(usage, before)).size === 0;
}

/** The denial if the request consumes a limited resource that no quota covers. */
function missingCoverage(
  quotas: readonly ResourceQuota[],
  coveredNames: readonly string[],
  { evaluator, object, resource }: QuotaRequest,
  usage: QuotaAmounts,
  limitedResources: readonly LimitedResource[],
): Charge | undefined {
  if (limitedResources.length === 0) {
    return undefined;
  }
  const limited = limitedResources.filter((limit) => limit.resource === resource);
  const contained = limited.flatMap(({ matchContains }) => matchContains);
  const names = [...withoutZeros(usage).keys()].filter(
    (name) => contained.some((part) => name.includes(part)) && !coveredNames.includes(name),
  );
  if (names.length > 0) {
    return refused(`insufficient quota to consume: ${names.sort().join(',')}`);
  }
  const covering = new Set(
    quotas
      .flatMap(scopeRequirements)
      .filter((requirement) => evaluator.inScope(object, requirement))
      .map(({ scopeName }) => scopeName),
  );
  // As upstream, the scopes of an entry apply whichever resource it names.
  const uncoveredScopes = limitedResources
    .flatMap(({ matchScopes }) => matchScopes)
    .filter((scope) => evaluator.inScope(object, scope) && !covering.has(scope.scopeName));
  if (uncoveredScopes.length === 0) {
    return undefined;
  }
  const reason = `insufficient quota to match these scopes: [${uncoveredScopes.map(scopeText).join(' ')}]`;
  return { kind: 'refused', reason, isGeneric: true };
}

function scopeText({ scopeName, operator, values = [] }: ScopedResourceSelectorRequirement): string {
  return `{${scopeName} ${operator} [${values.join(' ')}]}`;
}

function addUsage(
  quotas: readonly ResourceQuota[],
  { subresource }: QuotaRequest,
  deltas: ReadonlyMap<number, QuotaAmounts>,
): Charge {
  const next = [...quotas];
  const changed: number[] = [];
  for (const [index, delta] of deltas) {
    const quota = quotas[index];
    if (quota === undefined || delta.size === 0) {
      continue;
    }
    const hard = parseAmounts(quota.status?.hard);
    const used = parseAmounts(quota.status?.used);
    const requested = maskAmounts(delta, hard.keys());
    const total = addAmounts(used, requested);
    const exceeded = subresource === 'status' ? [] : exceededNames(maskAmounts(total, requested.keys()), hard);
    if (exceeded.length > 0) {
      const part = (amounts: QuotaAmounts): string => amountsText(maskAmounts(amounts, exceeded));
      return refused(
        `exceeded quota: ${nameOf(quota)}, requested: ${part(requested)}, used: ${part(used)}, limited: ${part(hard)}`,
      );
    }
    if (requested.size === 0) {
      continue;
    }
    next[index] = { ...quota, status: { ...quota.status, used: formatAmounts(total) } };
    changed.push(index);
  }
  return { kind: 'fits', quotas: next, changed };
}

function nameOf(quota: ResourceQuota): string {
  return quota.metadata?.name ?? '';
}
