// The defaults in which the proxy's mitigations differ from upstream's; see docs/learn/lab/mitigations.md.
// Upstream: pkg/proxy/apis/config/v1alpha1/defaults.go.

import { type RequestLimit, requestLimit } from '@wherry/client';
import { isMitigated, type Mitigated } from '@wherry/daemon';
import { type Flags, upstreamRequestLimit } from './flags.ts';
import { NEXT_SYNC } from './sync/service-proxy.ts';

export interface FailureChoices {
  /** The pause after each sync. IPVS has none by default. */
  readonly minSyncMs: Readonly<Record<'nftables' | 'iptables' | 'ipvs', number>>;
  readonly requestLimit: RequestLimit | undefined;
}

/** @throws Error for a limit that is not valid */
export function failureChoices(flags: Flags, host: Mitigated): FailureChoices {
  const fallbackMs = isMitigated(host, 'immediate-rules') ? 0 : NEXT_SYNC.ms;
  const iptables = flags['iptables-min-sync-period'] ?? fallbackMs;
  // As upstream, the flag of iptables serves nftables too, but its field in a file does not.
  const nftables = flags['nftables-min-sync-period'] ?? (flags.config ? fallbackMs : iptables);
  const given = { qps: flags['kube-api-qps'], burst: flags['kube-api-burst'] };
  return {
    minSyncMs: { nftables, iptables, ipvs: flags['ipvs-min-sync-period'] },
    requestLimit: requestLimit(given, upstreamRequestLimit, isMitigated(host, 'no-request-limit')),
  };
}

/** The flags with these defaults, for /configz. */
export function flagsInForce(flags: Flags, host: Mitigated): Flags {
  const { minSyncMs, requestLimit: limit } = failureChoices(flags, host);
  return {
    ...flags,
    'nftables-min-sync-period': minSyncMs.nftables,
    'iptables-min-sync-period': minSyncMs.iptables,
    'kube-api-qps': String(limit?.qps ?? -1),
    'kube-api-burst': limit?.burst,
  };
}
