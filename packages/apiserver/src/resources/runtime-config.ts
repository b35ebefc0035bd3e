// Upstream: MergeAPIResourceConfigs in k8s.io/apiserver/pkg/server/resourceconfig/helpers.go.
import { resourceTable, type ServedResource } from '@wherry/api';

export interface RuntimeConfig {
  readonly isServed: (resource: ServedResource) => boolean;
  /** One for each API that is asked for and does not exist. */
  readonly warnings: readonly string[];
}

/**
 * Reads --runtime-config. A resource takes precedence over its version, and that over a stage such as `api/beta`.
 * @param isStableOnly as upstream, alpha and beta versions are served only if an entry asks for them
 * @throws Error for a value that is not a boolean
 */
export function readRuntimeConfig(entries: readonly string[], isStableOnly = false): RuntimeConfig {
  const given = new Map(entries.map(readEntry));
  const known = new Set(['api/alpha', 'api/beta', ...resourceTable.flatMap(keysOf)]);
  const missing = [...given].filter(([key, isEnabled]) => isEnabled && !known.has(key));
  return {
    isServed(resource) {
      const key = keysOf(resource).find((each) => given.has(each));
      if (key !== undefined) return given.get(key) === true;
      return !isStableOnly || keysOf(resource).includes('api/ga');
    },
    warnings: missing.map(([key]) => `--runtime-config ${key} has no effect: this server has no such API`),
  };
}

/** The keys that apply to a resource, the most specific first. */
function keysOf({ group, version, resource }: ServedResource): readonly string[] {
  const stage = /alpha|beta/.exec(version)?.[0] ?? 'ga';
  return [`${group}/${version}/${resource}`, `${group}/${version}`, `api/${stage}`, 'api/all'];
}

function readEntry(entry: string): readonly [key: string, isEnabled: boolean] {
  const [, key = '', value = ''] = /^\s*(.*?)\s*(?:=\s*(.*?)\s*)?$/s.exec(entry) ?? [];
  const isEnabled = /^(|1|t|T|true|TRUE|True)$/.test(value);
  if (!isEnabled && !/^(0|f|F|false|FALSE|False)$/.test(value)) {
    throw new Error(`invalid value of ${key}: ${value}, err: strconv.ParseBool: parsing "${value}": invalid syntax`);
  }
  // The core group has an empty name, and three older spellings.
  return [key.replace(/^(api\/legacy|api\/v1|v1)(?=\/|$)/, '/v1'), isEnabled];
}
