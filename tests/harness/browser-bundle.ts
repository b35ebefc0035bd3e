import { builtinModules } from 'node:module';
import { build } from 'esbuild';
import { browserOptions } from '../../scripts/site/browser-bundle.ts';

/**
 * Bundles a module as the site does, but into one script.
 * @returns the code, and the files in it, each with the modules of Node.js that it imports
 */
export async function browserBundle(entry: string): Promise<{ code: string; files: Map<string, string[]> }> {
  const { outputFiles, metafile } = await build({
    ...browserOptions('test'),
    entryPoints: [entry],
    outfile: 'bundle.js',
    format: 'iife',
  });
  const kept = Object.keys(metafile.outputs['bundle.js'].inputs);
  const builtIns = (file: string) =>
    metafile.inputs[file].imports
      .filter(({ path, external }) => external && (path.startsWith('node:') || builtinModules.includes(path)))
      .map(({ path }) => path);
  return { code: outputFiles[0].text, files: new Map(kept.map((file) => [file, builtIns(file)])) };
}
