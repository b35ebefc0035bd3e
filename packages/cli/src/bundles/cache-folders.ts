import { dirname, join } from 'node:path';

// Not imported, for the reason in bundles.ts.
const { accessSync, constants, existsSync } = process.getBuiltinModule('node:fs');

export const bundleFolder = join('.cache', 'bundles');

/** Where a checkout's bundles are stored: in the checkout, or in the user's cache if the checkout is read-only. */
export function bundleCache(root: string): string {
  const own = join(root, bundleFolder);
  if (isWritable(own)) return own;
  const { createHash } = process.getBuiltinModule('node:crypto');
  const { homedir } = process.getBuiltinModule('node:os');
  const cache = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  return join(cache, 'wherry', createHash('sha256').update(root).digest('hex').slice(0, 16), 'bundles');
}

/** Whether the folder is writable, or can be created. */
function isWritable(folder: string): boolean {
  if (!existsSync(folder)) return isWritable(dirname(folder));
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && ['EACCES', 'EPERM', 'EROFS'].includes(String(error.code)))
      return false;
    throw error;
  }
}
