// `status.loadBalancer`, which Services and Ingresses share.
// Upstream: pkg/apis/core/validation/validation.go, ValidateLoadBalancerStatus.

import { parseIp } from '@wherry/formats';
import { type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import { validateDnsSubdomain, validateSupported } from '../../validation/fields.ts';
import { validateIp } from '../../validation/ip.ts';
import { ipWarnings } from '../../validation/ip-format.ts';

interface IngressPoint {
  readonly ip?: string;
  readonly hostname?: string;
  readonly ipMode?: string;
}

export function validateIngressPoints(
  errors: ErrorList,
  points: readonly IngressPoint[] | undefined,
  usesIpMode: boolean,
  path: string,
): void {
  for (const [index, point] of (points ?? []).entries()) {
    const at = `${path}[${index}]`;
    if (point.ip) {
      validateIp(errors, point.ip, `${at}.ip`);
    }
    if (usesIpMode) {
      validateIpMode(errors, point, `${at}.ipMode`);
    }
    if (!point.hostname) {
      continue;
    }
    validateDnsSubdomain(errors, point.hostname, `${at}.hostname`);
    if (parseIp(point.hostname) !== undefined) {
      errors.push(invalid(`${at}.hostname`, point.hostname, 'must be a DNS name, not an IP address'));
    }
  }
}

export function ingressPointWarnings(points: readonly IngressPoint[] | undefined): readonly string[] {
  return (points ?? []).flatMap(({ ip = '' }, index) => ipWarnings(ip, `status.loadBalancer.ingress[${index}]`));
}

/** The distinct IPs or hostnames, sorted. */
export function ingressPointsText(points: readonly IngressPoint[] | undefined): string {
  const names = (points ?? []).flatMap((point) => point.ip || point.hostname || []);
  return [...new Set(names)].sort().join(',');
}

function validateIpMode(errors: ErrorList, point: IngressPoint, path: string): void {
  if (point.ipMode === undefined) {
    if (point.ip) {
      errors.push(required(path, 'must be specified when `ip` is set'));
    }
  } else if (!point.ip) {
    errors.push(forbidden(path, 'may not be specified when `ip` is not set'));
  } else {
    validateSupported(errors, point.ipMode, ['Proxy', 'VIP'], path);
  }
}
