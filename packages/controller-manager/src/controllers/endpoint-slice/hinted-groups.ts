import type { Endpoint, EndpointSlice } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { type DesiredEndpoint, endpointKey, type PortGroup } from './desired.ts';
import { type ZoneShares, zoneHints } from './zone-hints.ts';

/** What users are told of hints for zones. */
export interface HintsNotice {
  readonly type: 'Normal' | 'Warning';
  readonly reason: 'TopologyAwareHintsEnabled' | 'TopologyAwareHintsDisabled';
  readonly message: string;
}

type Groups = ReadonlyMap<string, PortGroup>;

/**
 * Says of each ready endpoint of a family for which zone it is, if they can be shared out.
 * @param slices in which they are until now
 */
export function withZoneHints(
  groups: Groups,
  family: IpFamily,
  slices: readonly EndpointSlice[],
  shares: ZoneShares,
): { readonly groups: Groups; readonly notices: readonly HintsNotice[] } {
  const before = hintsIn(slices.filter(({ addressType }) => addressType === family));
  const ready = [...groups.values()]
    .flatMap(({ endpoints }) => [...endpoints.values()].map(({ endpoint }) => endpoint))
    .filter(({ conditions }) => conditions?.ready === true);
  const known = ready.map((endpoint) => ({ zone: endpoint.zone, hint: before.get(endpointKey(endpoint)) }));
  const outcome = zoneHints(known, shares);
  const message = (words: string) => `${words}, addressType: ${family}`;
  if (outcome.kind === 'none') {
    const notice = { type: 'Warning', reason: 'TopologyAwareHintsDisabled', message: message(outcome.why) } as const;
    return { groups, notices: [notice] };
  }
  const enabled = message('Topology Aware Hints has been enabled');
  return {
    groups: hinted(groups, new Map(ready.map((endpoint, index) => [endpoint, outcome.zones[index]]))),
    notices: before.size > 0 ? [] : [{ type: 'Normal', reason: 'TopologyAwareHintsEnabled', message: enabled }],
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
    if (name === undefined) return desired;
    return { ...desired, endpoint: { ...desired.endpoint, hints: { forZones: [{ name }] } } };
  };
  return new Map(
    [...groups].map(([key, group]) => {
      const endpoints = new Map([...group.endpoints].map(([id, desired]) => [id, withHint(desired)]));
      return [key, { ...group, endpoints }];
    }),
  );
}
