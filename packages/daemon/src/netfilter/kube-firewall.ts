import type { IptablesTable } from './iptables-script.ts';

export const KUBE_FIREWALL = 'KUBE-FIREWALL';

/**
 * With the sysctl route_localnet, other machines could reach what listens on 127.0.0.1. This chain of the filter table
 * prevents that. As upstream, the kubelet and the proxy both write it, and neither removes it.
 */
export const kubeFirewall: IptablesTable = {
  chains: new Map([
    [
      KUBE_FIREWALL,
      [
        '! -s 127.0.0.0/8 -d 127.0.0.0/8 -m comment --comment "block incoming localnet connections" -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP',
      ],
    ],
  ]),
  jumps: [`INPUT -j ${KUBE_FIREWALL}`, `OUTPUT -j ${KUBE_FIREWALL}`],
};
