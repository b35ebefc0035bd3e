// What happens next to the certificate of one `podCertificate` source.
// Upstream: pkg/kubelet/podcertificate/podcertificatemanager.go, handleProjection.
import { type PodCertificateRequest, quote } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';
import { certificatesOf } from './trust-anchors.ts';
import { VolumeError } from './volume-payload.ts';

/** Both fields hold PEM. */
export interface Credentials {
  readonly key: string;
  readonly chain: string;
}

/** A certificate stays in use while its successor is requested, even after it has expired. */
export interface CertificateState {
  readonly issued?: Credentials & {
    readonly refreshAtMs: number;
    readonly notAfterMs: number;
    /** The reasons of the events that were recorded about it. */
    readonly warnedOf: readonly string[];
  };
  /** A request that has no answer yet. One that is still not listed at `abandonAtMs` counts as deleted. */
  readonly pending?: { readonly key: string; readonly name: string; readonly abandonAtMs: number };
  /** Why the signer has refused. That is final for this pod. */
  readonly refusal?: { readonly outcome: 'denied' | 'failed'; readonly detail: string };
}

export interface CertificateStep {
  readonly state: CertificateState;
  readonly warnings: readonly { readonly reason: string; readonly message: string }[];
  readonly needsRequest: boolean;
}

const OVERDUE_MS = 600_000;

/**
 * @param request the pending one, if it is listed
 * @param jitterMs delays the renewal of a certificate that is issued now
 */
export function nextStep(
  before: CertificateState,
  request: PodCertificateRequest | undefined,
  nowMs: number,
  jitterMs: number,
): CertificateStep {
  const answer = request?.status?.conditions?.[0];
  if (before.pending !== undefined && answer?.type === 'Issued') {
    const { certificateChain, beginRefreshAt, notAfter } = request?.status ?? {};
    const issued = {
      key: before.pending.key,
      chain: certificatesOf(certificateChain).join(''),
      refreshAtMs: (parseApiTime(beginRefreshAt) ?? 0) + jitterMs,
      notAfterMs: parseApiTime(notAfter) ?? 0,
      warnedOf: [],
    };
    return { state: { issued }, warnings: [], needsRequest: false };
  }
  if (answer !== undefined) {
    const outcome = answer.type === 'Denied' ? 'denied' : 'failed';
    const [reason, message] = [`reason=${quote(answer.reason)}`, `message=${quote(answer.message ?? '')}`];
    const subject = `PodCertificateRequest ${request?.metadata?.namespace}/${request?.metadata?.name}`;
    const text = `${subject} ${outcome === 'denied' ? 'was denied' : 'failed'}, ${reason}, ${message}`;
    const refusal = { outcome, detail: `${reason} ${message}` } as const;
    return { state: { refusal }, warnings: [{ reason: answer.type, message: text }], needsRequest: false };
  }
  const { issued, pending, refusal } = before;
  const isAwaited = pending !== undefined && (request !== undefined || nowMs <= pending.abandonAtMs);
  const isDue = refusal === undefined && (issued === undefined || nowMs >= issued.refreshAtMs);
  const needsRequest = isDue && !isAwaited;
  if (issued === undefined) {
    return { state: before, warnings: [], needsRequest };
  }
  const warnings = [
    ...(nowMs > issued.refreshAtMs + OVERDUE_MS ? [OVERDUE] : []),
    ...(nowMs > issued.notAfterMs ? [EXPIRED] : []),
  ].filter(({ reason }) => !issued.warnedOf.includes(reason));
  const warnedOf = [...issued.warnedOf, ...warnings.map(({ reason }) => reason)];
  return { state: { ...before, issued: { ...issued, warnedOf } }, warnings, needsRequest };
}

const OVERDUE = { reason: 'CertificateOverdueForRefresh', message: 'PodCertificate refresh overdue' };
const EXPIRED = { reason: 'CertificateExpired', message: 'PodCertificate expired' };

/** @throws VolumeError if there are none */
export function credentialsOf({ issued, refusal }: CertificateState): Credentials {
  if (refusal !== undefined) {
    throw new VolumeError(`PodCertificateRequest was permanently ${refusal.outcome}: ${refusal.detail}`);
  }
  if (issued === undefined) {
    throw new VolumeError('credential bundle is not issued yet');
  }
  return issued;
}

/** The label `state` of the metric `kubelet_podcertificate_states`. */
export function stateName({ issued, refusal }: CertificateState, nowMs: number): string {
  if (issued === undefined) {
    return refusal?.outcome ?? 'not_yet_issued';
  }
  if (nowMs > issued.notAfterMs) {
    return 'expired';
  }
  return nowMs > issued.refreshAtMs + OVERDUE_MS ? 'overdue_for_refresh' : 'fresh';
}
