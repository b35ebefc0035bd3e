// Upstream: pkg/apis/networking/validation/validation.go, ValidateNetworkPolicySpec.
import type { IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec } from '@wherry/api';
import { parseCidr } from '@wherry/formats';
import { ageColumn, nameColumn, selectorText, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { declared, type ErrorList, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import { validateLabelSelector, validatePortNumber, validateSupported, validateWith } from '../validation/fields.ts';
import { isStrictSubset, validateCidr } from '../validation/ip.ts';
import { cidrWarnings } from '../validation/ip-format.ts';
import { portName } from '../validation/names.ts';

const protocols = ['TCP', 'UDP', 'SCTP'];
const policyTypes = ['Ingress', 'Egress'];

export const networkPolicyStrategy = defineStrategy<NetworkPolicy>({
  generation: true,
  countsEmptyIn: 'spec',
  validateObject: (errors, policy) => validateSpec(errors, policy.spec ?? {}),
  warnings: ({ spec }) => [
    ...(spec?.ingress ?? []).flatMap(({ from }, index) => blockWarnings(from, `spec.ingress[${index}].from`)),
    ...(spec?.egress ?? []).flatMap(({ to }, index) => blockWarnings(to, `spec.egress[${index}].to`)),
  ],
  columns: [nameColumn, text('Pod-Selector', (policy) => selectorText(policy.spec?.podSelector)), ageColumn],
});

function blockWarnings(peers: readonly NetworkPolicyPeer[] | undefined, path: string): readonly string[] {
  return (peers ?? []).flatMap(({ ipBlock }, index) => {
    const at = `${path}[${index}].ipBlock`;
    return [
      ...cidrWarnings(ipBlock?.cidr ?? '', `${at}.cidr`),
      ...(ipBlock?.except ?? []).flatMap((except, position) => cidrWarnings(except, `${at}.except[${position}]`)),
    ];
  });
}

function validateSpec(errors: ErrorList, spec: NetworkPolicySpec): void {
  validateLabelSelector(errors, spec.podSelector, 'spec.podSelector');
  for (const [index, rule] of (spec.ingress ?? []).entries()) {
    validateRule(errors, rule.ports ?? [], rule.from ?? [], `spec.ingress[${index}]`, 'from');
  }
  for (const [index, rule] of (spec.egress ?? []).entries()) {
    validateRule(errors, rule.ports ?? [], rule.to ?? [], `spec.egress[${index}]`, 'to');
  }
  const types = spec.policyTypes ?? [];
  if (types.length > policyTypes.length) {
    errors.push(invalid('spec.policyTypes', types, 'may not specify more than two policyTypes'));
    return;
  }
  for (const [index, type] of types.entries()) {
    if (!policyTypes.includes(type)) {
      errors.push(notSupported(`spec.policyTypes[${index}]`, type, policyTypes));
    }
  }
}

function validateRule(
  errors: ErrorList,
  ports: readonly NetworkPolicyPort[],
  peers: readonly NetworkPolicyPeer[],
  path: string,
  peersField: string,
): void {
  for (const [index, port] of ports.entries()) {
    validatePort(errors, port, `${path}.ports[${index}]`);
  }
  for (const [index, peer] of peers.entries()) {
    validatePeer(errors, peer, `${path}.${peersField}[${index}]`);
  }
}

function validatePort(errors: ErrorList, { endPort, port, protocol }: NetworkPolicyPort, path: string): void {
  validateSupported(errors, protocol, protocols, `${path}.protocol`);
  if (typeof port === 'number') {
    validatePortNumber(errors, port, `${path}.port`);
    if (endPort === undefined) {
      return;
    }
    if (endPort < port) {
      errors.push(invalid(`${path}.endPort`, endPort, 'must be greater than or equal to `port`'));
    }
    validatePortNumber(errors, endPort, `${path}.endPort`);
  } else if (typeof port === 'string') {
    if (endPort !== undefined) {
      errors.push(invalid(`${path}.endPort`, endPort, 'may not be specified when `port` is non-numeric'));
    }
    validateWith(errors, portName, port, `${path}.port`);
  } else if (endPort !== undefined) {
    errors.push(invalid(`${path}.endPort`, endPort, 'may not be specified when `port` is not specified'));
  }
}

function validatePeer(errors: ErrorList, peer: NetworkPolicyPeer, path: string): void {
  const { ipBlock, namespaceSelector, podSelector } = peer;
  validateLabelSelector(errors, podSelector, `${path}.podSelector`);
  validateLabelSelector(errors, namespaceSelector, `${path}.namespaceSelector`);
  if (ipBlock !== undefined) {
    validateBlock(errors, ipBlock, `${path}.ipBlock`);
  }
  const count = [podSelector, namespaceSelector, ipBlock].filter((part) => part !== undefined).length;
  if (count === 0) {
    errors.push(required(path, 'must specify a peer'));
  } else if (count > 1 && ipBlock !== undefined) {
    errors.push(forbidden(path, 'may not specify both ipBlock and another peer'));
  }
}

function validateBlock(errors: ErrorList, block: IPBlock, path: string): void {
  if (block.cidr === '') {
    errors.push(declared(required(`${path}.cidr`)));
    return;
  }
  validateCidr(errors, block.cidr, `${path}.cidr`);
  const cidr = parseCidr(block.cidr);
  if (cidr === undefined) {
    return;
  }
  for (const [index, except] of (block.except ?? []).entries()) {
    const at = `${path}.except[${index}]`;
    validateCidr(errors, except, at);
    const part = parseCidr(except);
    if (part === undefined || isStrictSubset(cidr, part)) {
      continue;
    }
    errors.push(invalid(at, except, 'must be a strict subset of `cidr`'));
  }
}
