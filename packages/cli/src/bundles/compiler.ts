import { createRequire } from 'node:module';
import { join } from 'node:path';

/**
 * Loads the checkout's esbuild. It cannot be bundled, because it looks for its native binary beside its own files, and
 * a plain `import` would not resolve from a bundle in the user's cache.
 */
export function loadEsbuild(root: string): typeof import('esbuild') {
  return createRequire(join(root, 'package.json'))('esbuild');
}
