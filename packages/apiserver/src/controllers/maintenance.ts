import { type Clock, declareWait, type Logger, pause, routineClock } from '@wherry/daemon';
import { NEVER_COMPACTED, type Storage } from '../storage/storage.ts';
import type { ControllerContext } from './context.ts';
import { repairAndWarn } from './range-warnings.ts';

/** The period is as long as a request may take: a node port that two repairs find without a Service has leaked. */
const REPAIR_PERIOD = declareWait({
  id: 'allocation-repair',
  ms: 60_000,
  upstream: { source: 'pkg/controlplane/instance.go, repairLoopInterval', length: 'every 3 min' },
  standing: { kind: 'differs', why: 'Wherry looks for leaked cluster IPs and node ports every minute.' },
});

/** Compacts the store up to its revision of one interval ago. Of several API servers, only one does so each time. */
export async function compactRegularly(
  storage: Pick<Storage, 'compactIfFirst'>,
  clock: Clock,
  logger: Logger,
  everyMs: number,
  signal: AbortSignal,
): Promise<void> {
  let state = NEVER_COMPACTED;
  while (await pause(clock, everyMs, signal)) {
    try {
      state = await storage.compactIfFirst(state);
    } catch (error) {
      logger.warn({ err: error }, 'etcd: compact failed');
    }
  }
}

/** Periodically repairs the allocations of cluster IPs and node ports. */
export async function repairRegularly(
  server: ControllerContext,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  do {
    try {
      await repairAndWarn(server);
    } catch (error) {
      logger.warn({ err: error }, 'repair of service allocations failed');
    }
  } while (await pause(routineClock(clock), REPAIR_PERIOD.ms, signal));
}
