import type { EndpointSlice } from '@wherry/api';
import { isIpv6 } from '@wherry/formats';
import { ageColumn, nameColumn, text, unset } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkImmutable,
  checkName,
  checkOneOf,
  checkQualifiedName,
  checkRequired,
  checkSupported,
} from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { duplicate, type Findings, invalid, required, tooMany } from '../validation/errors.ts';
import { checkIp, checkNonSpecialIp } from '../validation/ip.ts';
import { formProblem, ipWarnings } from '../validation/ip-format.ts';
import { asPrefix, dns1123Subdomain, labelValue, type NameRule } from '../validation/names.ts';

type SliceEndpoint = EndpointSlice['endpoints'][number];
type SlicePort = NonNullable<EndpointSlice['ports']>[number];

const addressTypes = ['FQDN', 'IPv4', 'IPv6'];
const protocols = ['SCTP', 'TCP', 'UDP'];
const endpointsMax = 1000;
const addressesMax = 100;
const portsMax = 20_000;
const hintsMax = 8;
const shownMax = 3;

export const endpointSliceStrategy = strategyOf<EndpointSlice>({
  validateName: asPrefix(dns1123Subdomain),
  generation: true,
  prepareForCreate: withoutTopology,
  checkCreate: (findings, slice) => checkSlice(findings, slice),
  warnings: sliceWarnings,
  // Whom a slice belongs to is written in its labels, and so they count as a change of it.
  prepareForUpdate: (wanted, old) => {
    const next = semanticEqual(wanted.endpoints, old.endpoints) ? wanted : withoutTopology(wanted);
    if (semanticEqual(next.metadata?.labels, old.metadata?.labels, 'labels')) return next;
    return { ...next, metadata: { ...next.metadata, generation: (old.metadata?.generation ?? 0) + 1 } };
  },
  checkUpdate: (findings, next, old) => {
    checkSlice(findings, next, old);
    checkImmutable(findings, next.addressType, old.addressType, 'addressType');
  },
  columns: [
    nameColumn,
    text('AddressType', (slice) => slice.addressType),
    text('Ports', (slice) => listText((slice.ports ?? []).map(({ name, port }) => String(port ?? name ?? '*')))),
    text('Endpoints', (slice) => listText((slice.endpoints ?? []).flatMap(({ addresses }) => addresses))),
    ageColumn,
  ],
});

/** The older version's topology says nothing in v1: what counts of it has fields of its own. */
function withoutTopology(slice: EndpointSlice): EndpointSlice {
  if (!slice.endpoints.some(({ deprecatedTopology }) => deprecatedTopology !== undefined)) return slice;
  return { ...slice, endpoints: slice.endpoints.map(({ deprecatedTopology: _topology, ...endpoint }) => endpoint) };
}

function sliceWarnings({ addressType, endpoints, metadata }: EndpointSlice): readonly string[] {
  if (addressType === 'FQDN') return ['spec.addressType: FQDN endpoints are deprecated'];
  // Its addresses are those of pods, many at a time.
  if (metadata?.labels?.['endpointslice.kubernetes.io/managed-by'] === 'endpointslice-controller.k8s.io') return [];
  return (endpoints ?? []).flatMap(({ addresses }, index) =>
    (addresses ?? []).flatMap((address, at) => ipWarnings(address, `endpoints[${index}].addresses[${at}]`)),
  );
}

function checkSlice(findings: Findings, slice: EndpointSlice, old?: EndpointSlice): void {
  checkOneOf(findings, slice.addressType, addressTypes, 'addressType');
  const ports = slice.ports ?? [];
  if (ports.length > portsMax) findings.push(tooMany('ports', ports.length, portsMax));
  else checkPorts(findings, ports);
  const endpoints = slice.endpoints ?? [];
  // What was good enough for earlier rules stays so until it changes.
  if (old !== undefined && semanticEqual(endpoints, old.endpoints)) return;
  if (endpoints.length > endpointsMax) findings.push(tooMany('endpoints', endpoints.length, endpointsMax));
  else {
    for (const [index, endpoint] of endpoints.entries()) {
      checkEndpoint(findings, endpoint, slice.addressType, `endpoints[${index}]`);
    }
  }
}

