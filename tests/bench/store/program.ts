import { join } from 'node:path';
import { ensureBundle } from '../../../packages/cli/src/bundles/bundles.ts';
import { daemonSettings, nodeFlags } from '../../../packages/cli/src/daemons/node-flags.ts';
import { repository } from '../../harness/repository.ts';

const settings = { ...daemonSettings, NODE_COMPILE_CACHE: join(repository, '.cache/compile') };

/** Node.js as `wherry up` runs it for a store. */
const storeNode: readonly string[] = [
  'env',
  ...Object.entries(settings).map(([name, value]) => `${name}=${value}`),
  process.execPath,
  ...nodeFlags('store'),
];

/**
 * The command of a member as `wherry up` starts it, without flags. It is bundled, which saves time and memory.
 * @param entry an entry point other than the store's
 */
export async function storeProgram(
  entry = 'packages/store/src/main.ts',
  checkout = repository,
): Promise<readonly string[]> {
  const { file } = await ensureBundle(checkout, entry.replaceAll(/\W/g, '-'), entry);
  return [...storeNode, file];
}
