import { getCondition, resources, type ServiceCIDR } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type IpRange, ipRange } from './ip-range.ts';

/** The ranges of all ready ServiceCIDRs, or `configured` while no ServiceCIDR exists. */
export function serviceRanges(reader: Pick<ObjectReader, 'all'>, configured: readonly IpRange[]): readonly IpRange[] {
  const serviceCidrs = [...reader.all(resources.servicecidrs)];
  if (serviceCidrs.length === 0) {
    return configured;
  }
  const cidrs = serviceCidrs.filter(isReady).flatMap(({ spec }) => spec?.cidrs ?? []);
  return cidrs.map(ipRange).filter((range) => range !== undefined);
}

/** A ServiceCIDR without a Ready condition counts as ready, since its controller may not be running. */
function isReady({ metadata, status }: ServiceCIDR): boolean {
  const ready = getCondition(status?.conditions, 'Ready');
  return metadata?.deletionTimestamp === undefined && (ready === undefined || ready.status === 'True');
}
