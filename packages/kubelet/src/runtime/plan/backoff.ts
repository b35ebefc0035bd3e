// Exponential back-off without state: the caller keeps the entry.
// Upstream: staging/src/k8s.io/client-go/util/flowcontrol/backoff.go.
import { declareWait } from '@wherry/daemon';

/** Crash and image pull back-off: 10 s, doubling, at most 5 min; forgotten after 10 min without failure. */
export const defaultBackoff = { initialMs: 10_000, maxMs: 300_000 };
const RESET = declareWait({
  id: 'crash-back-off-reset',
  ms: 600_000,
  upstream: { source: 'pkg/kubelet/kubelet.go, HasExpiredFunc', length: '10 min without a restart' },
  standing: { kind: 'unchecked', why: 'It is too long for an experiment.' },
});

export interface BackoffEntry {
  readonly backoffMs: number;
  readonly updatedAtMs: number;
}

function isInForce(entry: BackoffEntry | undefined, eventAtMs: number): entry is BackoffEntry {
  return entry !== undefined && entry.backoffMs !== 0 && eventAtMs - entry.updatedAtMs <= RESET.ms;
}

/** Milliseconds that still have to pass after the failure at `eventAtMs`; 0 if another try may start now. */
export function backoffLeftMs(entry: BackoffEntry | undefined, eventAtMs: number, nowMs: number): number {
  return isInForce(entry, eventAtMs) ? Math.max(0, entry.backoffMs - (nowMs - eventAtMs)) : 0;
}

/** The entry to keep once another try starts now after the failure at `eventAtMs`. */
export function nextBackoff(
  entry: BackoffEntry | undefined,
  eventAtMs: number,
  nowMs: number,
  maxMs = defaultBackoff.maxMs,
): BackoffEntry {
  const backoffMs = isInForce(entry, eventAtMs) ? entry.backoffMs * 2 : defaultBackoff.initialMs;
  return { backoffMs: Math.min(backoffMs, maxMs), updatedAtMs: nowMs };
}
