// Upstream: cmd/kube-proxy/app/options.go, initWatcher and eventHandler.
import { open, stat } from 'node:fs/promises';
import { type Clock, pause } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';

const POLL_MS = 1_000;

/**
 * Waits until the file is written to or renamed. Like upstream's watch, this follows the file and not its path: a
 * mounted ConfigMap is replaced by a new file, so its change goes unnoticed.
 * @returns false if the signal came first
 */
export async function awaitChange(path: string, clock: Clock, signal: AbortSignal): Promise<boolean> {
  await using file = await open(path);
  const first = await file.stat();
  while (await pause(clock, POLL_MS, signal)) {
    const atPath = await stat(path).catch((error: unknown) => {
      if (!hasCode(error, 'ENOENT')) {
        throw error;
      }
    });
    const { mtimeMs, size, nlink } = await file.stat();
    if (mtimeMs !== first.mtimeMs || size !== first.size) {
      return true;
    }
    if (nlink > 0 && atPath === undefined) {
      return true;
    }
  }
  return false;
}
