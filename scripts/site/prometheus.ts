import type { Plugin } from 'esbuild';

/** The registry of Prometheus' client loads `util` of Node.js, only to list label names in one error message. */
export const prometheusForBrowsers: Plugin = {
  name: 'prometheus-for-browsers',
  setup(build) {
    build.onResolve({ filter: /^util$/ }, ({ path, importer }) =>
      importer.endsWith('/@prometheus-io/client/lib/util.js') ? { path, namespace: 'prometheus' } : undefined,
    );
    build.onLoad({ filter: /^util$/, namespace: 'prometheus' }, () => ({
      contents: 'exports.inspect = JSON.stringify;',
    }));
  },
};
