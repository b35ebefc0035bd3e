// Quota usage per resource, shared by the ResourceQuota admission plugin and the quota controller.
// Upstream: pkg/quota/v1/evaluator/core/registry.go.
import type { PersistentVolumeClaim, Pod, ResourceClaim, ResourceQuota, Service } from '../generated/types.ts';
import type { ApiObject } from '../meta/resource.ts';
import { parseQuantity, type Quantity } from '../quantity/quantity.ts';
import { type GroupResource, qualified } from '../status/status-error.ts';
import { itemCount, noItems, oneItem } from './amounts.ts';
import { deviceUsage, isDeviceQuotaName } from './device-usage.ts';
import { isPodQuotaName, missingPodAmounts, podUsage } from './pod-usage.ts';
import { claimInScope, podInScope, scopeRequirements } from './scopes.ts';

type Requirement = ReturnType<typeof scopeRequirements>[number];

/** Computes quota usage for objects of one resource. */
export interface QuotaEvaluator {
  /** Whether this name in a quota's `hard` limits the resource. */
  concerns(quotaName: string): boolean;
  usage(object: ApiObject, nowMs: number): ReadonlyMap<string, Quantity>;
  inScope(object: ApiObject, requirement: Requirement): boolean;
  /** A message naming the fields that these quota names require and the object lacks; '' if it has them all. */
  missing(object: ApiObject, quotaNames: readonly string[]): string;
}

/** Legacy quota names, equivalent to `count/<name>`. */
const legacyNames: ReadonlySet<string> = new Set(['configmaps', 'secrets', 'replicationcontrollers', 'resourcequotas']);

const byResource = new Map<string, QuotaEvaluator>([
  ['pods', podEvaluator()],
  ['services', serviceEvaluator()],
  ['persistentvolumeclaims', claimEvaluator()],
  ['resourceclaims.resource.k8s.io', deviceClaimEvaluator()],
]);

/** The evaluator of a namespaced resource. A resource without its own evaluator gets an object counter. */
export function quotaEvaluatorOf(resource: GroupResource): QuotaEvaluator {
  const name = qualified(resource);
  let found = byResource.get(name);
  if (found === undefined) {
    found = objectCountEvaluator(name, legacyNames.has(name) ? [name] : []);
    byResource.set(name, found);
  }
  return found;
}

/** Whether a quota that limits `hardNames` applies to the object. */
export function quotaMatches(
  quota: ResourceQuota,
  hardNames: readonly string[],
  evaluator: QuotaEvaluator,
  object: ApiObject,
): boolean {
  return (
    hardNames.some((name) => evaluator.concerns(name)) &&
    scopeRequirements(quota).every((requirement) => evaluator.inScope(object, requirement))
  );
}

function objectCountEvaluator(resource: string, aliases: readonly string[]): QuotaEvaluator {
  const names = [`count/${resource}`, ...aliases];
  const usage = new Map(names.map((name) => [name, oneItem]));
  return {
    concerns: (name) => names.includes(name),
    usage: () => usage,
    inScope: () => false,
    missing: () => '',
  };
}

function podEvaluator(): QuotaEvaluator {
  return {
    concerns: isPodQuotaName,
    usage: (object, nowMs) => podUsage(object as Pod, nowMs),
    inScope: (object, requirement) => podInScope(object as Pod, requirement),
    missing: (object, names) => missingPodAmounts(object as Pod, names),
  };
}

function serviceEvaluator(): QuotaEvaluator {
  const names = ['count/services', 'services', 'services.nodeports', 'services.loadbalancers'];
  return {
    concerns: (name) => names.includes(name),
    usage: (object) => {
      const { spec } = object as Service;
      const ports = spec?.ports ?? [];
      const isLoadBalancer = spec?.type === 'LoadBalancer';
      // Node ports are not allocated yet at admission, so count those that will be.
      const requested =
        isLoadBalancer && spec.allocateLoadBalancerNodePorts === false
          ? ports.filter(({ nodePort }) => (nodePort ?? 0) !== 0)
          : ports;
      return new Map([
        ['count/services', oneItem],
        ['services', oneItem],
        ['services.nodeports', itemCount(isLoadBalancer || spec?.type === 'NodePort' ? requested.length : 0)],
        ['services.loadbalancers', isLoadBalancer ? oneItem : noItems],
      ]);
    },
    inScope: () => false,
    missing: () => '',
  };
}

function deviceClaimEvaluator(): QuotaEvaluator {
  return {
    concerns: isDeviceQuotaName,
    usage: (object) => deviceUsage(object as ResourceClaim),
    inScope: () => false,
    missing: () => '',
  };
}

const CLASS_INFIX = '.storageclass.storage.k8s.io/';
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';
const claimNames = ['persistentvolumeclaims', 'requests.storage'];

function claimEvaluator(): QuotaEvaluator {
  return {
    concerns: (name) =>
      name === 'count/persistentvolumeclaims' ||
      claimNames.includes(name) ||
      claimNames.some((suffix) => name.endsWith(`${CLASS_INFIX}${suffix}`)),
    usage: (object) => {
      const claim = object as PersistentVolumeClaim;
      const usage = new Map([
        ['persistentvolumeclaims', oneItem],
        ['count/persistentvolumeclaims', oneItem],
      ]);
      const storage = storageUsage(claim);
      if (storage !== undefined) {
        usage.set('requests.storage', storage);
      }
      const className = claim.metadata?.annotations?.[CLASS_ANNOTATION] ?? claim.spec?.storageClassName ?? '';
      if (className !== '') {
        usage.set(`${className}${CLASS_INFIX}persistentvolumeclaims`, oneItem);
        if (storage !== undefined) {
          usage.set(`${className}${CLASS_INFIX}requests.storage`, storage);
        }
      }
      return usage;
    },
    inScope: (object, requirement) => claimInScope(object as PersistentVolumeClaim, requirement),
    missing: () => '',
  };
}

/** The larger of the requested and the allocated storage, rounded up to whole bytes. */
function storageUsage({ spec, status }: PersistentVolumeClaim): Quantity | undefined {
  const requestText = spec?.resources?.requests?.['storage'];
  if (requestText === undefined) {
    return undefined;
  }
  const requested = parseQuantity(requestText);
  const allocated = status?.allocatedResources?.['storage'];
  const growing = allocated === undefined ? requested : parseQuantity(allocated);
  return wholeUnits(growing.nano > requested.nano ? growing : requested);
}

function wholeUnits({ nano, format }: Quantity): Quantity {
  const unit = 1_000_000_000n;
  return { nano: ((nano + unit - 1n) / unit) * unit, format };
}
