/** Prefix lengths of the nodes' pod CIDRs, by IP family. */
export interface NodeMaskSizes {
  readonly IPv4: number;
  readonly IPv6: number;
}

/** The values of the flags; 0 means not set. */
export interface GivenMaskSizes extends NodeMaskSizes {
  /** --node-cidr-mask-size, for single-stack clusters. */
  readonly single: number;
}

const DEFAULTS: NodeMaskSizes = { IPv4: 24, IPv6: 64 };

/** Applies the defaults. `problem` is set if a flag does not fit the cluster's IP families, as upstream. */
export function nodeMaskSizes(
  { single, IPv4, IPv6 }: GivenMaskSizes,
  clusterCidr: string,
): { readonly sizes: NodeMaskSizes; readonly problem?: string } {
  const [flag, flag4, flag6] = ['', '-ipv4', '-ipv6'].map((family) => `--node-cidr-mask-size${family}`);
  const sizes = { IPv4: IPv4 || DEFAULTS.IPv4, IPv6: IPv6 || DEFAULTS.IPv6 };
  const isDual = clusterCidr.includes(',');
  const isIpv6 = clusterCidr.includes(':');
  if (single !== 0) {
    if (isDual) {
      return { sizes, problem: `usage of ${flag} is not allowed with dual-stack clusters: use ${flag4} and ${flag6}` };
    }
    if (IPv4 !== 0 || IPv6 !== 0) {
      return { sizes, problem: `${flag} cannot be given beside ${flag4} or ${flag6}` };
    }
    return { sizes: { IPv4: single, IPv6: single } };
  }
  if (isDual || clusterCidr === '') {
    return { sizes };
  }
  if (isIpv6 && IPv4 !== 0) {
    return { sizes, problem: `${flag4} is not for a cluster that has IPv6 only` };
  }
  if (!isIpv6 && IPv6 !== 0) {
    return { sizes, problem: `${flag6} is not for a cluster that has IPv4 only` };
  }
  return { sizes };
}
