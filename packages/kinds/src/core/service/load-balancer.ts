// The load balancer part of a status, which Services and Ingresses share.

import { parseIp } from '@wherry/formats';
import { checkDnsSubdomain, checkSupported } from '../../validation/common.ts';
import { type Findings, forbidden, invalid, required } from '../../validation/errors.ts';
import { checkIp } from '../../validation/ip.ts';
import { ipWarnings } from '../../validation/ip-format.ts';

interface IngressPoint {
  readonly ip?: string;
  readonly hostname?: string;
  readonly ipMode?: string;
}

export function checkIngressPoints(
  findings: Findings,
  points: readonly IngressPoint[] | undefined,
  usesIpMode: boolean,
  path: string,
): void {
  for (const [index, point] of (points ?? []).entries()) {
    const at = `${path}[${index}]`;
    if (point.ip) checkIp(findings, point.ip, `${at}.ip`);
    if (usesIpMode) checkIpMode(findings, point, `${at}.ipMode`);
    if (!point.hostname) continue;
    checkDnsSubdomain(findings, point.hostname, `${at}.hostname`);
    if (parseIp(point.hostname) !== undefined) {
      findings.push(invalid(`${at}.hostname`, point.hostname, 'must be a DNS name, not an IP address'));
    }
  }
}

export function ingressPointWarnings(points: readonly IngressPoint[] | undefined): readonly string[] {
  return (points ?? []).flatMap(({ ip = '' }, index) => ipWarnings(ip, `status.loadBalancer.ingress[${index}]`));
}

/** The addresses or names in alphabetical order, each once. */
export function ingressPointsText(points: readonly IngressPoint[] | undefined): string {
  const names = (points ?? []).flatMap((point) => point.ip || point.hostname || []);
  return [...new Set(names)].sort().join(',');
}

function checkIpMode(findings: Findings, point: IngressPoint, path: string): void {
  if (point.ipMode === undefined) {
    if (point.ip) findings.push(required(path, 'must be specified when `ip` is set'));
  } else if (!point.ip) {
    findings.push(forbidden(path, 'may not be specified when `ip` is not set'));
  } else {
    checkSupported(findings, point.ipMode, ['Proxy', 'VIP'], path);
  }
}
