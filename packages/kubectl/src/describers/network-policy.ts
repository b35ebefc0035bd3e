import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '@wherry/api';
import { selectorText } from '../printers/selector-text.ts';
import { type Describer, describeLabels, describeName, selectorOrNone } from './describer.ts';
import type { Outline } from './outline.ts';
import { goTimeText } from './times.ts';

interface Rule {
  readonly ports?: readonly NetworkPolicyPort[] | undefined;
  readonly peers?: readonly NetworkPolicyPeer[] | undefined;
}

const directions = {
  Ingress: { name: 'ingress', peerLabel: 'From', peerName: 'source' },
  Egress: { name: 'egress', peerLabel: 'To', peerName: 'destination' },
};

export const describeNetworkPolicy: Describer<NetworkPolicy> = (policy, outline) => {
  const { podSelector, ingress = [], egress = [], policyTypes = [] } = policy.spec ?? {};
  describeName(outline, policy).field('Created on', goTimeText(policy.metadata?.creationTimestamp));
  describeLabels(outline, policy).block('Spec', (inner) => {
    const selected =
      selectorText(podSelector) || '<none> (Allowing the specific traffic to all pods in this namespace)';
    inner.row(`PodSelector:     ${selected}`);
    const rules = {
      Ingress: ingress.map(({ ports, from }) => ({ ports, peers: from })),
      Egress: egress.map(({ ports, to }) => ({ ports, peers: to })),
    };
    for (const type of ['Ingress', 'Egress'] as const) {
      const { name } = directions[type];
      if (policyTypes.includes(type)) {
        inner.block(`Allowing ${name} traffic`, (list) => describeRules(list, type, rules[type]));
      } else {
        inner.row(`Not affecting ${name} traffic`);
      }
    }
    inner.row(`Policy Types: ${policyTypes.join(', ') || '<none>'}`);
  });
};

/** Each peer has a heading of its own: any one peer admits traffic, and the selectors of one peer must both match. */
function describeRules(outline: Outline, type: keyof typeof directions, rules: readonly Rule[]): void {
  const { name, peerLabel, peerName } = directions[type];
  if (rules.length === 0) {
    outline.row(`<none> (Selected pods are isolated for ${name} connectivity)`);
  }
  for (const [index, { ports = [], peers = [] }] of rules.entries()) {
    if (index > 0) {
      outline.row('----------');
    }
    if (ports.length === 0) {
      outline.row('To Port: <any> (traffic allowed to all ports)');
    }
    for (const port of ports) {
      outline.row(portText(port));
    }
    if (peers.length === 0) {
      outline.row(`${peerLabel}: <any> (traffic not restricted by ${peerName})`);
    }
    for (const peer of peers) {
      outline.block(peerLabel, (inner) => describePeer(inner, peer));
    }
  }
}

function portText({ port = '<nil>', endPort, protocol = 'TCP' }: NetworkPolicyPort): string {
  return endPort === undefined ? `To Port: ${port}/${protocol}` : `To Port Range: ${port}-${endPort}/${protocol}`;
}

function describePeer(outline: Outline, { namespaceSelector, podSelector, ipBlock }: NetworkPolicyPeer): void {
  if (namespaceSelector !== undefined) {
    outline.row(`NamespaceSelector: ${selectorOrNone(namespaceSelector)}`);
  }
  if (podSelector !== undefined) {
    outline.row(`PodSelector: ${selectorOrNone(podSelector)}`);
  }
  if (ipBlock === undefined) {
    return;
  }
  outline.block('IPBlock', (inner) => {
    inner.row(`CIDR: ${ipBlock.cidr}`).row(`Except: ${(ipBlock.except ?? []).join(', ')}`);
  });
}
