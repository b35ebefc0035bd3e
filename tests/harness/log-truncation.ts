import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from './error-code.ts';
import type { StoreProcesses } from './store-processes.ts';

/** Log entries that a member keeps from before its snapshot. */
const KEPT_ENTRIES = 5_000;

/**
 * Writes until these members have truncated their logs past `index`, so that a follower at that index needs a snapshot.
 * @param write appends some entries
 */
export async function writeUntilTruncated(
  store: StoreProcesses,
  members: readonly number[],
  index: number,
  write: () => Promise<unknown>,
): Promise<void> {
  const newest = async () => Math.min(...(await Promise.all(members.map((member) => newestSnapshot(store, member)))));
  while ((await newest()) < index + KEPT_ENTRIES + 500) {
    await write();
  }
}

/** The log index of a member's newest snapshot on disk. */
async function newestSnapshot({ folder, members }: StoreProcesses, member: number): Promise<number> {
  const files = await readdir(join(folder, members[member]?.name ?? ''), { recursive: true }).catch(
    (error: unknown) => {
      // Two members are a quorum; the third may not have started yet.
      if (hasCode(error, 'ENOENT')) {
        return [];
      }
      throw error;
    },
  );
  const indexes = files.map((file) => /(?:^|\/)([0-9a-f]{16})\.snap$/.exec(file)?.[1] ?? '0');
  return Math.max(0, ...indexes.map((text) => Number.parseInt(text, 16)));
}
