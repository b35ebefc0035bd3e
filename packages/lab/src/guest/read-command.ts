// What a command of a step does, as far as its words tell. Whatever is in doubt counts as `other`.
import { type ObjectName, objectNamed } from './object-name.ts';

export type CommandAct =
  | { readonly kind: 'reads' }
  | { readonly kind: 'creates'; readonly object: ObjectName }
  | { readonly kind: 'applies'; readonly paths: readonly string[]; readonly namespace: string }
  /** If `objects` is absent, a selector or a saved value chooses the objects. */
  | { readonly kind: 'changes' | 'deletes' | 'enters'; readonly objects?: readonly ObjectName[] }
  | { readonly kind: 'other' };

const READS = new RegExp(
  `^(${[
    'get|describe|logs|wait|events|top|explain|version|api-resources|api-versions|diff|why|status|doctor',
    'auth (can-i|whoami)|config (view|current-context|get-\\w+)|rollout (status|history)',
    'store (status|hashkv|env|member list|alarm list|snapshot status)',
    'daemon (list|logs)|fault (list|kinds)|pki expiration|token list|secrets-encrypt status',
  ].join('|')})( |$)`,
);
/** The value of any other flag is taken for the name of an object, which errs on the safe side. */
const flagsWithValue = new Set(
  `-n --namespace -f --filename -o --output -p --patch -c --container --type --timeout --grace-period --subresource
  --replicas --image --port --target-port --name --limits --requests --labels --annotations`.split(/\s+/),
);
const CHOOSES_OBJECTS = /^(-[lAk]|--(selector|all|all-namespaces|field-selector|raw|prune|kustomize)$)/;
const otherClusterFlags = ['--kubeconfig', '--context', '--cluster', '--server', '-s'];

interface Parsed {
  readonly operands: readonly string[];
  readonly flags: readonly (readonly [name: string, value: string])[];
}

/** @param defaultNamespace that of the kubeconfig's context */
export function readCommand(words: readonly string[], defaultNamespace: string): CommandAct {
  const { operands, flags } = parse(words);
  if (READS.test(operands.join(' '))) {
    return { kind: 'reads' };
  }
  if (flags.some(([name]) => otherClusterFlags.includes(name))) {
    return { kind: 'other' };
  }
  const valuesOf = (...names: readonly string[]) =>
    flags.flatMap(([name, value]) => (names.includes(name) ? value : []));
  const namespace = valuesOf('-n', '--namespace').at(-1) ?? defaultNamespace;
  const paths = valuesOf('-f', '--filename').flatMap((value) => value.split(','));
  const isChosen = flags.some(([name]) => CHOOSES_OBJECTS.test(name));
  const named = (given: readonly string[]) => {
    const objects = isChosen || paths.length > 0 ? undefined : objectsIn(given, namespace);
    return objects && { objects };
  };
  const creating = (type: string, name: string | undefined): CommandAct => {
    const object = objectNamed(type, name, namespace);
    return object === undefined ? { kind: 'other' } : { kind: 'creates', object };
  };

  const [verb = '', ...rest] = operands;
  const [first = '', second, third] = rest;
  switch (verb) {
    case 'apply':
    case 'create':
      if (paths.length > 0 || verb === 'apply') {
        return isChosen || paths.length === 0 || rest.length > 0
          ? { kind: 'other' }
          : { kind: 'applies', paths, namespace };
      }
      return creating(first, first === 'secret' || first === 'service' ? third : second);
    case 'run':
      return creating('pod', first);
    case 'expose':
      return creating('service', valuesOf('--name').at(-1) ?? first.split('/')[1] ?? second);
    case 'delete':
      return { kind: 'deletes', ...named(rest) };
    case 'annotate':
    case 'label':
    case 'patch':
    case 'scale':
      return { kind: 'changes', ...named(rest.filter(isNoAssignment)) };
    case 'rollout':
    case 'set':
      return { kind: 'changes', ...named(rest.slice(1).filter(isNoAssignment)) };
    case 'exec':
      return { kind: 'enters', ...named([first.includes('/') ? first : `pod/${first}`]) };
    default:
      return { kind: 'other' };
  }
}

const isNoAssignment = (word: string): boolean => !word.includes('=') && !word.endsWith('-');

function parse(words: readonly string[]): Parsed {
  const end = words.indexOf('--');
  const queue = words.slice(0, end === -1 ? undefined : end);
  const operands: string[] = [];
  const flags: [string, string][] = [];
  for (let word = queue.shift(); word !== undefined; word = queue.shift()) {
    const [, name, attached] = /^(--[^=]+|-[^-])=?(.*)$/s.exec(word) ?? [];
    if (name === undefined) {
      operands.push(word);
    } else {
      flags.push([name, attached || (flagsWithValue.has(name) ? (queue.shift() ?? '') : '')]);
    }
  }
  return { operands, flags };
}

/** Reads `type/name type/name`, and `type,type name name`. */
function objectsIn(operands: readonly string[], namespace: string): readonly ObjectName[] | undefined {
  const [types = '', ...names] = operands;
  const pairs = types.includes('/')
    ? operands.map((operand) => operand.split('/'))
    : types.split(',').flatMap((type) => names.map((name) => [type, name]));
  const objects = pairs.flatMap(([type = '', name]) => objectNamed(type, name, namespace) ?? []);
  return objects.length > 0 && objects.length === pairs.length ? objects : undefined;
}
