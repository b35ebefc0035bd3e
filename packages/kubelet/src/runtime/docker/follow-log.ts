// Follows a container's log in the engine's files. Docker 20.10's own stream skips files that were rotated while it
// was behind, and ends early when the container exits.
import { Readable } from 'node:stream';
import { type Clock, pause } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import type { LogOptions } from '../runtime.ts';
import { EngineLog } from './engine-log.ts';

const FOLLOW_MS = 100;

export interface FollowedLog {
  readonly path: string;
  readonly isRunning: () => Promise<boolean>;
  readonly clock: Clock;
}

/** @returns undefined where this process does not see the engine's files */
export async function followLog(
  source: FollowedLog,
  options: LogOptions,
  signal: AbortSignal,
): Promise<Readable | undefined> {
  const log = await EngineLog.open(source.path, options.tailLines).catch((error: unknown): undefined => {
    if (!hasCode(error, 'EACCES')) {
      throw error;
    }
  });
  if (log === undefined) {
    return undefined;
  }
  const text = textOf(log, source, options, signal);
  // A generator closes its file only if it has been started.
  await text.next();
  return Readable.from(text, { objectMode: false });
}

/** The first chunk is empty. */
async function* textOf(
  log: EngineLog,
  { isRunning, clock }: FollowedLog,
  { timestamps, sinceMs }: LogOptions,
  signal: AbortSignal,
): AsyncGenerator<Buffer> {
  try {
    yield Buffer.alloc(0);
    let isLineStart = true;
    let hasExited = false;
    while (!signal.aborted) {
      const lines = await log.read();
      let text = '';
      for (const { time, output } of lines) {
        if (sinceMs !== undefined && Date.parse(time) < sinceMs) {
          continue;
        }
        text += timestamps && isLineStart ? `${time} ${output}` : output;
        isLineStart = output.endsWith('\n');
      }
      if (text !== '') {
        yield Buffer.from(text, 'latin1');
      }
      if (lines.length > 0) {
        continue;
      }
      if (hasExited) {
        return;
      }
      // The container may have written since the read, so there is one more after its exit.
      hasExited = !(await isRunning());
      if (!hasExited) {
        await pause(clock, FOLLOW_MS, signal);
      }
    }
  } finally {
    await log.close();
  }
}
