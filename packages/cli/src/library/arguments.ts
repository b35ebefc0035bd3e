import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { didYouMean } from '@wherry/formats';
import type { ManifestSource, StartRequest } from './protocol.ts';
import type { ClusterOptions, FaultOptions } from './types.ts';

const counts = ['nodes', 'hollowNodes', 'stores', 'apiservers', 'schedulers', 'controllerManagers'] as const;
const clusterOptions = [
  ...counts,
  'profile',
  'failures',
  'mitigations',
  'disable',
  'manifests',
  'upArgs',
  'signal',
  'clock',
  'seed',
  'invariants',
];
const durations = ['for', 'delay', 'jitter', 'skew'];
const clientOptions = ['resource', 'verb', 'status', 'times', 'after', 'expire'];
const faultOptions = [...durations, 'percent', 'rate', 'oneWay', 'field', 'memory', ...clientOptions];

/** Flags of `wherry up` that the library sets itself. */
const ownFlags = [...[...counts, 'profile'].map(toFlag), '--name', '--bind-address', '--runtime', '--help', '-h'];

/**
 * Checks the types of the options; their limits are checked by `wherry up`.
 * @throws TypeError that names the option
 */
export function startRequest(options: ClusterOptions, cwd: string): StartRequest {
  checkNames('startCluster', options, clusterOptions);
  const {
    nodes = 0,
    profile = 'upstream',
    disable = [],
    manifests = [],
    upArgs: otherArgs = [],
    signal,
    clock = 'real',
    seed,
    invariants = false,
  } = options;
  const countArgs = counts.flatMap((name) => {
    const count = options[name];
    if (count === undefined) {
      return [];
    }
    if (!Number.isSafeInteger(count) || count < 0) {
      throw badValue(name, 'a whole number, 0 or more', count);
    }
    return [`${toFlag(name)}=${count}`];
  });
  if (!['upstream', 'fast'].includes(profile)) {
    throw badValue('profile', "'upstream' or 'fast'", profile);
  }
  if (signal !== undefined && typeof signal?.addEventListener !== 'function') {
    throw badValue('signal', 'an AbortSignal', signal);
  }
  const own = checkedStrings('upArgs', otherArgs).find((word) => ownFlags.includes(word.split('=')[0] ?? ''));
  if (own !== undefined) {
    throw new TypeError(`upArgs cannot have ${own}: startCluster and its options decide that`);
  }
  if (!['real', 'virtual'].includes(clock)) {
    throw badValue('clock', "'real' or 'virtual'", clock);
  }
  const disableArgs = checkedStrings('disable', disable).map((name) => `--disable=${name}`);
  if (disableArgs.length > 0 && clock === 'virtual') {
    throw new TypeError("disable needs clock: 'real'");
  }
  if (seed !== undefined && clock === 'real') {
    throw new TypeError("seed needs clock: 'virtual'");
  }
  if (seed !== undefined && !(Number.isSafeInteger(seed) && seed >= 0)) {
    throw badValue('seed', 'a whole number, 0 or more', seed);
  }
  if (typeof invariants !== 'boolean') {
    throw badValue('invariants', 'true or false', invariants);
  }
  const upArgs = [...failureArgs(options), ...otherArgs];
  const common = {
    kind: 'start',
    cwd,
    manifests: manifestSources(manifests, cwd),
    ...(invariants && { invariants }),
  } as const;
  if (clock === 'virtual') {
    const given: Record<string, number> = {};
    for (const name of counts) {
      const count = options[name];
      if (count !== undefined) {
        given[name] = count;
      }
    }
    return { ...common, upArgs, hasRealNodes: false, simulation: { seed: seed ?? 1, profile, counts: given } };
  }
  return {
    ...common,
    upArgs: [...isolatingArgs(nodes), ...countArgs, `--profile=${profile}`, ...disableArgs, ...upArgs],
    hasRealNodes: nodes > 0,
  };
}

function failureArgs({ failures, mitigations = [] }: ClusterOptions): readonly string[] {
  const named = checkedStrings('mitigations', mitigations).map((name) => `--mitigation=${name}`);
  if (failures === undefined) {
    return named;
  }
  if (!['upstream', 'mitigated'].includes(failures)) {
    throw badValue('failures', "'upstream' or 'mitigated'", failures);
  }
  return [`--failures=${failures}`, ...named];
}

/** Where a cluster for tests differs from the defaults of `up`. Later arguments override these. */
export function isolatingArgs(nodes: number): readonly string[] {
  // Without --runtime, `up` would simulate the nodes where there is no engine.
  return ['--bind-address=127.0.0.1', nodes > 0 ? '--runtime=docker' : '--nodes=0'];
}

/** @throws TypeError for a value that is neither a path nor an object */
export function manifestSources(manifests: unknown, cwd: string): readonly ManifestSource[] {
  return (Array.isArray(manifests) ? manifests : [manifests]).map((manifest: unknown, index) => {
    const source = `manifests[${index}]`;
    if (manifest instanceof URL && manifest.protocol === 'file:') {
      return fileURLToPath(manifest);
    }
    if (typeof manifest === 'string' && /^[^\n]+$/.test(manifest)) {
      return resolve(cwd, manifest);
    }
    if (typeof manifest !== 'object' || manifest === null || Array.isArray(manifest) || manifest instanceof URL) {
      throw badValue(source, 'a path, a file: URL or a Kubernetes object', manifest);
    }
    return { object: manifest, source };
  });
}

/** Arguments of `wherry fault add`, which checks their values. */
export function faultArgs(kind: string, targets: string | readonly string[], options: FaultOptions): readonly string[] {
  checkNames('fault', options, faultOptions);
  const flags = Object.entries({ ...options, for: options.for ?? '1h' }).flatMap(([name, value]) => {
    if (value === undefined || value === false) {
      return [];
    }
    if (value === true) {
      return [toFlag(name)];
    }
    return [`${toFlag(name)}=${value}${typeof value === 'number' && durations.includes(name) ? 'ms' : ''}`];
  });
  return ['fault', 'add', ...flags, '--', ...checkedStrings('The kind and the targets', [kind, targets].flat())];
}

/** The supervisor checks the value. */
export function durationText(duration: unknown): string {
  if (typeof duration === 'string') {
    return duration;
  }
  if (typeof duration === 'number' && Number.isFinite(duration)) {
    return `${duration.toFixed(6)}ms`;
  }
  throw badValue('The duration', "milliseconds, or a text such as '10m'", duration);
}

export function checkedStrings(name: string, words: unknown): readonly string[] {
  if (!Array.isArray(words) || words.some((word) => typeof word !== 'string')) {
    throw badValue(name, 'a list of strings', words);
  }
  return words;
}

function checkNames(functionName: string, options: unknown, known: readonly string[]): void {
  if (typeof options !== 'object' || options === null || Array.isArray(options)) {
    throw badValue(`The options of ${functionName}`, 'an object', options);
  }
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const advice = didYouMean(unknown, known) ?? `: it has ${known.join(', ')}`;
    throw new TypeError(`${functionName} has no option "${unknown}"${advice}`);
  }
}

function badValue(name: string, wanted: string, value: unknown): TypeError {
  return new TypeError(`${name} must be ${wanted}, not ${inspect(value, { maxStringLength: 60 })}`);
}

function toFlag(option: string): string {
  return `--${option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
