// What differs when this server runs in the place of kube-apiserver, and that program's other flags.
import { existsSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import {
  type FixedFlags,
  fixedServerFlags,
  type Host,
  type OneWaySetting,
  type StandIn,
  selfSignedPair,
  writeAtomically,
} from '@wherry/daemon';
import { KUBERNETES_MINOR, omit } from '@wherry/formats';
import { type ApiserverFlags, flags } from './boot/flags.ts';
import { addressAt, parseServiceRanges } from './registry/allocation/ip-range.ts';
import { checkAsUpstream } from './upstream-refusals.ts';

export const standIn: StandIn = {
  program: 'kube-apiserver',
  check: checkAsUpstream,
  defaults({ texts }) {
    const files = filesIn(texts.get('cert-dir')?.at(-1) ?? flags['cert-dir'].default);
    return {
      ...(!texts.has('authorization-config') && { 'authorization-mode': ['AlwaysAllow'] }),
      ...(!texts.has('tls-cert-file') && { 'tls-cert-file': files.cert, 'tls-private-key-file': files.key }),
      ...(!texts.has('advertise-address') && { 'advertise-address': ownAddress(texts.get('bind-address')?.at(-1)) }),
      'allow-privileged': false,
      'client-ca-file': '',
      'enable-aggregator-routing': false,
      'etcd-servers': [],
      'kubelet-preferred-address-types': ['Hostname', 'InternalDNS', 'InternalIP', 'ExternalDNS', 'ExternalIP'],
      'livez-grace-period': 0,
      profiling: true,
      'requestheader-allowed-names': [],
      'requestheader-extra-headers-prefix': [],
      'requestheader-group-headers': [],
      'requestheader-uid-headers': [],
      'requestheader-username-headers': [],
      'service-cluster-ip-range': '10.0.0.0/24',
      'storage-media-type': 'application/vnd.kubernetes.protobuf',
      'scheduler-healthz-url': 'https://127.0.0.1:10259/healthz',
      'controller-manager-healthz-url': 'https://127.0.0.1:10257/healthz',
    };
  },
};

function filesIn(folder: string): { readonly cert: string; readonly key: string } {
  return { cert: join(folder, 'apiserver.crt'), key: join(folder, 'apiserver.key') };
}

/** The one address that it listens on, or else the first of the machine. */
function ownAddress(bound = '0.0.0.0'): string {
  if (bound !== '0.0.0.0' && /^[\d.]+$/.test(bound)) {
    return bound;
  }
  const addresses = Object.values(networkInterfaces()).flatMap((ofInterface) => ofInterface ?? []);
  return addresses.find(({ family, internal }) => family === 'IPv4' && !internal)?.address ?? '127.0.0.1';
}

/** Writes a self-signed certificate if the server is to use that of --cert-dir, and there is none. */
export async function ensureCertificate(values: ApiserverFlags, { clock, random, logger }: Host): Promise<void> {
  const files = filesIn(values['cert-dir']);
  if (values['tls-cert-file'] !== files.cert || existsSync(files.cert) || existsSync(files.key)) {
    return;
  }
  const [range] = parseServiceRanges(values['service-cluster-ip-range']);
  const names = ['kubernetes.default.svc', 'kubernetes.default', 'kubernetes', 'localhost'];
  const { cert, key } = selfSignedPair(
    [values['advertise-address'], addressAt(range, 1), ...names],
    clock.now(),
    random,
  );
  await writeAtomically(files.key, key, 0o600);
  await writeAtomically(files.cert, cert, 0o644);
  logger.info(files, 'Generated self-signed cert');
}

/** An older version has fewer APIs, fields and CEL libraries. It may be given with its component: `kube=1.33`. */
function fixedVersion(minor: number): OneWaySetting {
  return { always: `1.${minor}`, isStricter: (text) => Number(/\b1\.(\d+)/.exec(text)?.[1]) < minor };
}

export const fixedFlags: FixedFlags = {
  ignored: {
    ...omit(fixedServerFlags.ignored, 'emulated-version', 'min-compatibility-version', 'profiling'),
    'apiserver-count': 1,
    'audit-log-batch-buffer-size': 10000,
    'audit-log-batch-max-size': 1,
    'audit-log-batch-max-wait': '0s',
    'audit-log-batch-throttle-burst': 0,
    'audit-log-batch-throttle-enable': false,
    'audit-log-batch-throttle-qps': '0',
    'audit-log-compress': false,
    'audit-log-truncate-max-batch-size': 10485760,
    'audit-webhook-batch-initial-backoff': '10s',
    'aggregator-reject-forwarding-redirect': true,
    'coordinated-leadership-lease-duration': '15s',
    'coordinated-leadership-renew-deadline': '10s',
    'coordinated-leadership-retry-period': '2s',
    'cors-allowed-origins': '',
    'debug-socket-path': '',
    'delete-collection-workers': 1,
    'default-watch-cache-size': 100,
    'emulation-forward-compatible': false,
    'enable-garbage-collector': true,
    'enable-logs-handler': false,
    'etcd-count-metric-poll-period': '1m',
    'etcd-db-metric-poll-interval': '30s',
    'goaway-chance': '0',
    'kubelet-port': 10250,
    'kubelet-read-only-port': 10255,
    'kubelet-timeout': '5s',
    'lease-reuse-duration-seconds': 60,
    'peer-advertise-ip': '',
    'peer-advertise-port': '',
    'peer-ca-file': '',
    'runtime-config-emulation-forward-compatible': false,
    'shutdown-send-retry-after': false,
    'storage-initialization-timeout': '1m',
    'tracing-config-file': '',
    'watch-cache': true,
    'watch-cache-sizes': '',
  },
  oneWay: {
    'emulated-version': fixedVersion(KUBERNETES_MINOR),
    'min-compatibility-version': fixedVersion(KUBERNETES_MINOR - 1),
  },
  refused: {
    ...fixedServerFlags.refused,
    'admission-control': '',
    'audit-log-version': 'audit.k8s.io/v1',
    'disable-http2-serving': false,
    'egress-selector-config-file': '',
    'etcd-servers-overrides': '',
    'max-connection-bytes-per-sec': 0,
    'service-account-signing-endpoint': '',
  },
};
