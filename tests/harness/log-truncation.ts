import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from './error-code.ts';
import type { StoreProcesses } from './store-processes.ts';

/** Members keep so many entries behind a snapshot. */
const KEPT_ENTRIES = 5_000;

/**
 * Writes until none of these members' logs reaches back to `index`: whoever has no more than that needs a snapshot then.
 * @param write some entries
 */
export async function writeUntilTruncated(
  store: StoreProcesses,
  members: readonly number[],
  index: number,
  write: () => Promise<unknown>,
): Promise<void> {
  const newest = async () => Math.min(...(await Promise.all(members.map((member) => newestSnapshot(store, member)))));
  while ((await newest()) < index + KEPT_ENTRIES + 500) await write();
}

/** The log index that a member's newest snapshot on disk stands for. */
async function newestSnapshot({ folder, members }: StoreProcesses, member: number): Promise<number> {
  const files = await readdir(join(folder, members[member]?.name ?? ''), { recursive: true }).catch(
    (error: unknown) => {
      // Two make a quorum; the third may have yet to begin.
      if (hasCode(error, 'ENOENT')) return [];
      throw error;
    },
  );
  const indexes = files.map((file) => /(?:^|\/)([0-9a-f]{16})\.snap$/.exec(file)?.[1] ?? '0');
  return Math.max(0, ...indexes.map((text) => Number.parseInt(text, 16)));
}
