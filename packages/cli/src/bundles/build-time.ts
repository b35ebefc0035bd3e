import { createRequire } from 'node:module';
import type { Plugin } from 'esbuild';

/**
 * Runs a `*.build-time.ts` module while bundling, and keeps only its export `text`. Its export `library` is the
 * package.json of the text's source; importing that lists the package among the bundle's libraries, for its licence.
 * Its export `sources` lists the files that the text is made from, so that a change of one makes the bundle stale.
 */
export const buildTimeModules: Plugin = {
  name: 'build-time',
  setup(build) {
    build.onLoad({ filter: /\.build-time\.ts$/ }, ({ path }) => {
      const { text, library, sources = [library] } = createRequire(path)(path);
      // The sources are imported as text, so that scripts and style sheets do not become part of the bundle.
      const imports = sources.map((source: string) => `import ${JSON.stringify(source)} with { type: 'text' };\n`);
      return { contents: `${imports.join('')}export const text = ${JSON.stringify(text)};` };
    });
  },
};
