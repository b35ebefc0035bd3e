// Rotates and removes container logs. The runtime only writes them. Upstream: pkg/kubelet/logs/container_log_manager.go.
import { createReadStream, createWriteStream } from 'node:fs';
import { rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { unlessMissing } from '../../host/errors.ts';
import { namesIn } from '../../host/files.ts';

export interface LogLimits {
  /** Negative for no rotation. */
  readonly bytesMax: number;
  /** The current file included; at least 2. */
  readonly filesMax: number;
}

/** Oldest first. */
async function rotatedFiles(path: string): Promise<readonly string[]> {
  const names = (await namesIn(dirname(path))).filter((name) => name.startsWith(`${basename(path)}.`));
  return names.sort().map((name) => join(dirname(path), name));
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
  if (limits.bytesMax < 0 || found.size < limits.bytesMax) return;
  const all = await rotatedFiles(path);
  const whole = all.filter((file) => !file.endsWith('.tmp') && !all.includes(`${file}.gz`));
  const kept = whole.slice(Math.max(0, whole.length - (limits.filesMax - 2)));
  for (const file of all) {
    if (kept.includes(file)) {
      if (file.endsWith('.gz')) continue;
      await pipeline(createReadStream(file), createGzip(), createWriteStream(`${path}.tmp`, { mode: found.mode }));
      await rename(`${path}.tmp`, `${file}.gz`);
    }
    await rm(file, { force: true });
  }
  const rotated = `${path}.${new Date(nowMs).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}`;
  await rename(path, rotated);
  try {
    await reopen();
  } catch (error) {
    // The container has exited, and its log must stay readable.
    await rename(rotated, path);
    throw error;
  }
}

export async function removeLog(path: string): Promise<void> {
  for (const file of [path, ...(await rotatedFiles(path))]) await rm(file, { force: true });
}
