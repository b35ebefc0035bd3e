// Rotates and removes container logs. The runtime only writes them. Upstream: pkg/kubelet/logs/container_log_manager.go.
import { createReadStream, createWriteStream } from 'node:fs';
import { rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { unlessMissing } from '../../host/errors.ts';
import { namesIn } from '../../host/files.ts';
import type { LogLimits } from '../runtime.ts';

const timeSuffix = /\.(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)$/;
/** What a rotation appends, also one that was interrupted. */
const ownSuffix = /^(\.\d{8}-\d{6}(\.gz|\.tmp)?|\.tmp)$/;

/** Returns the rotated files, the oldest first. */
async function rotatedFiles(path: string): Promise<readonly string[]> {
  const log = basename(path);
  const isOwn = (name: string): boolean => name.startsWith(log) && ownSuffix.test(name.slice(log.length));
  const names = (await namesIn(dirname(path))).filter(isOwn);
  return names.sort().map((name) => join(dirname(path), name));
}

/** The paths that rotations gave, oldest first. A file may have been compressed since, to `<that path>.gz`. */
export async function rotatedLogs(path: string): Promise<readonly string[]> {
  const uncompressed = (await rotatedFiles(path)).map((file) => file.replace(/\.gz$/, ''));
  return [...new Set(uncompressed)].filter((file) => timeSuffix.test(file));
}

/** The path sorts after all earlier ones, also within one second and after the clock was set back. */
async function nextRotatedPath(path: string, nowMs: number): Promise<string> {
  const suffix = timeSuffix.exec((await rotatedLogs(path)).at(-1) ?? '')?.[0] ?? '';
  const lastMs = Date.parse(suffix.replace(timeSuffix, '$1-$2-$3T$4:$5:$6Z'));
  const time = new Date(Number.isNaN(lastMs) ? nowMs : Math.max(nowMs, lastMs + 1000));
  return `${path}.${time.toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}`;
}

/**
 * Renames a full log to `<path>.<time>`, and compresses those that were rotated before.
 * @param reopen makes the runtime write to a new file
 */
export async function rotateLog(
  path: string,
  limits: LogLimits,
  nowMs: number,
  reopen: () => Promise<unknown>,
): Promise<void> {
  const found = await stat(path).catch(unlessMissing);
  // The kubelet died between the rename and the call.
  if (found === undefined) {
    await reopen();
    return;
  }
  if (limits.bytesMax < 0 || found.size < limits.bytesMax) {
    return;
  }
  const rotated = await nextRotatedPath(path, nowMs);
  const all = await rotatedFiles(path);
  const whole = all.filter((file) => !file.endsWith('.tmp') && !all.includes(`${file}.gz`));
  const kept = whole.slice(Math.max(0, whole.length - (limits.filesMax - 2)));
  for (const file of all) {
    if (kept.includes(file)) {
      if (file.endsWith('.gz')) {
        continue;
      }
      await pipeline(
        createReadStream(file),
        createGzip(),
        createWriteStream(`${path}.tmp`, { mode: found.mode, flush: true }),
      );
      await rename(`${path}.tmp`, `${file}.gz`);
    }
    await rm(file, { force: true });
  }
  await rename(path, rotated);
  try {
    await reopen();
  } catch (error) {
    // The log of a container that has exited must stay readable. But after a timeout the runtime may have a new file.
    if ((await stat(path).catch(unlessMissing)) === undefined) {
      await rename(rotated, path);
    }
    throw error;
  }
}

export async function removeLog(path: string): Promise<void> {
  for (const file of [path, ...(await rotatedFiles(path))]) {
    await rm(file, { force: true });
  }
}
