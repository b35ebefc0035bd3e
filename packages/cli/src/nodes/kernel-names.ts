// The names and numbers that the kubelet uses for its rules, routes and tunnels.
export const NODE_TABLE = 'wherry-node';
export const NODE_CHAIN_PREFIX = 'WHERRY-NODE-';
export const ROUTE_PROTOCOL = '87';
export const TUNNEL_DEVICES: readonly string[] = ['wherry-vxlan', 'wherry-vxlan6'];
export const TUNNEL_PORT = 8472;
