import { isObject } from '@wherry/formats';
import { type CredentialsByHost, readCredentials } from '../../webhook-client/credentials.ts';
import type { PodSecurityOptions } from '../pod-security/plugin.ts';
import { defaultPolicy, isLevel, type LevelVersion, type Policy, parseVersion } from '../pod-security/policy.ts';
import type { LimitedResource } from '../quota/charge.ts';
import type { WebhookType } from '../webhooks/webhook-metrics.ts';

/** The settings of `--admission-control-config-file`. */
export interface AdmissionConfiguration {
  readonly podSecurity: PodSecurityOptions;
  /** Resources that may be consumed only if a quota covers them. */
  readonly limitedResources: readonly LimitedResource[];
  /** The credentials that this server presents to webhooks, by webhook type. */
  readonly credentials: Readonly<Record<WebhookType, CredentialsByHost>>;
  /** Those of plugins that are off by default, by name. Each reads its own when it is enabled. */
  readonly optional?: Readonly<Record<string, Fields>>;
}

export const defaultConfiguration: AdmissionConfiguration = {
  podSecurity: {
    defaults: defaultPolicy,
    exemptions: { usernames: new Set(), namespaces: new Set(), runtimeClasses: new Set() },
  },
  limitedResources: [],
  credentials: { admit: new Map(), validating: new Map() },
};

type Fields = Readonly<Record<string, unknown>>;

/**
 * Reads an AdmissionConfiguration (apiserver.config.k8s.io/v1).
 * @param document the parsed file
 * @param readPath reads and parses a file that a plugin's entry names
 * @param readText reads a file that a webhook kubeconfig names
 * @throws Error that names the plugin and the field
 */
export async function readAdmissionConfiguration(
  document: unknown,
  readPath: (path: string) => Promise<unknown>,
  readText: (path: string) => Promise<string>,
): Promise<AdmissionConfiguration> {
  let configuration = defaultConfiguration;
  for (const plugin of expectList(expectObject(document, 'the file')['plugins'], 'plugins')) {
    const { name, path, configuration: inline } = expectObject(plugin, 'plugins[]');
    const content = inline ?? (typeof path === 'string' && path !== '' ? await readPath(path) : undefined);
    if (content === undefined) {
      continue;
    }
    const fields = expectObject(content, `configuration of ${String(name)}`);
    switch (name) {
      case 'PodSecurity':
        configuration = { ...configuration, podSecurity: podSecurityOf(fields) };
        break;
      case 'ResourceQuota':
        configuration = { ...configuration, limitedResources: limitedResourcesOf(fields) };
        break;
      case 'MutatingAdmissionWebhook':
      case 'ValidatingAdmissionWebhook': {
        const type = name === 'MutatingAdmissionWebhook' ? 'admit' : 'validating';
        const credentials = await readCredentials(await readPath(kubeconfigPath(fields)), readText);
        configuration = { ...configuration, credentials: { ...configuration.credentials, [type]: credentials } };
        break;
      }
      case 'EventRateLimit':
      case 'ImagePolicyWebhook':
      case 'PodNodeSelector':
        configuration = { ...configuration, optional: { ...configuration.optional, [name]: fields } };
        break;
      default:
        throw new Error(`Cannot configure admission plugin ${JSON.stringify(name)}: it takes no configuration here`);
    }
  }
  return configuration;
}

function kubeconfigPath({ kubeConfigFile }: Fields): string {
  if (typeof kubeConfigFile === 'string' && kubeConfigFile.startsWith('/')) return kubeConfigFile;
  throw new Error(`kubeConfigFile: Invalid value: ${JSON.stringify(kubeConfigFile)}: must be an absolute file path`);
}

function podSecurityOf(fields: Fields): PodSecurityOptions {
  const defaults = expectObject(fields['defaults'] ?? {}, 'defaults');
  const exemptions = expectObject(fields['exemptions'] ?? {}, 'exemptions');
  const names = (field: string): ReadonlySet<string> =>
    new Set(expectStrings(exemptions[field], `exemptions.${field}`));
  return {
    defaults: {
      enforce: levelVersion(defaults, 'enforce'),
      audit: levelVersion(defaults, 'audit'),
      warn: levelVersion(defaults, 'warn'),
    },
    exemptions: {
      usernames: names('usernames'),
      namespaces: names('namespaces'),
      runtimeClasses: names('runtimeClasses'),
    },
  };
}

function levelVersion(defaults: Fields, mode: keyof Policy): LevelVersion {
  const level = String(defaults[mode] ?? 'privileged');
  const version = parseVersion(String(defaults[`${mode}-version`] ?? 'latest'));
  if (!isLevel(level)) {
    throw new Error(`defaults.${mode}: must be one of privileged, baseline, restricted: ${JSON.stringify(level)}`);
  }
  if (version === undefined) {
    throw new Error(`defaults.${mode}-version: must be "latest" or "v1.x"`);
  }
  return { level, version };
}

function limitedResourcesOf(fields: Fields): readonly LimitedResource[] {
  return expectList(fields['limitedResources'], 'limitedResources').map((entry) => {
    const { apiGroup = '', resource = '', matchContains, matchScopes } = expectObject(entry, 'limitedResources[]');
    return {
      resource: `${String(apiGroup)}/${String(resource)}`,
      matchContains: expectStrings(matchContains, 'matchContains'),
      matchScopes: expectList(matchScopes, 'matchScopes').map((scope) => {
        const { scopeName, operator, values } = expectObject(scope, 'matchScopes[]');
        return { scopeName: String(scopeName), operator: String(operator), values: expectStrings(values, 'values') };
      }),
    };
  });
}

function expectObject(value: unknown, path: string): Fields {
  if (!isObject(value)) {
    throw new Error(`Cannot read the admission configuration: ${path} is not an object`);
  }
  return value;
}

function expectList(value: unknown, path: string): readonly unknown[] {
  if (value === undefined || value === null) {
    return [];
  }
  if (!Array.isArray(value)) {
    throw new Error(`Cannot read the admission configuration: ${path} is not a list`);
  }
  return value;
}

function expectStrings(value: unknown, path: string): readonly string[] {
  return expectList(value, path).map(String);
}
