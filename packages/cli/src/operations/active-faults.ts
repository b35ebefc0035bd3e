// The faults of a cluster, for `up` and `doctor`, whose findings they may explain.
import * as clusters from '@wherry/clusters';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { faultListing } from '../state/fault-records.ts';

export function faultLines({ clock }: Context, layout: ClusterLayout): readonly string[] {
  return clusters.faultLines(faultListing(layout, clock), clock.now());
}

export function warnOfFaults(context: Context, layout: ClusterLayout): void {
  clusters.warnOfFaults(context, { ...layout, faults: faultListing(layout, context.clock) });
}
