// Parses the flags for labels, taints, addresses and the cloud provider.

import { isForbiddenNodeLabel, labelValueProblems, qualifiedNameProblems, type Taint } from '@wherry/api';
import { canonicalIp, familyOf, parseIp } from '@wherry/formats';

const effects: readonly string[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/** @param flags each `key=value` */
export function parseLabels(flags: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(flags.map((label) => label.split('=', 2)).map(([key = '', value = '']) => [key, value]));
}

/** @throws Error with upstream's message for labels that a node may not give itself */
export function checkOwnLabels(labels: Readonly<Record<string, string>>): void {
  const forbidden = Object.keys(labels).filter(isForbiddenNodeLabel).sort();
  if (forbidden.length === 0) {
    return;
  }
  throw new Error(
    `failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${forbidden.join(' ')}]`,
  );
}

/**
 * @param flag `key=value:effect` or `key:effect`
 * @throws Error when it is neither
 */
export function parseTaint(flag: string): Taint {
  const [, key = '', value, effect = ''] = /^([^=:]+)(?:=([^:]*))?:(.+)$/.exec(flag) ?? [];
  if (key === '' || !effects.includes(effect)) {
    throw new Error(
      `Cannot read taint "${flag}": write key=value:effect, with one of the effects ${effects.join(', ')}`,
    );
  }
  return { key, ...(value !== undefined && value !== '' && { value }), effect };
}

/** @throws Error for a taint that the API server would refuse */
export function checkTaint({ key, value = '' }: Taint): void {
  const [problem] = [...qualifiedNameProblems(key), ...labelValueProblems(value)];
  if (problem !== undefined) {
    throw new Error(`invalid taint "${key}": ${problem}`);
  }
}

/**
 * @param flag --node-ip: an address, or one for each IP family with a comma between
 * @throws Error with upstream's message
 */
export function parseNodeIps(flag: string): readonly string[] {
  const ips = listOf(flag);
  const invalid = ips.find((ip) => parseIp(ip) === undefined);
  if (invalid !== undefined) {
    throw new Error(`bad --node-ip "${flag}": could not parse "${invalid}"`);
  }
  const addresses = ips.map(canonicalIp);
  const families = new Set(addresses.map(familyOf));
  if (ips.length === 0 || families.size !== ips.length) {
    throw new Error(`bad --node-ip "${flag}": must contain either a single IP or a dual-stack pair of IPs`);
  }
  return addresses;
}

/**
 * @param flag --cloud-provider
 * @throws Error with upstream's message
 */
export function isExternalProvider(flag = ''): boolean {
  if (flag === '') {
    return false;
  }
  if (flag === 'external') {
    return true;
  }
  throw new Error(
    `cloud provider "${flag}" was specified, but built-in cloud providers are disabled. Please set --cloud-provider=external and migrate to an external cloud provider`,
  );
}

/** Splits a comma-separated flag; empty if the flag is absent. */
export function listOf(flag: string | undefined): readonly string[] {
  return (flag ?? '')
    .split(',')
    .map((text) => text.trim())
    .filter((text) => text !== '');
}
