// Upstream: etcd, server/etcdserver/txn/util.go, WarnOfExpensiveReadOnlyRangeRequest.
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import { storeErrors } from '../schema/errors.ts';
import type { RangeRequest, RangeResponse } from '../schema/messages.ts';
import { type DiagnosticsParts, limitedWarnings, tookFields } from './warnings.ts';

/** etcd's --warning-apply-duration. */
const APPLY_MS_MAX = 100;
const KEY_LENGTH_MAX = 256;

/** Starts timing a range. The result is called with its outcome. */
export type TimeRange = (request: RangeRequest) => (outcome: RangeResponse | Refusal) => void;

/** As in etcd, the time includes the wait for ReadIndex, so a slow disk or network shows here too. */
export function slowRanges(parts: DiagnosticsParts): TimeRange {
  const { clock, metrics } = parts;
  const warn = limitedWarnings(parts);
  const count = metrics.counter('etcd_server_slow_apply_total', 'Ranges that took longer than 100 ms.');
  const failedReads = metrics.counter('etcd_server_read_indexes_failed_total', 'Reads whose ReadIndex failed.');
  return ({ key }) => {
    const startedMs = clock.monotonicMs();
    return (outcome) => {
      if (isRefusal(outcome) && ['leaderChanged', 'timeout'].includes(outcome.refused)) {
        failedReads.inc();
      }
      const tookMs = clock.monotonicMs() - startedMs;
      if (tookMs <= APPLY_MS_MAX) {
        return;
      }
      count.inc();
      const request = `key:"${key.toString().slice(0, KEY_LENGTH_MAX)}"`;
      const result = isRefusal(outcome)
        ? { err: { message: storeErrors[outcome.refused].message } }
        : { response: `range_response_count:${outcome.kvs.length}` };
      const fields = { ...tookFields(tookMs, APPLY_MS_MAX), prefix: 'read-only range ', request, ...result };
      warn(fields, 'apply request took too long');
    };
  };
}
