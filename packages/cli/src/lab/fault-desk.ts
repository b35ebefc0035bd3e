import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { randomSuffix } from '@wherry/daemon';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { type DoneStep, type FaultRequest, perform, undo } from '@wherry/lab';
import { commandLineFile } from '../bundles/programs.ts';
import { Locked, withLock } from '../cluster/lock.ts';
import type { Context } from '../context.ts';
import { identify, stateOf } from '../daemons/process-identity.ts';
import { type FaultRecord, forgetFault, readFaults, writeFault } from './fault-records.ts';
import type { FaultSite } from './sites/site.ts';

const LOOK_MS = 200;
/** What could not be ended the keeper leaves alone for so long; others get their turn meanwhile. */
const RETRY_MS = 1000;
/** So long one who ends a fault waits for other commands. */
const LOCKED_MS_MAX = 120_000;

export interface FaultOwner {
  readonly name: string;
  /** Whether the fault ends with this process. */
  readonly bound: boolean;
}

/**
 * Makes a fault, and sees to its end: a process of its own undoes it when its time is over or its owner has died. When a step
 * cannot be done, the others are undone.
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
    return await alone(context, site, `fault-${id}`, async () => {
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
  const steps: DoneStep[] = [];
  for (const { step } of record.steps) {
    try {
      steps.push(await perform(site.parts, step, `${record.owner} (${record.id})`, record.request.forMs));
    } catch (error) {
      // It may be half done. It is tried just once: mostly what kept it from being done keeps it from being undone.
      await undo(site.parts, { step }).catch(() => undefined);
      await writeFault(site, { ...record, steps });
      throw error;
    }
    await writeFault(site, { ...record, steps: [...steps, ...record.steps.slice(steps.length)] });
  }
  return { ...record, steps };
}

/**
 * Undoes a fault, unless somebody else has. Waits for whoever works on it, or on its cluster.
 * @throws Failure when it cannot be undone now; it keeps its record, so that it can be tried again
 */
export async function endFault(context: Context, site: FaultSite, id: string): Promise<void> {
  const deadlineMs = context.clock.monotonicMs() + LOCKED_MS_MAX;
  for (;;) {
    try {
      return await endNow(context, site, id);
    } catch (error) {
      if (!(error instanceof Locked) || context.clock.monotonicMs() > deadlineMs) throw error;
    }
    await context.clock.sleep(LOOK_MS, context.signal);
  }
}

/**
 * Ends all that can be ended, the latest first. What fails has a second turn, for it may need what another fault had taken
 * away: a kubelet cannot start without its engine.
 * @throws Failure that names those that are left
 */
export async function endAllFaults(context: Context, site: FaultSite, onEnded: (id: string) => void): Promise<void> {
  const turn = async (): Promise<readonly string[]> => {
    const problems: string[] = [];
    for (const { id } of readFaults(site).toReversed()) {
      await endFault(context, site, id).then(
        () => onEnded(id),
        (error: unknown) => problems.push(describeError(error)),
      );
    }
    return problems;
  };
  if ((await turn()).length === 0) return;
  const problems = await turn();
  if (problems.length > 0) throw new Failure(problems.join('\n'));
}

/** @throws Locked when nothing but another command is in the way */
function endNow(context: Context, site: FaultSite, id: string): Promise<void> {
  return alone(context, site, `fault-${id}`, async () => {
    // Read only now: somebody may have ended it meanwhile, or taken the cluster down.
    const steps = readFaults(site).find((fault) => fault.id === id)?.steps ?? [];
    const failures: unknown[] = [];
    // One after the other: only one command at a time may start daemons.
    for (const step of steps.toReversed()) await undo(site.parts, step).catch((error: unknown) => failures.push(error));
    if (failures.length === 0) return forgetFault(site, id);
    const message = `Cannot end fault ${id}: ${failures.map(describeError).join('; ')}`;
    throw failures.every((failure) => failure instanceof Locked) ? new Locked(message) : new Failure(message);
  });
}

/** The keeper's work: ends what is over, until there is nothing left to keep. One keeps for all. */
export async function keepFaults(context: Context, site: FaultSite): Promise<void> {
  try {
    // What was made while the lock was given back is there at the second look: its own keeper may have found it taken.
    while (readFaults(site).length > 0) await alone(context, site, 'faults', () => endInTime(context, site));
  } catch (error) {
    if (!(error instanceof Locked)) throw error;
  }
}

async function endInTime(context: Context, site: FaultSite): Promise<void> {
  for (let records = readFaults(site); records.length > 0; records = readFaults(site)) {
    let restMs = LOOK_MS;
    for (const { id, ownerProcess, endsAt } of records.toReversed()) {
      const isOrphan = ownerProcess !== undefined && stateOf(ownerProcess) === 'gone';
      if (!isOrphan && context.clock.now() < endsAt) continue;
      await endNow(context, site, id).catch((error: unknown) => {
        context.terminal.err(describeError(error));
        restMs = RETRY_MS;
      });
    }
    await context.clock.sleep(restMs, context.signal);
  }
}

/** @throws Locked when somebody else has the lock of that name */
function alone<T>(context: Context, { name, folder }: FaultSite, lock: string, work: () => Promise<T>): Promise<T> {
  return withLock({ name, folder, lock: join(folder, `${lock}.lock`) }, context.pid, work);
}

/** It outlives this process, whatever happens to it. */
function startKeeper(context: Context, site: FaultSite): void {
  const child = spawn(context.node, [commandLineFile(context.root), 'fault', 'keep', site.flag], {
    detached: true,
    stdio: 'ignore',
    env: { ...context.environment, WHERRY_HOME: context.home },
  });
  child.on('error', (error) => context.terminal.err(`Nobody will end this fault by itself: ${error.message}`));
  child.unref();
}
