import { type Clock, type Logger, pause } from '@wherry/daemon';
import type { ServiceAllocation } from '../registry/allocation/service-allocation.ts';
import { NO_TURN, type Storage } from '../storage/storage.ts';

const REPAIR_EVERY_MS = 180_000;

/** Forgets the store's history up to where it stood one interval ago; of several servers one does it. */
export async function compactRegularly(
  storage: Pick<Storage, 'compactInTurn'>,
  clock: Clock,
  logger: Logger,
  everyMs: number,
  signal: AbortSignal,
): Promise<void> {
  let turn = NO_TURN;
  while (await pause(clock, everyMs, signal)) {
    try {
      turn = await storage.compactInTurn(turn);
    } catch (error) {
      logger.warn({ err: error }, 'compaction failed');
    }
  }
}

/** Looks now and then whether allocations and Services agree. */
export async function repairRegularly(
  allocation: ServiceAllocation,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  do {
    try {
      await allocation.repair();
    } catch (error) {
      logger.warn({ err: error }, 'repair of service allocations failed');
    }
  } while (await pause(clock, REPAIR_EVERY_MS, signal));
}
