import { pause, textLine } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { type Context, escapeControls } from '@wherry/kubectl/portable';
import type { Cluster } from '@wherry/lab';
import { findDaemon } from './find.ts';

const FOLLOW_MS = 200;
/** A long log is written in pieces, so that a slow reader holds the command up. */
const LINES_AT_ONCE = 500;

export interface LogFlags {
  readonly follow?: true;
  readonly tail?: string;
  readonly text?: true;
}

/** Prints a daemon's log and, with `follow`, new lines until interrupted. */
export async function showLog(context: Context, cluster: Cluster, name: string, flags: LogFlags): Promise<void> {
  const { follow, tail, text = false } = flags;
  if (tail !== undefined && !/^\d+$/.test(tail)) {
    throw new Failure(`--tail is "${tail}", must be a whole number`);
  }
  const daemons = await cluster.daemons();
  // A cluster that is down has no daemons, but their logs remain.
  const own = daemons.length === 0 ? name : findDaemon(daemons, name, cluster).name;
  const log = (await cluster.logs()).find(({ member, isAudit }) => member === own && !isAudit);
  if (log === undefined) {
    throw new Failure(`There is no log of a daemon "${own}" in cluster "${cluster.name}"`);
  }
  let read = await (tail === undefined ? log.read(0) : log.tail(Number(tail)));
  for (;;) {
    for (let index = 0; index < read.lines.length; index += LINES_AT_ONCE) {
      await context.terminal.write(printable(read.lines.slice(index, index + LINES_AT_ONCE), text));
    }
    if (!follow || !(await pause(context.clock, FOLLOW_MS, context.signal))) {
      return;
    }
    read = await log.read(read.next);
  }
}

/**
 * A log quotes what users have sent, so it is made safe for a terminal. A line of JSON keeps its value.
 * @param isText whether lines get the form of upstream's program
 */
export function printable(lines: readonly string[], isText: boolean): string {
  // The log does not have the pid.
  return escapeControls(lines.map((line) => `${isText ? textLine(line, 0) : line}\n`).join(''));
}
