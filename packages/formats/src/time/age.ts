// Upstream: staging/src/k8s.io/apimachinery/pkg/util/duration/duration.go, HumanDuration.
const SECOND_MS = 1_000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;

/** A duration in at most two units, as `kubectl get` shows ages: "45s", "3m10s", "5d4h", "2y30d". */
export function humanDuration(durationMs: number): string {
  if (Number.isNaN(durationMs)) {
    return '<unknown>';
  }
  const seconds = Math.trunc(durationMs / SECOND_MS);
  if (seconds < -1) {
    return '<invalid>';
  }
  if (seconds < 0) {
    return '0s';
  }
  if (seconds < 120) {
    return `${seconds}s`;
  }
  const minutes = Math.trunc(durationMs / MINUTE_MS);
  if (minutes < 10) {
    return pair(minutes, 'm', seconds % 60, 's');
  }
  if (minutes < 180) {
    return `${minutes}m`;
  }
  const hours = Math.trunc(durationMs / HOUR_MS);
  if (hours < 8) {
    return pair(hours, 'h', minutes % 60, 'm');
  }
  if (hours < 48) {
    return `${hours}h`;
  }
  const days = Math.trunc(hours / 24);
  if (hours < 24 * 8) {
    return pair(days, 'd', hours % 24, 'h');
  }
  if (hours < 24 * 365 * 2) {
    return `${days}d`;
  }
  const years = Math.trunc(days / 365);
  if (hours < 24 * 365 * 8) {
    return pair(years, 'y', days % 365, 'd');
  }
  return `${years}y`;
}

/** The age of a timestamp; `<unknown>` when it is absent or malformed. */
export function since(timestamp: string | null | undefined, nowMs: number): string {
  return humanDuration(nowMs - Date.parse(timestamp ?? ''));
}

function pair(large: number, largeUnit: string, small: number, smallUnit: string): string {
  return small === 0 ? `${large}${largeUnit}` : `${large}${largeUnit}${small}${smallUnit}`;
}
