import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from './repository.ts';

const making = new Map<string, Promise<void>>();

/**
 * A folder below `.cache` that is created once and atomically, also when several suites request it at the same time.
 * @param make fills `tree`, which does not exist yet; `scratch` does, and is removed afterwards
 */
export async function cachedFolder(
  name: string,
  make: (tree: string, scratch: string) => Promise<unknown>,
): Promise<string> {
  const folder = join(repository, '.cache', name);
  const fill = async (): Promise<void> => {
    const scratch = `${folder}.${process.pid}`;
    const tree = join(scratch, 'tree');
    rmSync(scratch, { recursive: true, force: true });
    mkdirSync(scratch, { recursive: true });
    try {
      await make(tree, scratch);
      if (!existsSync(folder)) {
        renameSync(tree, folder);
      }
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  };
  if (!existsSync(folder) && !making.has(name)) {
    making.set(name, fill());
  }
  await making.get(name);
  return folder;
}
