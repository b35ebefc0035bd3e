import { builtinModules } from 'node:module';
import { build } from 'esbuild';
import { buildTimeModules } from '../../packages/cli/src/bundles/build-time.ts';
import { repository } from './repository.ts';

/**
 * Bundles a module for a browser, with the package `buffer` as the only polyfill. As in every bundle of Wherry, the files
 * that a `*.build-time.ts` module reads become text.
 * @returns the code, and the files in it, each with the modules of Node.js that it imports
 */
export async function browserBundle(entry: string): Promise<{ code: string; files: Map<string, string[]> }> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: repository,
    entryPoints: [entry],
    outfile: 'bundle.js',
    bundle: true,
    write: false,
    metafile: true,
    format: 'iife',
    platform: 'browser',
    plugins: [buildTimeModules],
    inject: ['tests/harness/buffer-global.ts'],
    // Files that tree shaking drops may import them.
    external: ['node:*', ...builtinModules.filter((name) => name !== 'buffer')],
    logLevel: 'silent',
  });
  const kept = Object.keys(metafile.outputs['bundle.js'].inputs);
  const builtIns = (file: string) =>
    metafile.inputs[file].imports
      .filter(({ path, external }) => external && (path.startsWith('node:') || builtinModules.includes(path)))
      .map(({ path }) => path);
  return { code: outputFiles[0].text, files: new Map(kept.map((file) => [file, builtIns(file)])) };
}
