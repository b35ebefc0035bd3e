// The commands whose output a run records, because it is known to have only names and states.
import { type Resource, resources } from '@wherry/api';
import type { ReadSource } from '../cluster/cluster.ts';
import { NAMES_SECRETS } from '../experiments/redact.ts';

const startsWith = (...commands: readonly string[]): RegExp => new RegExp(`^(${commands.join('|')})( |$)`);

/** These commands print what they have done. An error or a warning can quote the object. */
const ON_OBJECTS = startsWith(
  'apply(?!.* [a-z]+-last-applied)|create(?!.* token( |$))|replace|patch|label|annotate|set|expose|run|scale|autoscale|delete|wait',
  'cordon|uncordon|drain|taint|rollout (status|undo|restart|pause|resume)|certificate',
);
const REPORTS = startsWith('top|version|explain|api-resources|api-versions|auth (can-i|whoami)|pki expiration');
/** When they fail, they can quote the log of a daemon. */
const ON_DAEMONS = startsWith(
  'status|down|fault|daemon (list|kill|start|pause|resume)|node (kill|start)|pki (renew|rotate-ca)',
  'store (status|hashkv|member|alarm|snapshot|recover|compact|defrag|move-leader)|secrets-encrypt',
);

/** With these flags a command may print objects, requests or the output of a container. Short ones count if they are joined. */
const PRINTS_MORE = /^(--(raw|template|list|edit|attach|stdin|tty|rm|v)|-[^-nlfkLpceAwRo]|-[^-].+)$/;
const flagsWithValue = /^(-[nlfkLpceo]|--(namespace|selector|field-selector|filename|output|as|as-group|token))$/;

/** The table of an Event has its message, and that of a custom resource can have any field. */
const typesWithPlainTables = new Set([
  ...Object.values<Resource>(resources)
    .filter(({ kind }) => kind !== 'Event')
    .flatMap(({ resource, kind }) => [resource, kind.toLowerCase()]),
  ...'all cj cm crd csr deploy ds ep hpa ing netpol no ns pc pdb po pv pvc quota rc rs sa sc sts svc'.split(' '),
]);
const PLAIN_FIELD =
  /^\.[\w.]*\b(name|namespace|uid|resourceVersion|generation|\w+Timestamp|nodeName|phase|\w*[rR]eplicas|restartCount|ready|\w+\.(type|status)|reason|exitCode|image|\w+IP|holderIdentity|active|succeeded|failed)$/;

interface Command {
  readonly operands: readonly string[];
  readonly flags: readonly (readonly [name: string, value: string])[];
}

/** @param readSource without it, any file may hold a Secret */
export async function isRecordedOutput(
  words: readonly string[],
  { code, output }: { readonly code: number; readonly output: string },
  readSource?: ReadSource,
): Promise<boolean> {
  const command = parse(words);
  const { operands, flags } = command;
  const line = operands.join(' ');
  if (flags.some(([name]) => PRINTS_MORE.test(name)) || !valuesOf(command, '-o', '--output').every(isPlainFormat)) {
    return false;
  }
  if (operands[0] === 'get') {
    return typesOf(operands.slice(1)).every((type) => typesWithPlainTables.has(type.toLowerCase()));
  }
  if (ON_OBJECTS.test(line)) {
    const quotesNothing = code === 0 && !/^Warning: /m.test(output);
    return quotesNothing || !(await mayHandleSecret(command, readSource));
  }
  return REPORTS.test(line) || (ON_DAEMONS.test(line) && code === 0);
}

function parse(words: readonly string[]): Command {
  const queue = words.includes('--') ? words.slice(0, words.indexOf('--')) : [...words];
  const operands: string[] = [];
  const flags: [string, string][] = [];
  for (let word = queue.shift(); word !== undefined; word = queue.shift()) {
    const [, name, attached] = /^(--[^=]+|-[nlfkLpceo]|-[^=]+)=?(.*)$/s.exec(word) ?? [];
    if (name === undefined) {
      operands.push(word);
    } else {
      flags.push([name, attached || (flagsWithValue.test(name) ? (queue.shift() ?? '') : '')]);
    }
  }
  return { operands, flags };
}

function valuesOf({ flags }: Command, ...names: readonly string[]): readonly string[] {
  return flags.flatMap(([name, value]) => (names.includes(name) ? value : []));
}

/** Reads `type,type name` and `type/name type/name`. */
function typesOf([first = '', ...rest]: readonly string[]): readonly string[] {
  return first.includes('/') ? [first, ...rest].map((each) => each.replace(/\/.*/s, '')) : first.split(',');
}

function isPlainFormat(format: string): boolean {
  if (!format.startsWith('jsonpath=')) {
    return format === 'name' || format === 'wide';
  }
  const expressions = [...format.matchAll(/\{([^}]*)\}/g)].map(([, expression = '']) => expression);
  const paths = expressions.filter((each) => !/^(range \.items\[\*\]|end|"[^"]*")$/.test(each));
  // The keys of a Secret or of annotations can be spelt like any field.
  const isPlain = (path: string) => PLAIN_FIELD.test(path) && !/\.\.|\.(data|annotations)\b/.test(path);
  return paths.length > 0 && paths.map((path) => path.replace(/\[(\*|-?\d+|\?\([^)]*\))\]/g, '')).every(isPlain);
}

async function mayHandleSecret(command: Command, readSource: ReadSource | undefined): Promise<boolean> {
  if (NAMES_SECRETS.test(command.operands.join(' ')) || valuesOf(command, '-k', '--kustomize').length > 0) {
    return true;
  }
  for (const path of valuesOf(command, '-f', '--filename').flatMap((value) => value.split(','))) {
    if (readSource === undefined || /:\/\/|^\/dev\//.test(path)) {
      return true;
    }
    // The command could not read such a file either, and its error says why.
    const files = await readSource(path, true).catch(() => []);
    if (files.some(([, content]) => Buffer.from(content).includes('Secret'))) {
      return true;
    }
  }
  return false;
}
