import { join } from 'node:path';
import { faultStepId, randomSuffix, readTally, writeTally } from '@wherry/daemon';
import { describeError, Failure } from '@wherry/kubectl/failure';
import {
  type FaultRecord,
  type FaultRequest,
  type FaultStep,
  type Faults,
  perform,
  stepsOf,
  sumHits,
  undo,
} from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { startKeeper } from '../daemons/keeper.ts';
import { identify } from '../host/process-identity.ts';
import type { FaultSite } from '../operations/fault-site.ts';
import {
  faultsFolder,
  faultsInForce,
  isDue,
  markEnded,
  markEnding,
  readFaults,
  recordedFaults,
  type StoredFault,
  writeFault,
} from '../state/fault-records.ts';
import { Locked, withLock } from '../state/lock.ts';

const POLL_MS = 200;
/** How long the keeper waits before it retries a fault that it could not end. */
const RETRY_MS = 1000;
/** How long ending a fault waits for another command's lock. */
const LOCKED_MS_MAX = 120_000;

export interface FaultOwner {
  readonly name: string;
  /** Whether the fault ends with this process. */
  readonly bound: boolean;
}

/** A site's faults as a run sees them. */
export function faultsOfSite(context: Context, site: FaultSite, owner: FaultOwner): Faults {
  return {
    begin: (request) => beginFault(context, site, request, owner),
    end: (id) => endFault(context, site, id),
    recorded: () => recordedFaults(site),
    hitsOf: async (fault) => (recordedFaults(site).some(({ id }) => id === fault.id) ? hitsOf(site, fault) : undefined),
  };
}

/**
 * Starts a fault, and a keeper process (`wherry fault keep`) that ends it when it expires or its owner dies. If a step
 * fails, the earlier steps are undone.
 */
export async function beginFault(
  context: Context,
  site: FaultSite,
  request: FaultRequest,
  owner: FaultOwner,
): Promise<FaultRecord> {
  const id = randomSuffix(context.random);
  const { steps, members } = await site.plan(request, id);
  const now = context.clock.now();
  const ownerProcess = owner.bound ? identify(context.pid) : undefined;
  const record: StoredFault = {
    id,
    request,
    owner: owner.name,
    ...(ownerProcess === undefined ? {} : { ownerProcess }),
    startedAt: now,
    endsAt: now + request.forMs,
    steps: steps.map((step) => ({ step })),
    ...(members && { members }),
  };
  try {
    return await withSiteLock(context, site, `fault-${id}`, async () => {
      await writeFault(site, record);
      startKeeper(context, site.flag);
      await performAll(site, record);
      return record;
    });
  } catch (error) {
    await endFault(context, site, id);
    throw error;
  }
}

async function performAll(site: FaultSite, record: StoredFault): Promise<void> {
  const done: FaultStep[] = [];
  for (const batch of batches(stepsOf([record]))) {
    const results = await Promise.allSettled(batch.map((step) => perform(site.parts, step, record.request.forMs)));
    done.push(...batch.filter((_, index) => results[index]?.status === 'fulfilled'));
    const failure = results.find((result) => result.status === 'rejected');
    if (failure === undefined) continue;
    // The record keeps only the steps that must be undone.
    await writeFault(site, { ...record, steps: done.map((step) => ({ step })) });
    // A step may be half done. Try to undo it only once, since the same error usually prevents that too.
    const others = stepsOf(readFaults(site).filter(({ id }) => id !== record.id));
    await Promise.allSettled(
      batch.filter((step) => !done.includes(step)).map((step) => undo(site.parts, step, others)),
    );
    throw failure.reason;
  }
}

/**
 * A link fault begins and ends on both sides at once, or one side would still receive messages. Other steps run one
 * by one, because starting a daemon takes the cluster's lock.
 */
function batches(steps: readonly FaultStep[]): readonly (readonly FaultStep[])[] {
  const isLink = steps.every((step) => step.act === 'lose' || (step.act === 'inject' && step.fault.kind === 'link'));
  return isLink ? [steps] : steps.map((step) => [step]);
}

/** @returns undefined if that is not known */
export async function hitsOf(site: FaultSite, fault: FaultRecord): Promise<number | undefined> {
  const isActive = readFaults(site).some(({ id, isEnding }) => id === fault.id && !isEnding);
  const lost = isActive ? await countLosses(site, fault) : undefined;
  return sumHits(fault, (stepId) => lost?.get(stepId) ?? readTally(faultsFolder(site), stepId)?.hits);
}

