// Reads --admission-control-config-file. Upstream: k8s.io/apiserver/pkg/admission/config.go.
import {
  type ClientCredentials,
  type CredentialFields,
  decodeStrictFile,
  fileWarnings,
  parseTypedFile,
  type Source,
  type Warn,
} from '@wherry/client';
import type { Logger } from '@wherry/daemon';
import { explained, explaining, isObject, messageOf, WrongKindError } from '@wherry/formats';
import { type CredentialsByHost, readUsers } from '../../webhook-client/credentials.ts';
import type { PodSecurityOptions } from '../pod-security/plugin.ts';
import { defaultPolicy } from '../pod-security/policy.ts';
import type { LimitedResource } from '../quota/charge.ts';
import type { WebhookType } from '../webhooks/webhook-metrics.ts';
import { type EventLimit, readEventLimits } from './event-rate-limit.ts';
import { type ImagePolicy, readImagePolicy } from './image-policy.ts';
import { readNodeSelectors } from './pod-node-selector.ts';
import { readPodSecurity } from './pod-security.ts';
import { type ClusterTolerations, readClusterTolerations } from './pod-toleration-restriction.ts';
import { readLimitedResources } from './resource-quota.ts';
import { readKubeconfigPath } from './webhooks.ts';

/** The settings of `--admission-control-config-file`. */
export interface AdmissionConfiguration {
  readonly podSecurity: PodSecurityOptions;
  /** Resources that may be consumed only if a quota covers them. */
  readonly limitedResources: readonly LimitedResource[];
  /** The credentials that this server presents to webhooks, by webhook type. */
  readonly credentials: Readonly<Record<WebhookType, CredentialsByHost>>;
  readonly eventLimits?: readonly EventLimit[];
  readonly imagePolicy?: ImagePolicy;
  /** The selectors of PodNodeSelector. Each key is a namespace or `clusterDefaultNodeSelector`. */
  readonly nodeSelectors?: Readonly<Record<string, string>>;
  /** The configuration of PodTolerationRestriction. */
  readonly tolerations?: ClusterTolerations;
}

export const defaultConfiguration: AdmissionConfiguration = {
  podSecurity: {
    defaults: defaultPolicy,
    exemptions: { usernames: new Set(), namespaces: new Set(), runtimeClasses: new Set() },
  },
  limitedResources: [],
  credentials: { admit: new Map(), validating: new Map() },
};

export interface AdmissionFileOptions {
  /** The values of --enable-admission-plugins and --disable-admission-plugins. */
  readonly enable: readonly string[];
  readonly disable: readonly string[];
  readFile(path: string): Promise<Buffer>;
  /** @param folder that of relative paths */
  openCredentials(user: CredentialFields, folder: string): ClientCredentials;
  readonly logger: Pick<Logger, 'warn'>;
}

