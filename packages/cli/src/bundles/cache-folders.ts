// These modules are loaded without `import`, for the reason given in bundles.ts.
const { accessSync, constants, existsSync } = process.getBuiltinModule('node:fs');
const { dirname, join } = process.getBuiltinModule('node:path');

export const bundleFolder = join('.cache', 'bundles');

/** Where a checkout's bundles are stored: in the checkout, or in the user's cache if the checkout is read-only. */
export function bundleCache(root: string): string {
  const own = join(root, bundleFolder);
  if (isWritable(own)) {
    return own;
  }
  const { createHash } = process.getBuiltinModule('node:crypto');
  return join(userCache(process.env), createHash('sha256').update(root).digest('hex').slice(0, 16), 'bundles');
}

/** Wherry's folder in the user's cache. */
export function userCache(environment: Readonly<Record<string, string | undefined>>): string {
  return join(environment['XDG_CACHE_HOME'] || join(process.getBuiltinModule('node:os').homedir(), '.cache'), 'wherry');
}

/** Whether the folder is writable, or can be created. */
function isWritable(folder: string): boolean {
  if (!existsSync(folder)) {
    return isWritable(dirname(folder));
  }
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && ['EACCES', 'EPERM', 'EROFS'].includes(String(error.code))) {
      return false;
    }
    throw error;
  }
}
