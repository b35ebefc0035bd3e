// Upstream: k8s.io/apimachinery/pkg/util/validation/ip.go; pkg/apis/core/validation/validation.go, ValidateEndpointIP.
import { type Cidr, cidrContains, parseCidr, parseIp } from '@wherry/formats';
import { type ErrorList, invalid } from './errors.ts';
import { ambiguousCidrMessage, ambiguousIpMessage } from './ip-format.ts';

const IP_MESSAGE = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
const CIDR_MESSAGE = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';

export function validateIp(errors: ErrorList, value: string, path: string): boolean {
  const bytes = parseIp(value);
  const problem = bytes === undefined ? IP_MESSAGE : ambiguousIpMessage(value, bytes);
  if (problem !== undefined) {
    errors.push(invalid(path, value, problem));
  }
  return problem === undefined;
}

export function validateCidr(errors: ErrorList, value: string, path: string): boolean {
  const block = parseCidr(value);
  const problem = block === undefined ? CIDR_MESSAGE : ambiguousCidrMessage(value, block);
  if (problem !== undefined) {
    errors.push(invalid(path, value, problem));
  }
  return problem === undefined;
}

/** Whether `inner` lies in `outer` and is smaller. */
export function isStrictSubset(outer: Cidr, inner: Cidr): boolean {
  return outer.prefixLength < inner.prefixLength && cidrContains(outer, inner.address);
}

/** Rejects addresses that cannot be an endpoint outside one host: unspecified, loopback and link-local. */
export function validateNonSpecialIp(errors: ErrorList, value: string, path: string): void {
  const ip = parseIp(value);
  if (ip === undefined) {
    errors.push(invalid(path, value, 'must be a valid IP address'));
    return;
  }
  if (ip.every((byte) => byte === 0)) {
    errors.push(invalid(path, value, `may not be unspecified (${value})`));
  }
  if (ranges.loopback.some((range) => cidrContains(range, ip))) {
    errors.push(invalid(path, value, 'may not be in the loopback range (127.0.0.0/8, ::1/128)'));
  }
  if (ranges.linkLocal.some((range) => cidrContains(range, ip))) {
    errors.push(invalid(path, value, 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'));
  }
  if (ranges.linkLocalMulticast.some((range) => cidrContains(range, ip))) {
    errors.push(invalid(path, value, 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'));
  }
}

function range(text: string): Cidr {
  const block = parseCidr(text);
  if (block === undefined) {
    throw new Error(`Cannot read the address range ${text}`);
  }
  return block;
}

const ranges = {
  loopback: [range('127.0.0.0/8'), range('::1/128')],
  linkLocal: [range('169.254.0.0/16'), range('fe80::/10')],
  linkLocalMulticast: [range('224.0.0.0/24'), range('ff02::/16')],
};