/** The packets that nftables has dropped, by the ID of the step. */
async function countLosses(site: FaultSite, { id, steps }: FaultRecord): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  for (const [index, { step }] of steps.entries()) {
    const count = step.act === 'lose' ? await site.parts.countLoss?.(step.loss) : undefined;
    if (count !== undefined) counts.set(faultStepId(id, index), count);
  }
  return counts;
}

/**
 * Ends a fault, unless it has already ended. Waits for commands that hold the fault's or the cluster's lock.
 * @throws Failure if it cannot be undone now; the record is kept for a retry
 */
export function endFault(context: Context, site: FaultSite, id: string): Promise<void> {
  return whenUnlocked(context, () => tryEndFault(context, site, id));
}

async function whenUnlocked(context: Context, work: () => Promise<void>): Promise<void> {
  const deadlineMs = context.clock.monotonicMs() + LOCKED_MS_MAX;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof Locked) || context.clock.monotonicMs() > deadlineMs) throw error;
    }
    await context.clock.sleep(POLL_MS, context.signal);
  }
}

/**
 * Ends all faults, newest first. Failures get a second pass, because undoing one fault may depend on another: a kubelet
 * cannot start without its engine.
 * @throws Failure that lists the remaining faults
 */
export async function endAllFaults(context: Context, site: FaultSite, onEnded: (id: string) => void): Promise<void> {
  const pass = async (): Promise<readonly string[]> => {
    const problems: string[] = [];
    for (const { id } of readFaults(site).toReversed()) {
      await endFault(context, site, id).then(
        () => onEnded(id),
        (error: unknown) => problems.push(describeError(error)),
      );
    }
    return problems;
  };
  if ((await pass()).length === 0) return;
  const problems = await pass();
  if (problems.length > 0) throw new Failure(problems.join('\n'));
}

/** @throws Locked if the only obstacle is another command's lock */
function tryEndFault(context: Context, site: FaultSite, id: string): Promise<void> {
  return withSiteLock(context, site, `fault-${id}`, async () => {
    // Read under the lock: another process may have ended the fault or stopped the cluster.
    const record = readFaults(site).find((fault) => fault.id === id);
    if (record === undefined) return;
    await markEnding(site, record);
    // On a full disk, the fault must end all the same.
    const warn = (error: unknown) =>
      context.terminal.err(`Warning: cannot record all of fault ${id}: ${describeError(error)}`);
    await saveLosses(site, record).catch(warn);
    const others = stepsOf(faultsInForce(site, context.clock.now()));
    const failures: unknown[] = [];
    for (const batch of batches(stepsOf([record]).toReversed())) {
      await Promise.all(
        batch.map((step) => undo(site.parts, step, others).catch((error: unknown) => failures.push(error))),
      );
    }
    if (failures.length === 0) return markEnded(site, record, context.clock.now()).catch(warn);
    const message = `Cannot end fault ${id}: ${failures.map(describeError).join('; ')}`;
    throw failures.every((failure) => failure instanceof Locked) ? new Locked(message) : new Failure(message);
  });
}

/** The counters go with the table. */
async function saveLosses(site: FaultSite, record: FaultRecord): Promise<void> {
  for (const [stepId, hits] of await countLosses(site, record)) {
    writeTally(faultsFolder(site), stepId, { hits, counted: 0 });
  }
}

/** The keeper: ends expired and orphaned faults until none is left. Only one keeper runs per site. */
export async function keepFaults(context: Context, site: FaultSite): Promise<void> {
  try {
    // Check again after releasing the lock: the keeper of a new fault may have found it held, and exited.
    while (readFaults(site).length > 0)
      await withSiteLock(context, site, 'faults', () => endExpiredFaults(context, site));
  } catch (error) {
    if (!(error instanceof Locked)) throw error;
  }
}

async function endExpiredFaults(context: Context, site: FaultSite): Promise<void> {
  for (let records = readFaults(site); records.length > 0; records = readFaults(site)) {
    let sleepMs = POLL_MS;
    for (const record of records.toReversed()) {
      if (!isDue(record, context.clock.now())) continue;
      await tryEndFault(context, site, record.id).catch((error: unknown) => {
        context.terminal.err(describeError(error));
        sleepMs = error instanceof Locked ? sleepMs : RETRY_MS;
      });
    }
    await context.clock.sleep(sleepMs, context.signal);
  }
}

/** @throws Locked if another process holds this lock */
function withSiteLock<T>(
  context: Context,
  { name, folder }: FaultSite,
  lock: string,
  work: () => Promise<T>,
): Promise<T> {
  return withLock({ name, folder, lock: join(folder, `${lock}.lock`) }, context.pid, work);
}
