// The names and numbers of the rules, routes and tunnels that a kubelet makes in its node's kernel.
// `wherry doctor` and `wherry reset` find them by these.

/** The nftables table of the node's own rules. */
export const NODE_TABLE = 'wherry-node';

/** The start of the names of the node's iptables chains. */
export const NODE_CHAIN_PREFIX = 'WHERRY-NODE-';

/** The route protocol number that marks the kubelet's routes. Only those are ever removed. */
export const ROUTE_PROTOCOL = 87;

/** The VXLAN device of each IP family. */
export const OVERLAY_DEVICES = { IPv4: 'wherry-vxlan', IPv6: 'wherry-vxlan6' } as const;

/** Linux's own UDP port for VXLAN, which flannel uses too; 4789 is Docker's. */
export const OVERLAY_PORT = 8472;
