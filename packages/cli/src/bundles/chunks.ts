import { Script } from 'node:vm';

/**
 * Turns a chunk of esbuild, an ES module, into the function that the loader calls. Node.js can save the compiled code of
 * a script that has run, but not that of a module; and esbuild splits only modules. Imports become constants, so calls
 * between chunks stay direct. Only the program's entry may use `await` outside of functions.
 * @throws if the chunk has a form that this does not know
 */
export function chunkAsFunction(name: string, chunk: string): string {
  const body = chunk
    .replace(/^import (?:([^"';]+) from )?"([\w./:-]+)";$/gm, (_, clause: string | undefined, from: string) =>
      declarations(clause, loading(from)),
    )
    .replace(
      /\bimport\("(\.\/[\w.-]+\.js|node:[\w/]+)"\)/g,
      (_, from) => `Promise.resolve().then(() => ${loading(from)})`,
    )
    .replace(/^export default (.*);\n$(?![\s\S])/m, 'return { default: $1 };\n')
    .replace(/^export \{([^}]*)\};\n$(?![\s\S])/m, (_, names: string) => {
      rejectReassigned(name, chunk, names);
      return `return {${names.replace(/([\w$]+) as ([\w$]+)/g, '$2: $1')}};\n`;
    });
  const head = `${name === 'program.js' ? 'async ' : ''}function (__loadChunk, require, __dirname, __filename)`;
  const text = `(${head} { "use strict";\n${body}})\n`;
  // Throws for an import, export or await that is left.
  new Script(text, { filename: name });
  return text;
}

/**
 * Node's modules are required. Importing one evaluates every export, and for `node:http` that loads fetch and WebSocket,
 * which are unused and cost 30 ms of CPU and 10 MB per process.
 */
const loading = (from: string): string =>
  from.startsWith('./') ? `__loadChunk("${from.slice(2)}")` : `require("${from}")`;

/** @param clause such as `a`, `* as a` or `a, { b as c }`. Only Node's modules have their default imported. */
function declarations(clause: string | undefined, module: string): string {
  const patterns = clause
    ?.replace('* as ', '')
    .replaceAll(' as ', ': ')
    .match(/\{[^}]*\}|[\w$]+/g);
  return patterns?.map((pattern) => `const ${pattern} = ${module};`).join(' ') ?? `${module};`;
}

/** Importers get a copy of each export, and would miss a later assignment. */
function rejectReassigned(name: string, chunk: string, exportList: string): void {
  const exported = new Set(exportList.match(/(?<=^|,)\s*[\w$]+/g)?.map((each) => each.trim()));
  // Only declarations without a value, or with a literal one, can be an `export let`.
  for (const [, variable = ''] of chunk.matchAll(/^var ([\w$]+)(?:;| = (?:[\d"[{]|true|false|null|void))/gm)) {
    if (!exported.has(variable)) {
      continue;
    }
    if (new RegExp(`^ +${variable.replaceAll('$', '\\$')}(?: [-+?|&]*= |\\+\\+|--)`, 'm').test(chunk)) {
      throw new Error(`Cannot bundle ${name}: it exports the variable ${variable}, and assigns to it`);
    }
  }
}
