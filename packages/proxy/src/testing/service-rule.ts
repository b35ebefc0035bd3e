import type { ServiceRule, Target } from '../plan/service-rules.ts';

/** Port 80 of a ClusterIP Service, with the same target for all frontends. */
export function ruleTo(target: Target, more: Partial<ServiceRule> = {}): ServiceRule {
  return {
    key: 'shop/web:http/tcp',
    protocol: 'tcp',
    port: 80,
    clusterIp: '10.96.0.5',
    nodePort: 0,
    externalIps: [],
    loadBalancerIps: [],
    sourceRanges: [],
    affinitySeconds: 0,
    internal: target,
    external: target,
    keepsClientAddress: false,
    shortcut: target,
    ...more,
  };
}
