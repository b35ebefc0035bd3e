// Upstream: MergeAPIResourceConfigs in k8s.io/apiserver/pkg/server/resourceconfig/helpers.go.
import { resourceTable, type ServedResource } from '@wherry/api';

export interface RuntimeConfig {
  readonly isServed: (resource: ServedResource) => boolean;
  /** One for each API that is asked for and does not exist. */
  readonly warnings: readonly string[];
}

/**
 * Reads --runtime-config. A resource takes precedence over its version, and that over a stage such as `api/beta`.
 * Alpha and beta versions are served only if an entry asks for them.
 * @throws Error for a value that is not a boolean
 */
export function readRuntimeConfig(entries: readonly string[]): RuntimeConfig {
  const given = new Map(entries.map(readEntry));
  const known = new Set(['api/alpha', 'api/beta', ...resourceTable.flatMap(keysOf)]);
  const missing = [...given].filter(([key, isEnabled]) => isEnabled && !known.has(key));
  return {
    isServed(resource) {
      const key = keysOf(resource).find((each) => given.has(each));
      if (key !== undefined) {
        return given.get(key) === true;
      }
      return keysOf(resource).includes('api/ga');
    },
    warnings: missing.map(([key]) => `--runtime-config ${key} has no effect: this server has no such API`),
  };
}

/** Further versions of k8s.io/api. kube-apiserver knows them, though it serves few of them. */
const registeredVersions: Readonly<Record<string, readonly string[]>> = {
  'admission.k8s.io': ['v1', 'v1beta1'],
  'admissionregistration.k8s.io': ['v1alpha1', 'v1beta1'],
  'apiextensions.k8s.io': ['v1beta1'],
  'apiregistration.k8s.io': ['v1beta1'],
  apps: ['v1beta1', 'v1beta2'],
  'authentication.k8s.io': ['v1alpha1', 'v1beta1'],
  'authorization.k8s.io': ['v1beta1'],
  batch: ['v1beta1'],
  'certificates.k8s.io': ['v1alpha1', 'v1beta1'],
  'coordination.k8s.io': ['v1alpha2', 'v1beta1'],
  'discovery.k8s.io': ['v1beta1'],
  'events.k8s.io': ['v1beta1'],
  extensions: ['v1beta1'],
  'flowcontrol.apiserver.k8s.io': ['v1beta1', 'v1beta2', 'v1beta3'],
  'imagepolicy.k8s.io': ['v1alpha1'],
  'lifecycle.k8s.io': ['v1alpha1'],
  'networking.k8s.io': ['v1beta1'],
  'node.k8s.io': ['v1alpha1', 'v1beta1'],
  policy: ['v1beta1'],
  'rbac.authorization.k8s.io': ['v1alpha1', 'v1beta1'],
  'resource.k8s.io': ['v1alpha3', 'v1beta1', 'v1beta2'],
  'scheduling.k8s.io': ['v1alpha3', 'v1beta1'],
  'storage.k8s.io': ['v1alpha1', 'v1beta1'],
};

/** @throws Error with upstream's message for an entry that names a group or a version that it does not know */
export function checkRegistered(entries: readonly string[]): void {
  for (const [key] of entries.map(readEntry)) {
    const [group = '', version] = key.split('/');
    if (group === 'api' || version === undefined) {
      continue;
    }
    const served = resourceTable.filter((resource) => resource.group === group).map((resource) => resource.version);
    const versions = served.concat(registeredVersions[group] ?? []);
    if (versions.length === 0) {
      throw new Error(`unknown api groups ${group}`);
    }
    if (!versions.includes(version)) {
      throw new Error(`group version ${group}/${version} that has not been registered`);
    }
  }
}

/** The keys that apply to a resource, the most specific first. */
function keysOf({ group, version, resource }: ServedResource): readonly string[] {
  const own = `${group}/${version}/${resource}`;
  const stage = /alpha|beta/.exec(version)?.[0] ?? 'ga';
  return [own, `${group}/${version}`, `api/${stage}`, 'api/all'];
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
