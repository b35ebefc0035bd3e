import { hintFor, type NamedCluster } from '@wherry/presets';
import { type ClusterConfig, clusterCidrFlag, nodeNetworks, serviceCidrFlag } from '../state/config.ts';
import { findOverlap, type TakenRange } from '../state/ranges/ranges.ts';
import { type Check, fail, warn } from './check.ts';

interface OwnRange {
  readonly cidr: string;
  readonly whose: "nodes'" | "pods'" | "Services'";
}

/** The address ranges of a cluster with virtual nodes. */
export function rangesOf(config: ClusterConfig): readonly OwnRange[] {
  const of = (whose: OwnRange['whose'], cidrs: readonly string[]) => cidrs.map((cidr) => ({ cidr, whose }));
  return [
    ...of(
      "nodes'",
      nodeNetworks(config).map(({ cidr }) => cidr),
    ),
    ...of("pods'", clusterCidrFlag(config).split(',')),
    ...of("Services'", serviceCidrFlag(config).split(',')),
  ];
}

/**
 * Whether a range of a cluster overlaps one that something else uses, such as a VPN that began later.
 * @returns undefined if none does
 */
export function checkRanges(
  cluster: NamedCluster,
  own: readonly OwnRange[],
  taken: readonly TakenRange[],
): Check | undefined {
  const clashes = own.flatMap((range) => {
    const other = findOverlap(range.cidr, taken);
    return other === undefined ? [] : [{ ...range, other }];
  });
  if (clashes.length === 0) {
    return undefined;
  }
  const findings = clashes.map(
    ({ whose, cidr, other }) => `the ${whose} range ${cidr} overlaps ${other.cidr} of ${other.owner}`,
  );
  const cure = `remove the other, or start over with ${hintFor(cluster, 'down --delete')}: a new cluster avoids it`;
  const verdict = clashes.some(({ whose }) => whose === "nodes'") ? fail : warn;
  return verdict('addresses', `${findings.join('; ')}, so one of the two may be unreachable`, cure);
}
