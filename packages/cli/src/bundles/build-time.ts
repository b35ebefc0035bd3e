import { createRequire } from 'node:module';
import type { Plugin } from 'esbuild';

/**
 * Runs a `*.build-time.ts` module while bundling, and keeps only its export `text`. Its export `library` is the
 * package.json of the text's source; importing that lists the package among the bundle's libraries, for its licence.
 */
export const buildTimeModules: Plugin = {
  name: 'build-time',
  setup(build) {
    build.onLoad({ filter: /\.build-time\.ts$/ }, ({ path }) => {
      const { text, library } = createRequire(path)(path);
      return { contents: `import ${JSON.stringify(library)};\nexport const text = ${JSON.stringify(text)};` };
    });
  },
};
