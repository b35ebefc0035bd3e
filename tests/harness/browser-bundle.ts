import { builtinModules } from 'node:module';
import { build } from 'esbuild';
import { browserOptions } from '../../scripts/site/browser-bundle.ts';

/**
 * Bundles a module as the site does, but into one script.
 * @param define replaces globals
 * @returns the code; the files in it, each with the modules of Node.js that it imports; and those that no `import()` delays
 */
export async function browserBundle(entry: string, define: Record<string, string> = {}) {
  const options = browserOptions('test');
  const { outputFiles, metafile } = await build({
    ...options,
    define: { ...options.define, ...define },
    entryPoints: [entry],
    outfile: 'bundle.js',
    format: 'iife',
  });
  const eager = new Set([entry]);
  for (const file of eager) {
    for (const { path, kind, external } of metafile.inputs[file].imports) {
      if (kind !== 'dynamic-import' && !external) {
        eager.add(path);
      }
    }
  }
  const kept = Object.keys(metafile.outputs['bundle.js'].inputs);
  const builtIns = (file: string) =>
    metafile.inputs[file].imports
      .filter(({ path, external }) => external && (path.startsWith('node:') || builtinModules.includes(path)))
      .map(({ path }) => path);
  return { code: outputFiles[0].text, files: new Map(kept.map((file) => [file, builtIns(file)])), eager: [...eager] };
}
