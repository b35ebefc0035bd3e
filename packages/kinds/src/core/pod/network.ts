// Upstream: pkg/apis/core/validation/validation.go, validatePodDNSConfig, ValidateHostAliases,
// validatePodHostNetworkDeps.
import type { HostAlias, PodSpec } from '@wherry/api';
import { type ErrorList, forbidden, invalid, required, tooLong } from '../../validation/errors.ts';
import { validateDnsLabel, validateDnsSubdomain, validateWith } from '../../validation/fields.ts';
import { validateIp } from '../../validation/ip.ts';
import { searchDomain } from '../../validation/names.ts';

const HOSTNAME_LENGTH_MAX = 64;
const NAMESERVERS_MAX = 3;
const SEARCHES_MAX = 32;
const SEARCHES_LENGTH_MAX = 2048;

/** `path` is that of `dnsConfig`. */
export function validateDns(errors: ErrorList, spec: PodSpec, path: string): void {
  const config = spec.dnsConfig;
  const nameservers = config?.nameservers ?? [];
  if (spec.dnsPolicy === 'None') {
    if (config === undefined) {
      errors.push(required(path, 'must provide `dnsConfig` when `dnsPolicy` is None'));
      return;
    }
    if (nameservers.length === 0) {
      const detail = 'must provide at least one DNS nameserver when `dnsPolicy` is None';
      errors.push(required(`${path}.nameservers`, detail));
      return;
    }
  }
  if (config === undefined) {
    return;
  }
  if (nameservers.length > NAMESERVERS_MAX) {
    const detail = `must not have more than ${NAMESERVERS_MAX} nameservers`;
    errors.push(invalid(`${path}.nameservers`, nameservers, detail));
  }
  for (const [index, server] of nameservers.entries()) {
    validateIp(errors, server, `${path}.nameservers[${index}]`);
  }
  validateSearches(errors, config.searches ?? [], `${path}.searches`);
  for (const [index, option] of (config.options ?? []).entries()) {
    if (!option.name) {
      errors.push(required(`${path}.options[${index}]`, 'must not be empty'));
    }
  }
}

function validateSearches(errors: ErrorList, searches: readonly string[], path: string): void {
  if (searches.length > SEARCHES_MAX) {
    errors.push(invalid(path, searches, `must not have more than ${SEARCHES_MAX} search paths`));
  }
  if (searches.join(' ').length > SEARCHES_LENGTH_MAX) {
    const detail = `must not have more than ${SEARCHES_LENGTH_MAX} characters (including spaces) in the search list`;
    errors.push(invalid(path, searches, detail));
  }
  for (const [index, search] of searches.entries()) {
    // A single dot is the root domain, which is valid.
    if (search !== '.') {
      validateWith(errors, searchDomain, search.replace(/\.$/, ''), `${path}[${index}]`);
    }
  }
}

export function validateNames(errors: ErrorList, spec: PodSpec, path: string): void {
  if (spec.hostname) {
    validateDnsLabel(errors, spec.hostname, `${path}.hostname`);
  }
  if (spec.subdomain) {
    validateDnsLabel(errors, spec.subdomain, `${path}.subdomain`);
  }
  if (spec.hostnameOverride !== undefined) {
    validateHostnameOverride(errors, spec, spec.hostnameOverride, path);
  }
}

function validateHostnameOverride(errors: ErrorList, spec: PodSpec, name: string, path: string): void {
  const at = `${path}.hostnameOverride`;
  if (spec.setHostnameAsFQDN === true) {
    errors.push(forbidden(at, 'may not be specified when setHostnameAsFQDN is true'));
  }
  if (spec.hostNetwork === true) {
    errors.push(forbidden(at, 'may not be specified when hostNetwork is true'));
  }
  if (name.length > HOSTNAME_LENGTH_MAX) {
    errors.push(tooLong(at, HOSTNAME_LENGTH_MAX));
  }
  validateDnsSubdomain(errors, name, at);
}

export function validateHostAliases(errors: ErrorList, aliases: readonly HostAlias[], path: string): void {
  for (const [index, alias] of aliases.entries()) {
    validateIp(errors, alias.ip, `${path}[${index}].ip`);
    for (const [position, hostname] of (alias.hostnames ?? []).entries()) {
      validateDnsSubdomain(errors, hostname, `${path}[${index}].hostnames[${position}]`);
    }
  }
}

/** With `hostNetwork`, `hostPort` must equal `containerPort`. A template may leave it unset. */
export function validateHostNetworkPorts(errors: ErrorList, spec: PodSpec, path: string, isPod: boolean): void {
  for (const [index, container] of spec.containers.entries()) {
    for (const [position, port] of (container.ports ?? []).entries()) {
      const hostPort = port.hostPort ?? 0;
      if ((!isPod && hostPort === 0) || hostPort === port.containerPort) {
        continue;
      }
      const at = `${path}.containers[${index}].ports[${position}].hostPort`;
      errors.push(invalid(at, hostPort, 'must match `containerPort` when `hostNetwork` is true'));
    }
  }
}
