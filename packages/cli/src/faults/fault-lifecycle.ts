// Begins and ends the faults of a real cluster.
//
// The problem. A fault outlives the command that injects it. That command can be killed at any step, and several
// commands can end the same fault at once.
//
// The idea. The fault's steps are written to a record before they run. A detached expiry process undoes them when the
// fault expires or its owner dies. Whoever ends a fault reads its record under a lock.
//
// The invariant. A record is removed only after its fault has been undone.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Context, identify, Locked, uninterrupted, withLock } from '@wherry/clusters/home';
import { faultStepId, randomSuffix, readTally, writeTally } from '@wherry/daemon';
import { describeError, Failure } from '@wherry/kubectl/failure';
import {
  type Cluster,
  type FaultOwner,
  type FaultRecord,
  type FaultRequest,
  type FaultStep,
  perform,
  stepsOf,
  sumHits,
  undo,
} from '@wherry/lab';
import { hintFor } from '@wherry/presets';
import { startFaultExpiry } from '../daemons/fault-expiry.ts';
import {
  damagedFaults,
  faultListing,
  faultsFolder,
  faultsInForce,
  filesOfFault,
  isDue,
  markEnded,
  markEnding,
  readFaults,
  recordedFaults,
  type StoredFault,
  writeFault,
} from '../state/fault-records.ts';

const POLL_MS = 200;
/** How long the expiry process waits before it retries a fault that it could not end. */
const RETRY_MS = 1000;
/** How long ending a fault waits for another command's lock. */
const LOCKED_MS_MAX = 120_000;

/**
 * Gives a cluster its record of faults, which is in its folder.
 * @param build makes the rest of the cluster. Faults get one of their own that Ctrl-C does not interrupt, since they are
 * undone after it too, and no step must stop halfway
 */
export function withFaults(caller: Context, build: (context: Context) => ClusterPart): Cluster {
  const context = uninterrupted(caller);
  const cluster = build(context);
  return {
    ...build(caller),
    faults: {
      begin: (request, owner) => beginFault(context, cluster, request, owner),
      end: (id) => endFault(context, cluster, id),
      ...faultListing(cluster, context.clock),
      recorded: () => recordedFaults(cluster),
      hitsOf: async (fault) =>
        recordedFaults(cluster).some(({ id }) => id === fault.id) ? hitsOf(cluster, fault) : undefined,
    },
  };
}

type ClusterPart = Omit<Cluster, 'faults'>;

/**
 * Starts a fault, and an expiry process (`wherry fault keep`) that ends it when it expires or its owner dies. If a step
 * fails, the earlier steps are undone.
 */
async function beginFault(
  context: Context,
  cluster: ClusterPart,
  request: FaultRequest,
  owner: FaultOwner,
): Promise<FaultRecord> {
  const id = randomSuffix(context.random);
  const { steps, members } = await cluster.planFault(request, id);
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
    return await withFaultLock(context, cluster, `fault-${id}`, async () => {
      await writeFault(cluster, record);
      startFaultExpiry(context, cluster.flag ?? `--name=${cluster.name}`);
      await performAll(cluster, record);
      return record;
    });
  } catch (error) {
    await endFault(context, cluster, id);
    throw error;
  }
}

