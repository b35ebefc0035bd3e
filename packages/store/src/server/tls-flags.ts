// What the flags say about TLS. The store demands certificates of everyone; with --allow-unsafe-tls it takes what etcd takes.
import { join } from 'node:path';
import { FlagError, tlsPolicyOf } from '@wherry/daemon';
import { FIXTURES } from '../directory/contents.ts';
import { addressOf } from '../replica/identity.ts';
import type { TlsFlags } from '../transport/certificates.ts';
import { flags, type StoreFlags } from './flags.ts';

type Side = 'client' | 'peer';

export const certificateFlags = [
  'cert-file',
  'key-file',
  'trusted-ca-file',
  'peer-cert-file',
  'peer-key-file',
  'peer-trusted-ca-file',
] as const;

export function tlsFlagsOf(side: Side, values: StoreFlags): TlsFlags {
  const prefix = side === 'peer' ? 'peer-' : '';
  const folder = join(values['data-dir'], FIXTURES, side);
  const hosts = (): string[] => values[`listen-${side}-urls`].map((url) => addressOf(url).host);
  return {
    ca: values[`${prefix}trusted-ca-file`],
    cert: values[`${prefix}cert-file`],
    key: values[`${prefix}key-file`],
    requiresCertificate: values[`${prefix}client-cert-auth`],
    automatic: values[`${prefix}auto-tls`] ? { folder, hosts: hosts() } : undefined,
    policy: policyOf(values),
  };
}

/** @throws Error with etcd's message */
function policyOf(values: StoreFlags): TlsFlags['policy'] {
  const { 'tls-min-version': min, 'tls-max-version': max, 'cipher-suites': suites } = values;
  if (min > max) {
    throw new Error(`min version (${min}) is greater than max version (${max})`);
  }
  if (min === 'TLS1.3') {
    return { minVersion: 'TLSv1.3' };
  }
  for (const suite of suites) {
    try {
      tlsPolicyOf({ 'tls-cipher-suites': [suite] });
    } catch (cause) {
      throw new Error(`unexpected TLS cipher suite "${suite}"`, { cause });
    }
  }
  return { ...tlsPolicyOf({ 'tls-cipher-suites': suites }), maxVersion: max === 'TLS1.2' ? 'TLSv1.2' : 'TLSv1.3' };
}

/**
 * @returns warnings
 * @throws FlagError unless a member has all certificates, cannot be reached from another host, or has --allow-unsafe-tls
 */
export function checkTlsFlags(values: StoreFlags): readonly string[] {
  if (values['unsafe-no-tls']) {
    refuse(problemsWithoutTls(values));
    return ['--unsafe-no-tls: every user of this machine can read and change the data'];
  }
  if (!values['allow-unsafe-tls']) {
    refuse([...missingCertificates(values), ...plainUrls(values)]);
  }
  return [...warningsOf('client', values), ...warningsOf('peer', values)];
}

function refuse(problems: readonly string[]): void {
  if (problems.length > 0) {
    throw new FlagError(problems);
  }
}

function warningsOf(side: Side, values: StoreFlags): readonly string[] {
  const { ca, cert, requiresCertificate, automatic } = tlsFlagsOf(side, values);
  const isOpen = !cert || (!ca && !requiresCertificate);
  const open = values[`listen-${side}-urls`].filter((url) => isOpen || isPlain(url));
  const warnings = open.map((url) => `anyone who reaches ${url} can read and change the data`);
  if (cert && automatic) {
    warnings.push(`ignoring ${side} auto TLS since certs given`);
  }
  // etcd too requires certificates whenever it has a CA.
  if (cert && ca && !requiresCertificate) {
    const flag = side === 'peer' ? 'peer-client-cert-auth' : 'client-cert-auth';
    warnings.push(`--${flag}=false has no effect: every client needs a certificate from the trusted CA`);
  }
  return warnings;
}

const isPlain = (url: string): boolean => /^http:/i.test(url.trim());

function missingCertificates(values: StoreFlags): readonly string[] {
  const missing = certificateFlags.filter((name) => values[name] === undefined);
  return missing.map((name) => `--${name} is required: ${flags[name].help}`);
}

function plainUrls(values: StoreFlags): readonly string[] {
  const ofMembers = (values['initial-cluster'] ?? []).map((member) => member.slice(member.indexOf('=') + 1));
  const advertised = values['initial-advertise-peer-urls'] ?? [];
  const urls = new Set([...values['listen-client-urls'], ...values['listen-peer-urls'], ...advertised, ...ofMembers]);
  return [...urls].filter(isPlain).map((url) => `Cannot use ${url}: the store supports only https`);
}

export const plainLoopbackUrl = /^http:\/\/(127\.\d+\.\d+\.\d+|\[::1\]|localhost):\d+\/?$/;

function problemsWithoutTls(values: StoreFlags): readonly string[] {
  const given: string[] = certificateFlags.filter((name) => values[name] !== undefined);
  if (values['initial-cluster']?.some((member) => !member.startsWith(`${values.name}=http://`))) {
    given.push('initial-cluster');
  }
  const exposed = values['listen-client-urls'].filter((url) => !plainLoopbackUrl.test(url));
  return [
    ...given.map((name) => `Cannot use --${name} with --unsafe-no-tls`),
    ...exposed.map((url) => `Cannot listen on ${url} with --unsafe-no-tls: it must look like http://127.0.0.1:2379`),
  ];
}
