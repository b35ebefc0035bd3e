import type { Endpoint, EndpointSlice } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import type { PlannedEvent } from '../../status/events.ts';
import { type DesiredEndpoint, endpointKey, type PortGroup } from './desired.ts';
import { type ZoneShares, zoneHints } from './zone-hints.ts';

type Groups = ReadonlyMap<string, PortGroup>;

/**
 * Adds a zone hint to each ready endpoint of a family, if the endpoints can be allocated to zones.
 * @param slices the existing slices, whose hints are kept where possible
 */
export function withZoneHints(
  groups: Groups,
  family: IpFamily,
  slices: readonly EndpointSlice[],
  shares: ZoneShares,
): { readonly groups: Groups; readonly events: readonly PlannedEvent[] } {
  const before = hintsIn(slices.filter(({ addressType }) => addressType === family));
  const ready = [...groups.values()]
    .flatMap(({ endpoints }) => [...endpoints.values()].map(({ endpoint }) => endpoint))
    .filter(({ conditions }) => conditions?.ready === true);
  const known = ready.map((endpoint) => ({ zone: endpoint.zone, hint: before.get(endpointKey(endpoint)) }));
  const outcome = zoneHints(known, shares);
  const message = (text: string) => `${text}, addressType: ${family}`;
  if (outcome.kind === 'none') {
    const notice = { type: 'Warning', reason: 'TopologyAwareHintsDisabled', message: message(outcome.why) } as const;
    return { groups, events: [notice] };
  }
  const enabled = message('Topology Aware Hints has been enabled');
  return {
    groups: hinted(groups, new Map(ready.map((endpoint, index) => [endpoint, outcome.zones[index]]))),
    events: before.size > 0 ? [] : [{ type: 'Normal', reason: 'TopologyAwareHintsEnabled', message: enabled }],
  };
}

function hintsIn(slices: readonly EndpointSlice[]): ReadonlyMap<string, string> {
  return new Map(
    slices.flatMap(({ endpoints }) =>
      (endpoints ?? []).flatMap((endpoint) =>
        (endpoint.hints?.forZones ?? []).map(({ name }) => [endpointKey(endpoint), name] as const),
      ),
    ),
  );
}

function hinted(groups: Groups, zones: ReadonlyMap<Endpoint, string | undefined>): Groups {
  const withHint = (desired: DesiredEndpoint): DesiredEndpoint => {
    const name = zones.get(desired.endpoint);
    if (name === undefined) {
      return desired;
    }
    return { ...desired, endpoint: { ...desired.endpoint, hints: { forZones: [{ name }] } } };
  };
  return new Map(
    [...groups].map(([key, group]) => {
      const endpoints = new Map([...group.endpoints].map(([id, desired]) => [id, withHint(desired)]));
      return [key, { ...group, endpoints }];
    }),
  );
}