function checkEndpoint(findings: Findings, endpoint: SliceEndpoint, type: string, path: string): void {
  const addresses = endpoint.addresses ?? [];
  const at = `${path}.addresses`;
  if (addresses.length === 0) findings.push(required(at, 'must contain at least 1 address'));
  else if (addresses.length > addressesMax) findings.push(tooMany(at, addresses.length, addressesMax));
  for (const [index, address] of addresses.entries()) checkAddress(findings, address, type, `${at}[${index}]`);
  if (endpoint.nodeName !== undefined) checkDnsSubdomain(findings, endpoint.nodeName, `${path}.nodeName`);
  if (endpoint.hostname !== undefined) checkDnsLabel(findings, endpoint.hostname, `${path}.hostname`);
  checkHints(findings, endpoint.hints?.forZones ?? [], labelValue, `${path}.hints.forZones`);
  checkHints(findings, endpoint.hints?.forNodes ?? [], dns1123Subdomain, `${path}.hints.forNodes`);
}

function checkHints(
  findings: Findings,
  hints: readonly { readonly name: string }[],
  rule: NameRule,
  path: string,
): void {
  if (hints.length > hintsMax) {
    findings.push(tooMany(path, hints.length, hintsMax));
    return;
  }
  const names = new Set<string>();
  for (const [index, { name }] of hints.entries()) {
    const at = `${path}[${index}].name`;
    if (names.has(name)) findings.push(duplicate(at, name));
    names.add(name);
    checkName(findings, rule, name, at);
  }
}

function checkAddress(findings: Findings, address: string, type: string, path: string): void {
  if (type === 'FQDN') {
    checkDomain(findings, address, path);
    return;
  }
  if (type !== 'IPv4' && type !== 'IPv6') return;
  if (!checkIp(findings, address, path)) return;
  const problem = type === 'IPv6' ? formProblem(address) : undefined;
  if (problem !== undefined) {
    findings.push(invalid(path, address, problem));
    return;
  }
  if (isIpv6(address) !== (type === 'IPv6')) {
    // Upstream leaves out which of them it is.
    findings.push(invalid(path.replace(/\[\d+\]$/, ''), address, `must be an ${type} address`));
  }
  checkNonSpecialIp(findings, address, path);
}

/** A fully qualified name, with or without the dot that ends it. */
function checkDomain(findings: Findings, address: string, path: string): void {
  if (!checkRequired(findings, address, path)) return;
  const name = address.endsWith('.') ? address.slice(0, -1) : address;
  if (!checkDnsSubdomain(findings, name, path)) return;
  if (!name.includes('.')) {
    findings.push(invalid(path, name, 'should be a domain with at least two segments separated by dots'));
  }
}

function checkPorts(findings: Findings, ports: readonly SlicePort[]): void {
  const names = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const at = `ports[${index}]`;
    const name = port.name ?? '';
    if (name !== '') checkDnsLabel(findings, name, `${at}.name`);
    if (names.has(name)) findings.push(duplicate(`${at}.name`, name));
    names.add(name);
    if (port.protocol === undefined) findings.push(required(`${at}.protocol`, ''));
    else checkSupported(findings, port.protocol, protocols, `${at}.protocol`);
    if (port.appProtocol !== undefined) checkQualifiedName(findings, port.appProtocol, `${at}.appProtocol`);
  }
}

function listText(entries: readonly string[]): string {
  if (entries.length === 0) return unset;
  const shown = entries.slice(0, shownMax).join(',');
  return entries.length > shownMax ? `${shown} + ${entries.length - shownMax} more...` : shown;
}
