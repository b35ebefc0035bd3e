import type { NodeSpec } from '@wherry/api';

/** A node's pod CIDRs, one for each IP family. Old clients set only `podCIDR`. */
export function podCidrs({ podCIDR = '', podCIDRs = [] }: NodeSpec = {}): readonly string[] {
  if (podCIDRs.length > 0) {
    return podCIDRs;
  }
  return podCIDR === '' ? [] : [podCIDR];
}
