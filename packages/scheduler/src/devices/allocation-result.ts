// Builds a claim's `status.allocation` from the chosen devices.
// Upstream: k8s.io/dynamic-resource-allocation/structured/internal/stable/allocator_stable.go, Allocate.
import type {
  AllocationResult,
  DeviceAllocationConfiguration,
  DeviceClass,
  ExactDeviceRequest,
  NodeSelector,
} from '@wherry/api';
import { omit } from '@wherry/formats';
import type { Claim } from './device-view.ts';
import type { Offer } from './pools.ts';

/** A device that was chosen for a request. */
export interface Choice {
  readonly offer: Offer;
  /** `request` or `request/subrequest`. */
  readonly request: string;
  readonly deviceClass: DeviceClass;
  readonly adminAccess: boolean;
  readonly tolerations: ExactDeviceRequest['tolerations'];
}

/** Whether a constraint or configuration with this list of requests applies to a request or subrequest. */
export function appliesTo({ requests = [] }: { readonly requests?: readonly string[] }, request: string): boolean {
  return requests.length === 0 || requests.some((name) => name === request || request.startsWith(`${name}/`));
}

export function allocationOf(claim: Claim, choices: readonly Choice[]): AllocationResult {
  const results = choices.map(({ offer: { slice, device }, request, adminAccess, tolerations }) => ({
    request,
    driver: slice.spec.driver,
    pool: slice.spec.pool.name,
    device: device.name,
    ...(adminAccess && { adminAccess }),
    ...(tolerations && { tolerations }),
  }));
  const config = configurationOf(claim, choices);
  const nodeSelector = nodeSelectorOf(choices);
  return { devices: { results, ...(config.length > 0 && { config }) }, ...(nodeSelector && { nodeSelector }) };
}

/** The configuration of the classes comes first, so that the claim's takes precedence in the driver. */
function configurationOf({ spec }: Claim, choices: readonly Choice[]): readonly DeviceAllocationConfiguration[] {
  const ofClasses = [...Map.groupBy(choices, ({ deviceClass }) => deviceClass)].flatMap(([deviceClass, own]) => {
    const requests = [...new Set(own.map(({ request }) => request))];
    return (deviceClass.spec.config ?? []).map((config) => ({ ...config, requests, source: 'FromClass' }));
  });
  const ofClaim = (spec.devices?.config ?? []).filter(
    (config) => choices.length === 0 || choices.some(({ request }) => appliesTo(config, request)),
  );
  // A configuration without a list of requests applies to all.
  return [...ofClasses, ...ofClaim.map((config) => ({ ...config, source: 'FromClaim' }))].map((config) =>
    choices.length > 0 && choices.every(({ request }) => appliesTo(config, request))
      ? omit(config, 'requests')
      : config,
  );
}

/** The nodes that reach all the devices; undefined if every node does. A slice's selector has exactly one term. */
function nodeSelectorOf(choices: readonly Choice[]): NodeSelector | undefined {
  const specs = choices.map(({ offer }) => offer.slice.spec);
  const local = specs.find(({ nodeName }) => nodeName)?.nodeName;
  if (local !== undefined) {
    return { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [local] }] }] };
  }
  const terms = specs.flatMap(({ nodeSelector }) => nodeSelector?.nodeSelectorTerms ?? []);
  const merged = (['matchExpressions', 'matchFields'] as const).flatMap((field) => {
    const distinct = new Map(terms.flatMap((term) => term[field] ?? []).map((rule) => [JSON.stringify(rule), rule]));
    return distinct.size === 0 ? [] : [[field, [...distinct.values()]] as const];
  });
  return merged.length === 0 ? undefined : { nodeSelectorTerms: [Object.fromEntries(merged)] };
}
