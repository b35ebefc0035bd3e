// Upstream: pkg/kubelet/certificate/kubelet.go, which has these metrics only for certificates that it rotates.
import { type Clock, type Metrics, metricAtScrape } from '@wherry/daemon';
import type { ParsedKeyPair } from './key-pair.ts';

export interface CertificateMetrics {
  /** The certificate from now on; undefined if the kubelet uses none, or a self-signed one. */
  use(pair: ParsedKeyPair | undefined): void;
  renewalFailed(): void;
}

const errorNames = {
  client: 'kubelet_certificate_manager_client_expiration_renew_errors',
  server: 'kubelet_server_expiration_renew_errors',
};

export function certificateMetrics(side: 'client' | 'server', metrics: Metrics, clock: Clock): CertificateMetrics {
  let expiresMs = Number.POSITIVE_INFINITY;
  metricAtScrape(
    metrics,
    'gauge',
    `kubelet_certificate_manager_${side}_ttl_seconds`,
    `Seconds until the Kubelet's ${side} certificate expires (negative if already expired); +INF if it is unused.`,
    () => [{ labels: {}, value: Math.trunc((expiresMs - clock.now()) / 1000) }],
  );
  const errors = metrics.counter(errorNames[side], 'Counter of certificate renewal errors.');
  return {
    use(pair) {
      expiresMs = pair?.info.notAfterMs ?? Number.POSITIVE_INFINITY;
    },
    renewalFailed: () => errors.inc(),
  };
}
