import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { randomSuffix } from '@wherry/daemon';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { type DoneStep, type FaultRequest, injectAgain, perform, undo } from '@wherry/lab';
import { commandLineFile } from '../bundles/programs.ts';
import type { Context } from '../context/context.ts';
import { identify, stateOf } from '../host/process-identity.ts';
import type { FaultSite } from '../operations/fault-site.ts';
import { type FaultRecord, readFaults, removeFaultRecord, writeFault } from '../state/fault-records.ts';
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
  const plan = await site.plan(request, id);
  const now = context.clock.now();
  const ownerProcess = owner.bound ? identify(context.pid) : undefined;
  const record: FaultRecord = {
    id,
    request,
    owner: owner.name,
    ...(ownerProcess === undefined ? {} : { ownerProcess }),
    startedAt: now,
    endsAt: now + request.forMs,
    steps: plan.map((step) => ({ step })),
  };
  try {
    return await withSiteLock(context, site, `fault-${id}`, async () => {
      await writeFault(site, record);
      startKeeper(context, site);
      return performAll(site, record);
    });
  } catch (error) {
    await endFault(context, site, id);
    throw error;
  }
}

async function performAll(site: FaultSite, record: FaultRecord): Promise<FaultRecord> {
  const performOne = ({ step }: DoneStep) =>
    perform(site.parts, step, `${record.owner} (${record.id})`, record.request.forMs).catch(async (error: unknown) => {
      // The step may be half done. Try to undo it only once, since the same error usually prevents that too.
      await undo(site.parts, { step }).catch(() => undefined);
      throw error;
    });
  const steps: DoneStep[] = [];
  for (const batch of batches(record.steps)) {
    const results = await Promise.allSettled(batch.map(performOne));
    for (const result of results) {
      if (result.status === 'fulfilled') steps.push(result.value);
    }
    const failed = results.find((result) => result.status === 'rejected');
    // After a failure, the record keeps only the steps that must be undone.
    const remaining = failed ? [] : record.steps.slice(steps.length);
    await writeFault(site, { ...record, steps: [...steps, ...remaining] });
    if (failed) throw failed.reason;
  }
  return { ...record, steps };
}

/**
 * A link fault begins and ends on both sides at once, or one side would still receive messages. Other steps run one
 * by one, because starting a daemon takes the cluster's lock.
 */
function batches(steps: readonly DoneStep[]): readonly (readonly DoneStep[])[] {
  const isLink = steps.every(
    ({ step }) => step.act === 'lose' || (step.act === 'inject' && step.fault.kind === 'link'),
  );
  return isLink ? [steps] : steps.map((step) => [step]);
}

/** Gives a daemon that was restarted the faults that it had. */
export async function resumeFaults(context: Context, site: FaultSite, member: string): Promise<void> {
  const resume = async (id: string): Promise<void> => {
    const record = readFaults(site).find((fault) => fault.id === id);
    const leftMs = (record?.endsAt ?? 0) - context.clock.now();
    if (record === undefined || leftMs <= 0) return;
    const steps = await injectAgain(site.parts, record.steps, member, `${record.owner} (${id})`, leftMs);
    await writeFault(site, { ...record, steps });
  };
  for (const { id } of readFaults(site))
    await whenUnlocked(context, () => withSiteLock(context, site, `fault-${id}`, () => resume(id)));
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
    const steps = readFaults(site).find((fault) => fault.id === id)?.steps ?? [];
    const failures: unknown[] = [];
    for (const batch of batches(steps.toReversed()))
      await Promise.all(batch.map((step) => undo(site.parts, step).catch((error: unknown) => failures.push(error))));
    if (failures.length === 0) return removeFaultRecord(site, id);
    const message = `Cannot end fault ${id}: ${failures.map(describeError).join('; ')}`;
    throw failures.every((failure) => failure instanceof Locked) ? new Locked(message) : new Failure(message);
  });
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
    for (const { id, ownerProcess, endsAt } of records.toReversed()) {
      const isOrphan = ownerProcess !== undefined && stateOf(ownerProcess) === 'gone';
      if (!isOrphan && context.clock.now() < endsAt) continue;
      await tryEndFault(context, site, id).catch((error: unknown) => {
        context.terminal.err(describeError(error));
        sleepMs = RETRY_MS;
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

/** The keeper is detached, so it survives this process. */
function startKeeper(context: Context, site: FaultSite): void {
  const child = spawn(context.node, [commandLineFile(context.root), 'fault', 'keep', site.flag], {
    detached: true,
    stdio: 'ignore',
    env: { ...context.environment, WHERRY_HOME: context.home },
  });
  child.on('error', (error) => context.terminal.err(`This fault will not end automatically: ${error.message}`));
  child.unref();
}
