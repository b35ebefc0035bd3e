// The two IP families, with their names in `ip` and nftables.
import { OVERLAY_DEVICES } from '@wherry/formats';

export interface KernelFamily {
  readonly name: 'IPv4' | 'IPv6';
  /** `ip`'s flag. */
  readonly flag: '-4' | '-6';
  /** The nftables family and address type. */
  readonly nft: 'ip' | 'ip6';
  readonly nftType: 'ipv4_addr' | 'ipv6_addr';
  /** Prefix length of a single address. */
  readonly bits: 32 | 128;
  /** The VXLAN device, which uses this family both inside and outside. */
  readonly overlayDevice: string;
  /** What the tunnel adds to each packet: Ethernet, VXLAN, UDP and the family's own header. */
  readonly overlayBytes: number;
}

export const ipv4: KernelFamily = {
  name: 'IPv4',
  flag: '-4',
  nft: 'ip',
  nftType: 'ipv4_addr',
  bits: 32,
  overlayDevice: OVERLAY_DEVICES.IPv4,
  overlayBytes: 50,
};

export const ipv6: KernelFamily = {
  name: 'IPv6',
  flag: '-6',
  nft: 'ip6',
  nftType: 'ipv6_addr',
  bits: 128,
  overlayDevice: OVERLAY_DEVICES.IPv6,
  overlayBytes: 70,
};

/** @param text an address or a network */
export const kernelFamilyOf = (text: string): KernelFamily => (text.includes(':') ? ipv6 : ipv4);

/** Sorts addresses or CIDRs so that those in the family of `primary` come first. */
export const primaryFirst = (texts: readonly string[], primary: string): readonly string[] =>
  [true, false].flatMap((isPrimary) =>
    texts.filter((text) => (kernelFamilyOf(text) === kernelFamilyOf(primary)) === isPrimary),
  );
