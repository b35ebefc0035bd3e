import { appendFile } from 'node:fs/promises';
import { type ClusterLayout, type Context, clusterLayout, Locked, withLock } from '@wherry/clusters/home';
import { messageOf } from '@wherry/formats';
import {
  type DaemonExit,
  EXITED_MESSAGE,
  KILLED_CODE,
  OOM_KILLED,
  RESTARTING_MESSAGE,
  restartDelayMs,
} from '@wherry/presets';
import { ranOutOfMemory } from '../daemons/limits.ts';
import { exitReason, logPath } from '../daemons/logs.ts';
import { type DaemonRecord, findDaemon, writeRecord } from '../daemons/records.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { knownSpecs } from '../specs/joined-node.ts';
import { restartDaemon } from './restart-daemon.ts';

const LOCK_POLL_MS = 200;
/** These numbers are pino's log levels. */
const levels = { info: 30, error: 50 } as const;

/**
 * `wherry daemon exited`, which a daemon's restarter becomes: records the exit, waits for the back-off, and starts the
 * daemon again. A command that stops or starts the daemon in the meantime kills this process first.
 */
export async function restartExited(context: Context, cluster: string, name: string, code: number): Promise<void> {
  const layout = clusterLayout(context.home, cluster);
  let record = ownRecord(context, layout, name);
  if (record === undefined) {
    return;
  }
  const isOutOfMemory = ranOutOfMemory(layout, name);
  // A daemon that the user has killed stays dead.
  if (!isOutOfMemory && code === KILLED_CODE) {
    return;
  }
  let reason = isOutOfMemory ? OOM_KILLED : await exitReason(layout, name);
  let ranMs = context.clock.now() - Date.parse(record.startedAt);
  // This process began when the daemon ended, and has taken a while to load.
  let endedMs = Math.floor(performance.timeOrigin);
  for (;;) {
    const delayMs = restartDelayMs(record.lastExit, ranMs);
    const lastExit: DaemonExit = { code, reason, atMs: context.clock.now(), delayMs };
    record = { ...record, lastExit };
    await writeRecord(layout, record);
    await log(context, layout, record, { level: levels.error, code, reason, delayMs, msg: EXITED_MESSAGE }, endedMs);
    await context.clock.sleep(delayMs, context.signal);
    try {
      return await startInTurn(context, layout, name);
    } catch (error) {
      if (context.signal.aborted || ownRecord(context, layout, name) === undefined) {
        throw error;
      }
      reason = messageOf(error);
      ranMs = 0;
      endedMs = context.clock.now();
    }
  }
}

/** @returns undefined if this process is no longer the daemon's restarter, for example because the folder was deleted */
function ownRecord(context: Context, layout: ClusterLayout, name: string): DaemonRecord | undefined {
  const record = findDaemon(layout, name)?.record;
  return record?.restarter?.pid === context.pid ? record : undefined;
}

/** Waits for any command that is changing the cluster. */
async function startInTurn(context: Context, layout: ClusterLayout, name: string): Promise<void> {
  for (;;) {
    try {
      return await withLock(layout, context.pid, () => start(context, layout, name));
    } catch (error) {
      if (!(error instanceof Locked)) {
        throw error;
      }
    }
    await context.clock.sleep(LOCK_POLL_MS, context.signal);
  }
}

async function start(context: Context, layout: ClusterLayout, name: string): Promise<void> {
  const record = ownRecord(context, layout, name);
  if (record === undefined) {
    return;
  }
  const spec = knownSpecs(layout, readHostInfo(context)).find((each) => each.name === name);
  if (spec === undefined) {
    return;
  }
  const restarts = (record.restarts ?? 0) + 1;
  await log(context, layout, record, { level: levels.info, restarts, msg: RESTARTING_MESSAGE });
  await restartDaemon(context, layout, spec, { restarts, ...(record.lastExit && { lastExit: record.lastExit }) });
}

/** Adds a line to the daemon's log, in the format of Wherry's daemons. */
function log(
  context: Context,
  layout: ClusterLayout,
  { spec }: DaemonRecord,
  fields: object,
  atMs = context.clock.now(),
): Promise<void> {
  const time = new Date(atMs).toISOString();
  return appendFile(logPath(layout, spec.name), `${JSON.stringify({ time, component: spec.kind, ...fields })}\n`);
}
