import { createRequire } from 'node:module';
import { join } from 'node:path';

/**
 * The checkout's esbuild. It is never bundled, for it finds its native program beside its own files; and an `import`
 * would not find it from a bundle in the user's cache.
 */
export function compilerOf(root: string): typeof import('esbuild') {
  return createRequire(join(root, 'package.json'))('esbuild');
}