async function performAll(cluster: ClusterPart, record: StoredFault): Promise<void> {
  const done: FaultStep[] = [];
  for (const batch of batches(stepsOf([record]))) {
    const results = await Promise.allSettled(batch.map((step) => perform(cluster, step, record.request.forMs)));
    done.push(...batch.filter((_, index) => results[index]?.status === 'fulfilled'));
    const failure = results.find((result) => result.status === 'rejected');
    if (failure === undefined) {
      continue;
    }
    // The record keeps only the steps that must be undone.
    await writeFault(cluster, { ...record, steps: done.map((step) => ({ step })) });
    // A step may be half done. Try to undo it only once, since the same error usually prevents that too.
    const others = stepsOf(readFaults(cluster).filter(({ id }) => id !== record.id));
    await Promise.allSettled(batch.filter((step) => !done.includes(step)).map((step) => undo(cluster, step, others)));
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
async function hitsOf(cluster: ClusterPart, fault: FaultRecord): Promise<number | undefined> {
  const isActive = readFaults(cluster).some(({ id, isEnding }) => id === fault.id && !isEnding);
  const lost = isActive ? await countLosses(cluster, fault) : undefined;
  return sumHits(fault, (stepId) => lost?.get(stepId) ?? readTally(faultsFolder(cluster), stepId)?.hits);
}

/** The packets that nftables has dropped, by the ID of the step. */
async function countLosses(cluster: ClusterPart, { id, steps }: FaultRecord): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  for (const [index, { step }] of steps.entries()) {
    const count = step.act === 'lose' ? await cluster.countLoss?.(step.member, step.loss) : undefined;
    if (count !== undefined) {
      counts.set(faultStepId(id, index), count);
    }
  }
  return counts;
}

/**
 * Ends a fault, unless it has already ended. Waits for commands that hold the fault's or the cluster's lock.
 * @throws Failure if it cannot be undone now; the record is kept for a retry
 */
async function endFault(context: Context, cluster: ClusterPart, id: string): Promise<void> {
  if (damagedFaults(cluster).includes(id)) {
    return endDamagedFault(cluster, id);
  }
  await whenUnlocked(context, () => tryEndFault(context, cluster, id));
}

/**
 * A daemon ends whatever it cannot read in the record any more. What else the fault did is not known.
 * @throws Failure that says so
 */
async function endDamagedFault(cluster: ClusterPart, id: string): Promise<never> {
  for (const { name } of await cluster.daemons()) {
    await cluster.refreshFaults?.(name);
  }
  const files = filesOfFault(cluster, id).filter(existsSync);
  const cure =
    cluster.flag === undefined
      ? `${hintFor(cluster, 'down')} ends every fault`
      : `Undo it by hand, and delete ${files.join(', ')}`;
  throw new Failure(`Cannot undo fault ${id}: its record and the copy of it are damaged. ${cure}`);
}

async function whenUnlocked(context: Context, work: () => Promise<void>): Promise<void> {
  const deadlineMs = context.clock.monotonicMs() + LOCKED_MS_MAX;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof Locked) || context.clock.monotonicMs() > deadlineMs) {
        throw error;
      }
    }
    await context.clock.sleep(POLL_MS, context.signal);
  }
}

/** @throws Locked if the only obstacle is another command's lock */
function tryEndFault(context: Context, cluster: ClusterPart, id: string): Promise<void> {
  return withFaultLock(context, cluster, `fault-${id}`, async () => {
    // Read under the lock: another process may have ended the fault or stopped the cluster.
    const record = readFaults(cluster).find((fault) => fault.id === id);
    if (record === undefined) {
      return;
    }
    await markEnding(cluster, record);
    // On a full disk, the fault must end all the same.
    const warn = (error: unknown) =>
      context.terminal.err(`Warning: cannot record all of fault ${id}: ${describeError(error)}`);
    await saveLosses(cluster, record).catch(warn);
    const others = stepsOf(faultsInForce(cluster, context.clock.now()));
    const failures: unknown[] = [];
    for (const batch of batches(stepsOf([record]).toReversed())) {
      await Promise.all(
        batch.map((step) => undo(cluster, step, others).catch((error: unknown) => failures.push(error))),
      );
    }
    if (failures.length === 0) {
      return markEnded(cluster, record, context.clock.now()).catch(warn);
    }
    const message = `Cannot end fault ${id}: ${failures.map(describeError).join('; ')}`;
    throw failures.every((failure) => failure instanceof Locked) ? new Locked(message) : new Failure(message);
  });
}

/** The counters go with the table. */
async function saveLosses(cluster: ClusterPart, record: FaultRecord): Promise<void> {
  for (const [stepId, hits] of await countLosses(cluster, record)) {
    writeTally(faultsFolder(cluster), stepId, { hits, counted: 0 });
  }
}

/** The expiry process ends expired and orphaned faults until none is left. Only one runs for a cluster. */
export async function keepFaults(context: Context, cluster: ClusterPart): Promise<void> {
  try {
    // Check again after releasing the lock: the expiry process of a new fault may have found it held, and exited.
    while (readFaults(cluster).length > 0) {
      await withFaultLock(context, cluster, 'faults', () => endExpiredFaults(context, cluster));
    }
  } catch (error) {
    if (!(error instanceof Locked)) {
      throw error;
    }
  }
}

async function endExpiredFaults(context: Context, cluster: ClusterPart): Promise<void> {
  for (let records = readFaults(cluster); records.length > 0; records = readFaults(cluster)) {
    let sleepMs = POLL_MS;
    for (const record of records.toReversed()) {
      if (!isDue(record, context.clock.now())) {
        continue;
      }
      await tryEndFault(context, cluster, record.id).catch((error: unknown) => {
        context.terminal.err(describeError(error));
        sleepMs = error instanceof Locked ? sleepMs : RETRY_MS;
      });
    }
    await context.clock.sleep(sleepMs, context.signal);
  }
}

/** @throws Locked if another process holds this lock */
function withFaultLock<T>(
  context: Context,
  { name, folder }: ClusterPart,
  lock: string,
  work: () => Promise<T>,
): Promise<T> {
  return withLock({ name, folder, lock: join(folder, `${lock}.lock`) }, context.pid, work);
}
