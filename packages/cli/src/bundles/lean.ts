import { isAscii } from 'node:buffer';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';

/**
 * Modules that libraries load eagerly and Wherry never uses; they would be half of a bundle. dockerode: ssh (with
 * native code) and BuildKit sessions (gRPC). Prometheus' client: default metrics, Pushgateway and aggregation. undici:
 * HTTP/2, fetch() bodies and forms.
 */
const unused: Readonly<Record<string, RegExp>> = {
  dockerode: /^(@grpc\/grpc-js|@grpc\/proto-loader|protobufjs)$/,
  'docker-modem': /^ssh2$/,
  '@prometheus-io/client': /^\.\/lib\/(pushgateway|cluster|worker|defaultMetrics|summary)$/,
  undici: /^(\.\/client-h2\.js|\.\.\/web\/(fetch\/body\.js|fetch\/formdata|webidl))$/,
};

/**
 * The part of undici that `@wherry/client` uses: a third of its index, which saves 4 MB per process. Tests and `node
 * packages/x/src/main.ts` load all of undici.
 */
const leanUndici = `
const Dispatcher = require('undici/lib/dispatcher/dispatcher.js');
Dispatcher.prototype.request = require('undici/lib/api/api-request.js');
exports.Agent = require('undici/lib/dispatcher/agent.js');
exports.buildConnector = require('undici/lib/core/connect.js');
`;

/** Keeps unused library code out of the bundles, because every process holds its bundle in memory. */
export function leanPlugin(root: string): Plugin {
  return {
    name: 'lean',
    setup(build) {
      build.onResolve({ filter: /./ }, ({ path, importer }) => {
        const library = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(importer)?.[1] ?? '';
        return unused[library]?.test(path) === true ? { path, namespace: 'unused' } : undefined;
      });
      build.onLoad({ filter: /.*/, namespace: 'unused' }, ({ path }) => ({
        contents: `class Unused { constructor() { throw new Error('${path} is not part of wherry'); } }\nmodule.exports = { Client: Unused, Server: Unused };`,
      }));
      // undici's second HTTP/1.1 parser is experimental, and off by default.
      build.onLoad({ filter: /undici.lib.dispatcher.parser-h1\.js$/ }, () => ({
        contents: 'exports.getMiloEnabled = () => false;',
      }));
      build.onResolve({ filter: /^undici$/ }, () => ({ path: 'undici', namespace: 'lean' }));
      build.onLoad({ filter: /^undici$/, namespace: 'lean' }, () => ({
        contents: leanUndici,
        resolveDir: join(root, 'node_modules'),
      }));
    },
  };
}

/**
 * Escapes all non-ASCII characters. V8 keeps a program's source in memory, and a single character beyond Latin-1
 * doubles its size, by 2 to 6 MB per process. esbuild escapes strings, but not comments or regular expressions.
 */
export function inAscii(program: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the range of ASCII begins with them
  return isAscii(Buffer.from(program)) ? program : program.replace(/(\\*)([^\x00-\x7f])/g, escapeCodeUnit);
}

/**
 * Escapes one UTF-16 code unit, so a surrogate pair becomes two escapes. A redundant backslash before it is dropped.
 */
function escapeCodeUnit(_: string, backslashes: string, unit: string): string {
  const code = unit.charCodeAt(0).toString(16).padStart(4, '0');
  return `${backslashes.slice(backslashes.length % 2)}\\u${code}`;
}
