// The metrics of the fetches of issuers' keys. Upstream: k8s.io/apiserver/plugin/pkg/authenticator/token/oidc/metrics.go.
import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { type Metrics, metricAtScrape } from '@wherry/daemon';

/** What is known of the fetches from one issuer. */
export interface Fetches {
  /** When a fetch last had each result, by the wall clock. */
  readonly lastAtMs: Map<'success' | 'failure', number>;
  /** The hash of the exact bytes of the last key set. */
  hash?: string;
}

const PREFIX = 'apiserver_authentication_jwt_authenticator_jwks_fetch_last';

export function hashLabel(text: string): string {
  return `sha256:${createHash('sha256').update(text).digest('hex')}`;
}

/** @param read the issuers that are configured now, each by its URL */
export function registerKeySetMetrics(
  metrics: Metrics,
  read: () => readonly (readonly [url: string, fetches: Fetches])[],
): void {
  // Upstream's ID of a server follows from its hostname too.
  const server = hashLabel(hostname());
  const labelsOf = (url: string) => ({ apiserver_id_hash: server, jwt_issuer_hash: hashLabel(url) });
  metricAtScrape(metrics, 'gauge', `${PREFIX}_timestamp_seconds`, "When an issuer's keys were last fetched", () =>
    read().flatMap(([url, { lastAtMs }]) =>
      [...lastAtMs].map(([result, atMs]) => ({ labels: { ...labelsOf(url), result }, value: atMs / 1000 })),
    ),
  );
  metricAtScrape(metrics, 'gauge', `${PREFIX}_key_set_info`, 'Always 1; a label has the hash of the keys', () =>
    read().flatMap(([url, { hash }]) => (hash === undefined ? [] : [{ labels: { ...labelsOf(url), hash }, value: 1 }])),
  );
}
