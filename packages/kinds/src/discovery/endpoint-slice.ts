// Upstream: pkg/registry/discovery/endpointslice/strategy.go; pkg/apis/discovery/validation/validation.go.
import { type EndpointSlice, resources } from '@wherry/api';
import { isIpv6 } from '@wherry/formats';
import { ageColumn, nameColumn, shortList, text, UNSET } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { metadataSchema, schemaOf } from '../validation/equality.ts';
import { declared, duplicate, type ErrorList, immutable, invalid, required, tooMany } from '../validation/errors.ts';
import {
  validateDnsLabel,
  validateDnsSubdomain,
  validateOneOf,
  validateQualifiedName,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { validateIp, validateNonSpecialIp } from '../validation/ip.ts';
import { ipWarnings, nonCanonicalIpMessage } from '../validation/ip-format.ts';
import { dns1123Subdomain, labelValue, type NameRule } from '../validation/names.ts';

const sliceSchema = schemaOf(resources.endpointslices);

type SliceEndpoint = EndpointSlice['endpoints'][number];
type SlicePort = NonNullable<EndpointSlice['ports']>[number];

const addressTypes = ['FQDN', 'IPv4', 'IPv6'];
const controllers = ['endpointslice-controller.k8s.io', 'endpointslicemirroring-controller.k8s.io'];
const protocols = ['SCTP', 'TCP', 'UDP'];
const ENDPOINTS_MAX = 1000;
const ADDRESSES_MAX = 100;
const PORTS_MAX = 20_000;
const HINTS_MAX = 8;
const SHOWN_MAX = 3;

export const endpointSliceStrategy = defineStrategy<EndpointSlice>({
  generation: true,
  prepareForCreate: withoutTopology,
  validateCreate: (errors, slice) => validateSlice(errors, slice),
  warnings: sliceWarnings,
  // A label names the slice's Service, so a change of labels increments the generation too. As upstream, so does a
  // topology that is dropped.
  prepareForUpdate: (updated, old) => {
    const keepsEndpoints = sliceSchema.field('endpoints').equal(updated.endpoints, old.endpoints);
    const next = keepsEndpoints ? updated : withoutTopology(updated);
    if (keepsEndpoints && metadataSchema.field('labels').equal(next.metadata?.labels, old.metadata?.labels)) {
      return next;
    }
    return { ...next, metadata: { ...next.metadata, generation: (old.metadata?.generation ?? 0) + 1 } };
  },
  validateChange: (errors, next, old) => {
    validateSlice(errors, next, old);
    if (next.addressType !== old.addressType) {
      errors.push(immutable('addressType'));
    }
  },
  columns: [
    nameColumn,
    text('AddressType', (slice) => slice.addressType),
    text('Ports', (slice) => listText((slice.ports ?? []).map(({ name, port }) => String(port ?? name ?? '*')))),
    text('Endpoints', (slice) => listText((slice.endpoints ?? []).flatMap(({ addresses }) => addresses))),
    ageColumn,
  ],
});

/** `deprecatedTopology` cannot be written through v1, which has `zone` and `nodeName` instead. */
function withoutTopology(slice: EndpointSlice): EndpointSlice {
  if (!slice.endpoints.some(({ deprecatedTopology }) => deprecatedTopology !== undefined)) {
    return slice;
  }
  return { ...slice, endpoints: slice.endpoints.map(({ deprecatedTopology: _topology, ...endpoint }) => endpoint) };
}

function sliceWarnings(
  { addressType, endpoints, metadata }: EndpointSlice,
  old: EndpointSlice | undefined,
): readonly string[] {
  if (addressType === 'FQDN') {
    return old === undefined ? ['spec.addressType: FQDN endpoints are deprecated'] : [];
  }
  // The controller's slices are large and hold pod IPs, which the pods' own warnings cover.
  if (controllers.includes(metadata?.labels?.['endpointslice.kubernetes.io/managed-by'] ?? '')) {
    return [];
  }
  return (endpoints ?? []).flatMap(({ addresses }, index) =>
    (addresses ?? []).flatMap((address, at) => ipWarnings(address, `endpoints[${index}].addresses[${at}]`)),
  );
}

function validateSlice(errors: ErrorList, slice: EndpointSlice, old?: EndpointSlice): void {
  validateOneOf(errors, slice.addressType, addressTypes, 'addressType');
  const ports = slice.ports ?? [];
  if (ports.length > PORTS_MAX) {
    errors.push(tooMany('ports', ports.length, PORTS_MAX));
  } else {
    validatePorts(errors, ports);
  }
  const endpoints = slice.endpoints ?? [];
  // Unchanged endpoints are not validated again, because they may predate a rule.
  if (old !== undefined && sliceSchema.field('endpoints').equal(endpoints, old.endpoints)) {
    return;
  }
  if (endpoints.length > ENDPOINTS_MAX) {
    errors.push(tooMany('endpoints', endpoints.length, ENDPOINTS_MAX));
  } else {
    for (const [index, endpoint] of endpoints.entries()) {
      validateEndpoint(errors, endpoint, slice.addressType, `endpoints[${index}]`);
    }
  }
}

function validateEndpoint(errors: ErrorList, endpoint: SliceEndpoint, type: string, path: string): void {
  const addresses = endpoint.addresses ?? [];
  const at = `${path}.addresses`;
  if (addresses.length === 0) {
    errors.push(declared(required(at)));
  } else if (addresses.length > ADDRESSES_MAX) {
    errors.push(tooMany(at, addresses.length, ADDRESSES_MAX));
  }
  for (const [index, address] of addresses.entries()) {
    validateAddress(errors, address, type, `${at}[${index}]`);
  }
  if (endpoint.nodeName !== undefined) {
    validateDnsSubdomain(errors, endpoint.nodeName, `${path}.nodeName`);
  }
  if (endpoint.hostname !== undefined) {
    validateDnsLabel(errors, endpoint.hostname, `${path}.hostname`);
  }
  validateHints(errors, endpoint.hints?.forZones ?? [], labelValue, `${path}.hints.forZones`);
  validateHints(errors, endpoint.hints?.forNodes ?? [], dns1123Subdomain, `${path}.hints.forNodes`);
}

function validateHints(
  errors: ErrorList,
  hints: readonly { readonly name: string }[],
  rule: NameRule,
  path: string,
): void {
  if (hints.length > HINTS_MAX) {
    errors.push(tooMany(path, hints.length, HINTS_MAX));
    return;
  }
  const names = new Set<string>();
  for (const [index, { name }] of hints.entries()) {
    const at = `${path}[${index}].name`;
    if (names.has(name)) {
      errors.push(duplicate(at, name));
    }
    names.add(name);
    validateWith(errors, rule, name, at);
  }
}

function validateAddress(errors: ErrorList, address: string, type: string, path: string): void {
  if (type === 'FQDN') {
    validateDomain(errors, address, path);
    return;
  }
  if (type !== 'IPv4' && type !== 'IPv6') {
    return;
  }
  if (!validateIp(errors, address, path)) {
    return;
  }
  const problem = type === 'IPv6' ? nonCanonicalIpMessage(address) : undefined;
  if (problem !== undefined) {
    errors.push(invalid(path, address, problem));
    return;
  }
  if (isIpv6(address) !== (type === 'IPv6')) {
    // Upstream omits the address's index from the path.
    errors.push(invalid(path.replace(/\[\d+\]$/, ''), address, `must be an ${type} address`));
  }
  validateNonSpecialIp(errors, address, path);
}

/** A fully qualified domain name, with or without a trailing dot. */
function validateDomain(errors: ErrorList, address: string, path: string): void {
  if (!validateRequired(errors, address, path)) {
    return;
  }
  const name = address.endsWith('.') ? address.slice(0, -1) : address;
  if (!validateDnsSubdomain(errors, name, path)) {
    return;
  }
  if (!name.includes('.')) {
    errors.push(invalid(path, name, 'should be a domain with at least two segments separated by dots'));
    return;
  }
  for (const label of name.split('.')) {
    if (!validateDnsLabel(errors, label, path)) {
      return;
    }
  }
}

function validatePorts(errors: ErrorList, ports: readonly SlicePort[]): void {
  const names = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const at = `ports[${index}]`;
    const name = port.name ?? '';
    if (name !== '') {
      validateDnsLabel(errors, name, `${at}.name`);
    }
    if (names.has(name)) {
      errors.push(duplicate(`${at}.name`, name));
    }
    names.add(name);
    if (port.protocol === undefined) {
      errors.push(required(`${at}.protocol`));
    } else {
      validateSupported(errors, port.protocol, protocols, `${at}.protocol`);
    }
    if (port.appProtocol !== undefined) {
      validateQualifiedName(errors, port.appProtocol, `${at}.appProtocol`);
    }
  }
}

function listText(entries: readonly string[]): string {
  return entries.length === 0 ? UNSET : shortList(entries, SHOWN_MAX);
}
