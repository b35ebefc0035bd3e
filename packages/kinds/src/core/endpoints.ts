// Upstream: pkg/apis/core/validation/validation.go, ValidateEndpoints.
import type { EndpointAddress, Endpoints } from '@wherry/api';
import { formatHostPort } from '@wherry/formats';
import { ageColumn, NONE, nameColumn, shortList, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { type ErrorList, required } from '../validation/errors.ts';
import {
  validateDnsLabel,
  validateDnsSubdomain,
  validateOneOf,
  validatePortNumber,
  validateQualifiedName,
} from '../validation/fields.ts';
import { validateIp, validateNonSpecialIp } from '../validation/ip.ts';
import { ipWarnings } from '../validation/ip-format.ts';

const protocols = ['SCTP', 'TCP', 'UDP'];
const SHOWN_MAX = 3;

export const endpointsStrategy = defineStrategy<Endpoints>({
  allowCreateOnUpdate: true,
  validateObject: validateEndpoints,
  warnings: endpointsWarnings,
  columns: [nameColumn, text('Endpoints', endpointsText), ageColumn],
});

function endpointsWarnings({ metadata, subsets }: Endpoints): readonly string[] {
  if (metadata?.labels?.['endpoints.kubernetes.io/managed-by'] === 'endpoint-controller') {
    return [];
  }
  return (subsets ?? []).flatMap((subset, index) =>
    (['addresses', 'notReadyAddresses'] as const).flatMap((field) =>
      (subset[field] ?? []).flatMap(({ ip }, at) => ipWarnings(ip, `subsets[${index}].${field}[${at}].ip`)),
    ),
  );
}

function validateEndpoints(errors: ErrorList, endpoints: Endpoints): void {
  for (const [index, subset] of (endpoints.subsets ?? []).entries()) {
    const at = `subsets[${index}]`;
    const addresses = subset.addresses ?? [];
    const notReady = subset.notReadyAddresses ?? [];
    if (addresses.length + notReady.length === 0) {
      errors.push(required(at, 'must specify `addresses` or `notReadyAddresses`'));
    }
    for (const [i, address] of addresses.entries()) {
      validateAddress(errors, address, `${at}.addresses[${i}]`);
    }
    for (const [i, address] of notReady.entries()) {
      validateAddress(errors, address, `${at}.notReadyAddresses[${i}]`);
    }
    const ports = subset.ports ?? [];
    for (const [i, port] of ports.entries()) {
      const portAt = `${at}.ports[${i}]`;
      if (port.name) {
        validateDnsLabel(errors, port.name, `${portAt}.name`);
      } else if (ports.length > 1) {
        errors.push(required(`${portAt}.name`));
      }
      validatePortNumber(errors, port.port, `${portAt}.port`);
      validateOneOf(errors, port.protocol, protocols, `${portAt}.protocol`);
      if (port.appProtocol !== undefined) {
        validateQualifiedName(errors, port.appProtocol, `${portAt}.appProtocol`);
      }
    }
  }
}

function validateAddress(errors: ErrorList, address: EndpointAddress, path: string): void {
  validateIp(errors, address.ip, `${path}.ip`);
  if (address.hostname) {
    validateDnsLabel(errors, address.hostname, `${path}.hostname`);
  }
  if (address.nodeName !== undefined) {
    validateDnsSubdomain(errors, address.nodeName, `${path}.nodeName`);
  }
  validateNonSpecialIp(errors, address.ip, `${path}.ip`);
}

function endpointsText(endpoints: Endpoints): string {
  const subsets = endpoints.subsets ?? [];
  if (subsets.length === 0) {
    return NONE;
  }
  const shown = subsets.flatMap(({ addresses = [], ports = [] }) => {
    if (ports.length === 0) {
      return addresses.map(({ ip }) => ip);
    }
    return ports.flatMap(({ port }) => addresses.map(({ ip }) => formatHostPort(ip, port)));
  });
  return shortList(shown, SHOWN_MAX);
}
