import { isLimit } from '../faults/limits.ts';
import type { RunResult } from '../run/result.ts';

/** This many concurrent requests count as an overload even without a limit. */
const FLOOD_REQUESTS = 100;

/** What a run on Wherry's own processes says about overload. Undefined for any other run. */
export function overloadCaveat({ simulated, official, failures, outages, curves = [] }: RunResult): string | undefined {
  // The record of another Kubernetes has no `failures`.
  if (simulated || failures === undefined || official?.['kube-apiserver'] !== undefined) {
    return undefined;
  }

  const isLimited = outages.some(({ kind }) => isLimit(kind));
  const queues = curves.flatMap(({ kind, points }) => (kind === 'queue' ? points : []));
  if (!isLimited && queues.every(([, waiting]) => (waiting ?? 0) < FLOOD_REQUESTS)) {
    return undefined;
  }
  const instead = isLimited ? '--simulate or --official all' : '--official all';
  return `Wherry's processes do not have the costs of Kubernetes' programs, so this run does not show how Kubernetes behaves under overload. For that, use ${instead}.`;
}
