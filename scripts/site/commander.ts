import { readFile } from 'node:fs/promises';
import type { Plugin } from 'esbuild';

/**
 * What takes the place of each module of Node.js in commander. It needs `events`, which is also a package. The others
 * serve what a simulated command never uses: subcommands that are programs, colours, and the process's own arguments,
 * streams and exit.
 */
const replacements: Readonly<Record<string, string>> = {
  events: "import { EventEmitter } from 'events/events.js';",
  process: 'const process = Object.freeze({});',
  util: 'const stripVTControlCharacters = (uncoloured) => uncoloured;',
  child_process: '',
  fs: '',
  path: '',
};

/** commander has no build for browsers. */
export const commanderForBrowsers: Plugin = {
  name: 'commander-for-browsers',
  setup(build) {
    build.onLoad({ filter: /node_modules[\\/]commander[\\/]lib[\\/]/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replace(
        /^import .* from 'node:(\w+)';$/gm,
        (line, module: string) => replacements[module] ?? line,
      ),
    }));
  },
};
