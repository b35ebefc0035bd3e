// Upstream: k8s.io/endpointslice/reconciler.go, reconcileByPortMapping.
import type { Endpoint, EndpointSlice, OwnerReference } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { canonicalJson } from '../../pods/template-hash.ts';
import { type DesiredEndpoint, endpointKey, type PortGroup, portsKey } from './desired.ts';

/** Annotation that lets consumers measure network programming latency. */
export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

/** The metadata and limits that all slices of one Service share. */
export interface SliceTemplate {
  readonly generateName: string;
  readonly namespace: string;
  readonly owner: OwnerReference;
  readonly labels: Readonly<Record<string, string>>;
  /** The annotations other than the trigger time. If this is undefined, the slices keep theirs. */
  readonly annotations: Readonly<Record<string, string>> | undefined;
  readonly endpointsMax: number;
  /** Keep one empty slice when there are no endpoints. */
  readonly placeholder: boolean;
  /** The owner is being deleted. */
  readonly deleting: boolean;
  /** The trigger time of the first slices: when their source was created. */
  readonly createdMs: number | undefined;
}

export interface SlicePlan {
  readonly create: readonly EndpointSlice[];
  readonly update: readonly EndpointSlice[];
  readonly delete: readonly EndpointSlice[];
}

/** A slice being filled. `slice` is undefined for a new one. */
interface Draft {
  readonly slice: EndpointSlice | undefined;
  readonly ports: PortGroup['ports'];
  readonly endpoints: Endpoint[];
  changed: boolean;
}

/**
 * Distributes the desired endpoints of each family over slices, changing as few slices as possible.
 * @param existing the slices that this controller manages for the Service
 */
export function packSlices(
  template: SliceTemplate,
  wanted: ReadonlyMap<IpFamily, ReadonlyMap<string, PortGroup>>,
  existing: readonly EndpointSlice[],
): SlicePlan {
  const alive = existing.filter((slice) => slice.metadata?.deletionTimestamp === undefined);
  const usable = (slice: EndpointSlice) =>
    (slice.metadata?.ownerReferences ?? []).some(({ uid }) => uid === template.owner.uid) &&
    [...wanted.keys()].some((family) => family === slice.addressType);
  const plan = { create: [] as EndpointSlice[], update: [] as EndpointSlice[], delete: [] as EndpointSlice[] };
  // The garbage collector may just have orphaned the slices of a deleted owner, and would delete new ones again.
  if (!template.deleting) {
    plan.delete.push(...alive.filter((slice) => !usable(slice)));
  }
  for (const [family, groups] of wanted) {
    const slices = alive.filter((slice) => usable(slice) && slice.addressType === family);
    packFamily(template, family, groups, slices, plan);
  }
  return template.deleting ? { ...plan, create: [] } : plan;
}

function packFamily(
  template: SliceTemplate,
  family: IpFamily,
  groups: ReadonlyMap<string, PortGroup>,
  slices: readonly EndpointSlice[],
  plan: { readonly create: EndpointSlice[]; readonly update: EndpointSlice[]; readonly delete: EndpointSlice[] },
): void {
  const byPorts = Map.groupBy(slices, (slice) => portsKey(slice.ports ?? []));
  const drafts: Draft[] = [];
  const spare: EndpointSlice[] = [];
  const changes: (number | undefined)[] = slices.length === 0 ? [template.createdMs] : [];
  for (const [key, group] of groups) {
    fill(template, group, byPorts.get(key) ?? [], drafts, spare, changes);
  }
  for (const [key, unused] of byPorts) {
    if (!groups.has(key)) {
      spare.push(...unused);
    }
  }
  // A Service always has a slice, so that consumers can distinguish "no endpoints" from "not synced yet".
  if (drafts.length === 0 && template.placeholder) {
    drafts.push(placeholder(spare));
  }
  const trigger = triggerTime(changes);
  for (const draft of drafts) {
    if (draft.slice !== undefined && !draft.changed && matchesTemplate(template, draft.slice)) {
      continue;
    }
    // Reuse a slice that would be deleted instead of creating one: one write instead of two.
    const base = draft.slice ?? spare.shift();
    (base === undefined ? plan.create : plan.update).push(buildSlice(template, family, base, draft, trigger));
  }
  plan.delete.push(...spare);
}

