// Decodes the text of `--config`, as upstream's strict decoder does.
// Upstream: k8s.io/kube-scheduler/config/v1/types_pluginargs.go has the plugins' arguments.
import { decodeStrictFile, decodeStrictly, type Source } from '@wherry/client';
import { explaining, messageOf, ownValue, type Shape } from '@wherry/formats';
import { ConfigurationError, configurationShape, type SchedulerConfiguration } from './configuration.ts';

const API_VERSION = 'kubescheduler.config.k8s.io/v1';
const forms = [{ apiVersion: API_VERSION, kind: 'KubeSchedulerConfiguration' }] as const;

const resources = [{ 'name!': 'string', weight: 'int64' }] as const;
const curve = [{ 'utilization!': 'int32', 'score!': 'int32' }] as const;
const nodeRules = [{ 'key!': 'string', 'operator!': 'string', values: ['string'] }] as const;
const nodeTerm = { matchExpressions: nodeRules, matchFields: nodeRules } as const;

export const argumentShapes = {
  DefaultPreemption: { minCandidateNodesPercentage: 'int32', minCandidateNodesAbsolute: 'int32' },
  DynamicResources: { filterTimeout: 'nullableDuration', bindingTimeout: 'nullableDuration' },
  InterPodAffinity: { hardPodAffinityWeight: 'int32', ignorePreferredTermsOfExistingPods: 'boolean' },
  NodeAffinity: {
    addedAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: { 'nodeSelectorTerms!': [nodeTerm] },
      preferredDuringSchedulingIgnoredDuringExecution: [{ 'weight!': 'int32', 'preference!': nodeTerm }],
    },
  },
  NodeResourcesFit: {
    ignoredResources: ['string'],
    ignoredResourceGroups: ['string'],
    scoringStrategy: { 'type!': 'string', resources, requestedToCapacityRatio: { 'shape!': curve } },
  },
  NodeResourcesBalancedAllocation: { resources },
  PodTopologySpread: {
    defaultConstraints: [
      {
        labelSelector: 'any',
        'maxSkew!': 'int32',
        'topologyKey!': 'string',
        'whenUnsatisfiable!': 'string',
        minDomains: 'int32',
        nodeAffinityPolicy: 'string',
        nodeTaintsPolicy: 'string',
        matchLabelKeys: ['string'],
      },
    ],
    defaultingType: 'string',
  },
  VolumeBinding: { bindTimeoutSeconds: 'int64', shape: curve },
} as const;

/** @throws ConfigurationError for a value of a wrong type, or for unknown and repeated keys */
export function decodeConfiguration(source: Source): SchedulerConfiguration {
  try {
    const file = decodeStrictFile(source, forms, configurationShape);
    const profiles = file.profiles.map((profile, index) => {
      const pluginConfig = (profile.pluginConfig ?? []).map(({ name, args = null }, entry) => {
        const path = `profiles[${index}].pluginConfig[${entry}].args`;
        return { name, args: explaining(path, () => decodeArguments(name, args)) };
      });
      return { ...profile, pluginConfig };
    });
    return { ...file, profiles };
  } catch (error) {
    throw new ConfigurationError([messageOf(error)]);
  }
}

/** As upstream, this does not read the arguments of a plugin that takes none or does not exist. */
function decodeArguments(plugin: string, value: unknown): object {
  const shape = ownValue<Readonly<Record<string, Shape>>>(argumentShapes, plugin);
  if (shape === undefined) {
    return {};
  }
  const form = { apiVersion: API_VERSION, kind: `${plugin}Args` };
  return decodeStrictly({ value, repeatedKeys: undefined }, { forms: [form], assumed: form, shape });
}
