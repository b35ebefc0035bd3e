import type { HostAlias, PodSpec } from '@wherry/api';
import { checkDnsLabel, checkDnsSubdomain, checkName } from '../../validation/common.ts';
import { type Findings, forbidden, invalid, required } from '../../validation/errors.ts';
import { checkIp } from '../../validation/ip.ts';
import { searchDomain } from '../../validation/names.ts';

const nameserversMax = 3;
const searchesMax = 32;
const searchesLengthMax = 2048;

/** `path` is that of dnsConfig. */
export function checkDns(findings: Findings, spec: PodSpec, path: string): void {
  const config = spec.dnsConfig;
  const nameservers = config?.nameservers ?? [];
  if (spec.dnsPolicy === 'None') {
    if (config === undefined) {
      findings.push(required(path, 'must provide `dnsConfig` when `dnsPolicy` is None'));
      return;
    }
    if (nameservers.length === 0) {
      const detail = 'must provide at least one DNS nameserver when `dnsPolicy` is None';
      findings.push(required(`${path}.nameservers`, detail));
      return;
    }
  }
  if (config === undefined) return;
  if (nameservers.length > nameserversMax) {
    const detail = `must not have more than ${nameserversMax} nameservers`;
    findings.push(invalid(`${path}.nameservers`, nameservers, detail));
  }
  for (const [index, server] of nameservers.entries()) checkIp(findings, server, `${path}.nameservers[${index}]`);
  checkSearches(findings, config.searches ?? [], `${path}.searches`);
  for (const [index, option] of (config.options ?? []).entries()) {
    if (!option.name) findings.push(required(`${path}.options[${index}]`, 'must not be empty'));
  }
}

function checkSearches(findings: Findings, searches: readonly string[], path: string): void {
  if (searches.length > searchesMax) {
    findings.push(invalid(path, searches, `must not have more than ${searchesMax} search paths`));
  }
  if (searches.join(' ').length > searchesLengthMax) {
    const detail = `must not have more than ${searchesLengthMax} characters (including spaces) in the search list`;
    findings.push(invalid(path, searches, detail));
  }
  for (const [index, search] of searches.entries()) {
    // A lone dot is the root domain, which stops the resolver from searching.
    if (search !== '.') checkName(findings, searchDomain, search.replace(/\.$/, ''), `${path}[${index}]`);
  }
}

/** What the pod is called on its network. */
export function checkNames(findings: Findings, spec: PodSpec, path: string): void {
  if (spec.hostname) checkDnsLabel(findings, spec.hostname, `${path}.hostname`);
  if (spec.subdomain) checkDnsLabel(findings, spec.subdomain, `${path}.subdomain`);
  if (spec.hostnameOverride !== undefined) checkHostnameOverride(findings, spec, spec.hostnameOverride, path);
}

function checkHostnameOverride(findings: Findings, spec: PodSpec, name: string, path: string): void {
  const at = `${path}.hostnameOverride`;
  if (spec.hostNetwork === true) findings.push(forbidden(at, 'may not be specified when hostNetwork is true'));
  if (spec.setHostnameAsFQDN === true) {
    findings.push(forbidden(at, 'may not be specified when setHostnameAsFQDN is true'));
  }
  checkDnsSubdomain(findings, name, at);
  if (name.length > 64) findings.push(invalid(at, name, 'must be no more than 64 characters'));
}

export function checkHostAliases(findings: Findings, aliases: readonly HostAlias[], path: string): void {
  for (const [index, alias] of aliases.entries()) {
    checkIp(findings, alias.ip, `${path}[${index}].ip`);
    for (const [position, hostname] of (alias.hostnames ?? []).entries()) {
      checkDnsSubdomain(findings, hostname, `${path}[${index}].hostnames[${position}]`);
    }
  }
}

/** On the host's network a port cannot be another one outside; in a template it may still be undecided. */
export function checkHostNetworkPorts(findings: Findings, spec: PodSpec, path: string, isPod: boolean): void {
  for (const [index, container] of spec.containers.entries()) {
    for (const [position, port] of (container.ports ?? []).entries()) {
      const hostPort = port.hostPort ?? 0;
      if ((!isPod && hostPort === 0) || hostPort === port.containerPort) continue;
      const at = `${path}.containers[${index}].ports[${position}].hostPort`;
      findings.push(invalid(at, hostPort, 'must match `containerPort` when `hostNetwork` is true'));
    }
  }
}