const forms = [
  { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AdmissionConfiguration' },
  { apiVersion: 'apiserver.k8s.io/v1alpha1', kind: 'AdmissionConfiguration' },
] as const;
const shape = { plugins: [{ name: 'string', path: 'string', configuration: 'any' }] } as const;

/** The plugins that have a configuration and are off by default. */
const OFF_BY_DEFAULT = ['EventRateLimit', 'ImagePolicyWebhook', 'PodNodeSelector', 'PodTolerationRestriction'];

/** Before AdmissionConfiguration existed, the file had only these keys. Upstream still reads that form. */
const legacyKeys = { ImagePolicyWebhook: 'imagePolicy', PodNodeSelector: 'podNodeSelectorPluginConfig' } as const;

/** Upstream ends with another exit code for this than for any other mistake. */
export class UnreadablePluginFile extends Error {}

interface Entry {
  readonly name?: string;
  readonly path?: string;
  readonly configuration?: unknown;
}

/** One plugin's part of the configuration. */
interface Part {
  readonly plugin: string;
  readonly source: Source;
  readonly file: string;
  /** The path of this part in the file, unless the part is the whole file. */
  readonly field?: string;
}

/** @throws Error that names the file and the field */
export async function readAdmissionFile(path: string, options: AdmissionFileOptions): Promise<AdmissionConfiguration> {
  const { enable, disable, readFile, logger } = options;
  const warn = fileWarnings(logger, path);
  const source = await readFile(path);
  const entries = explaining(path, () => entriesOf(source, path));
  let configuration = defaultConfiguration;
  for (const [index, { name = '', path: partPath, configuration: inline }] of entries.entries()) {
    const field = `plugins[${index}]`;
    const ignore = (reason: string): void => warn(`the entry for "${name}" has no effect: ${reason}`);
    if (entries.findIndex((entry) => entry.name === name) < index && name !== '') {
      ignore('an earlier entry has the same name');
    } else if (disable.includes(name) || (OFF_BY_DEFAULT.includes(name) && !enable.includes(name))) {
      ignore('the plugin is not enabled');
    } else if (inline !== undefined) {
      if (partPath) {
        warn(`${field}.path has no effect beside configuration`);
      }
      const part = { plugin: name, source: JSON.stringify(inline), file: path, field: `${field}.configuration` };
      configuration = await withPart(configuration, part, options);
    } else if (partPath) {
      const file = partPath === path ? path : beside(path, partPath);
      const text = await readFile(file).catch((cause: unknown) => {
        const failure = `${path}: ${field}.path: Couldn't open admission plugin configuration`;
        throw new UnreadablePluginFile(`${failure}: ${messageOf(cause)}`, { cause });
      });
      configuration = await withPart(configuration, { plugin: name, source: text, file }, options);
    } else {
      ignore('it has neither configuration nor path');
    }
  }
  for (const [plugin, part] of [
    ['EventRateLimit', configuration.eventLimits],
    ['ImagePolicyWebhook', configuration.imagePolicy],
  ] as const) {
    if (part !== undefined || !enable.includes(plugin) || disable.includes(plugin)) {
      continue;
    }
    throw new Error(`${path}: plugins: no config specified for the enabled plugin "${plugin}"`);
  }
  return configuration;
}

function entriesOf(source: Source, path: string): readonly Entry[] {
  try {
    return decodeStrictFile(source, forms, shape).plugins ?? [];
  } catch (error) {
    if (!(error instanceof WrongKindError)) {
      throw error;
    }
    const { value } = parseTypedFile(source);
    const plugins = Object.entries(legacyKeys).filter(([, key]) => isObject(value) && Object.hasOwn(value, key));
    if (plugins.length === 0) {
      throw error;
    }
    return plugins.map(([name]) => ({ name, path }));
  }
}

function withPart(
  configuration: AdmissionConfiguration,
  { plugin, source, file, field }: Part,
  options: AdmissionFileOptions,
): Promise<AdmissionConfiguration> {
  const place = field === undefined ? file : `${file}: ${field}`;
  const ofFile = fileWarnings(options.logger, file);
  const warn: Warn = (problem) => ofFile(field === undefined ? problem : `${field}: ${problem}`);
  return within(`couldn't init admission plugin "${plugin}": ${place}`, async () => {
    switch (plugin) {
      case 'PodSecurity':
        return { ...configuration, podSecurity: readPodSecurity(source, warn) };
      case 'ResourceQuota':
        return { ...configuration, limitedResources: readLimitedResources(source, warn) };
      case 'EventRateLimit':
        return { ...configuration, eventLimits: readEventLimits(source, warn) };
      case 'ImagePolicyWebhook':
        return { ...configuration, imagePolicy: readImagePolicy(source, place, warn) };
      case 'PodNodeSelector':
        return { ...configuration, nodeSelectors: readNodeSelectors(source, warn) };
      case 'PodTolerationRestriction':
        return { ...configuration, tolerations: readClusterTolerations(source, warn) };
      case 'MutatingAdmissionWebhook':
      case 'ValidatingAdmissionWebhook': {
        const type = plugin === 'MutatingAdmissionWebhook' ? 'admit' : 'validating';
        const path = readKubeconfigPath(source);
        if (path === undefined) {
          warn('it has no effect: kubeConfigFile is missing, so webhooks get no credentials');
          return configuration;
        }
        const users = await readKubeconfig(path, options);
        return { ...configuration, credentials: { ...configuration.credentials, [type]: users } };
      }
      default:
        warn(`it has no effect: no plugin with the name "${plugin}" takes a configuration`);
        return configuration;
    }
  });
}

function readKubeconfig(path: string, options: AdmissionFileOptions): Promise<CredentialsByHost> {
  const open = (user: CredentialFields) => options.openCredentials(user, beside(path, ''));
  return within(`error loading config file "${path}" of kubeConfigFile`, async () =>
    readUsers(path, await options.readFile(path), open, fileWarnings(options.logger, path)),
  );
}

/** Resolves a path that a file contains against that file's folder. */
function beside(file: string, path: string): string {
  return path.startsWith('/') ? path : file.slice(0, file.lastIndexOf('/') + 1) + path;
}

/** Puts `place` before the message of an error. */
function within<T>(place: string, read: () => Promise<T>): Promise<T> {
  return read().catch(explained(place));
}