function placeholder(spare: EndpointSlice[]): Draft {
  const index = spare.findIndex(({ endpoints, ports }) => (endpoints ?? []).length === 0 && (ports ?? []).length === 0);
  if (index === -1) {
    return { slice: undefined, ports: [], endpoints: [], changed: true };
  }
  const [slice] = spare.splice(index, 1);
  return { slice, ports: [], endpoints: [], changed: false };
}

/** Keeps endpoints in their current slices. New ones fill slices that change anyway, then others, then new slices. */
function fill(
  template: SliceTemplate,
  group: PortGroup,
  existing: readonly EndpointSlice[],
  drafts: Draft[],
  spare: EndpointSlice[],
  changes: (number | undefined)[],
): void {
  const missing = new Map(group.endpoints);
  const kept: Draft[] = [];
  for (const slice of existing) {
    const draft: Draft = { slice, ports: group.ports, endpoints: [], changed: false };
    for (const endpoint of slice.endpoints ?? []) {
      const key = endpointKey(endpoint);
      const desired = missing.get(key);
      missing.delete(key);
      if (desired === undefined) {
        draft.changed = true;
        continue;
      }
      draft.endpoints.push(desired.endpoint);
      if (canonicalJson(endpoint) === canonicalJson(desired.endpoint)) {
        continue;
      }
      draft.changed = true;
      changes.push(desired.sinceMs);
    }
    kept.push(draft);
  }
  const rest = [...missing.values()];
  changes.push(...rest.map(({ sinceMs }) => sinceMs));
  place(template, rest, kept.filter((draft) => draft.changed).sort(fullestFirst));
  if (rest.length > 0) {
    const withCapacity = kept.filter((draft) => draft.endpoints.length + rest.length <= template.endpointsMax);
    place(template, rest, withCapacity.sort(fullestFirst));
  }
  while (rest.length > 0) {
    const fresh: Draft = { slice: undefined, ports: group.ports, endpoints: [], changed: true };
    place(template, rest, [fresh]);
    kept.push(fresh);
  }
  for (const draft of kept) {
    if (draft.endpoints.length > 0) {
      drafts.push(draft);
    } else if (draft.slice !== undefined) {
      spare.push(draft.slice);
    }
  }
}

const fullestFirst = (left: Draft, right: Draft) => right.endpoints.length - left.endpoints.length;

function place(template: SliceTemplate, rest: DesiredEndpoint[], drafts: readonly Draft[]): void {
  for (const draft of drafts) {
    while (rest.length > 0 && draft.endpoints.length < template.endpointsMax) {
      const next = rest.shift();
      if (next === undefined) {
        return;
      }
      draft.endpoints.push(next.endpoint);
      draft.changed = true;
    }
  }
}

function buildSlice(
  template: SliceTemplate,
  addressType: IpFamily,
  base: EndpointSlice | undefined,
  draft: Draft,
  trigger: string | undefined,
): EndpointSlice {
  const { generateName, namespace, owner, labels, annotations } = template;
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      ...(base?.metadata ?? { generateName, namespace, ownerReferences: [owner] }),
      labels,
      annotations: {
        ...(annotations ?? ownAnnotations(base)),
        ...(trigger !== undefined && { [TRIGGER_TIME]: trigger }),
      },
    },
    addressType,
    endpoints: draft.endpoints,
    ports: draft.ports,
  };
}

function matchesTemplate({ labels, annotations }: SliceTemplate, slice: EndpointSlice): boolean {
  if (canonicalJson(labels) !== canonicalJson(slice.metadata?.labels ?? {})) {
    return false;
  }
  return annotations === undefined || canonicalJson(annotations) === canonicalJson(ownAnnotations(slice));
}

function ownAnnotations(slice: EndpointSlice | undefined): Readonly<Record<string, string>> {
  const { [TRIGGER_TIME]: _, ...others } = slice?.metadata?.annotations ?? {};
  return others;
}

/** The time of the oldest change that a write publishes. */
export function triggerTime(changes: readonly (number | undefined)[]): string | undefined {
  const known = changes.filter((time) => time !== undefined);
  return known.length === 0 ? undefined : new Date(Math.min(...known)).toISOString().replace('.000Z', 'Z');
}
