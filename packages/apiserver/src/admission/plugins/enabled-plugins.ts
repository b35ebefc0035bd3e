// Upstream: pkg/kubeapiserver/options/plugins.go, AllOrderedPlugins.

import { quote } from '@wherry/api';
import type { Clock, Logger, Metrics, Random } from '@wherry/daemon';
import { assert, type Gated, isGateOn, messageOf } from '@wherry/formats';
import type { Authorizer } from '../../auth/authorizer.ts';
import type { RbacAuthorizer } from '../../auth/rbac.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { ObjectStore } from '../../resources/object-store.ts';
import type { KindTable, StoredKind } from '../../resources/served-kind.ts';
import type { WebhookClient } from '../../webhook-client/webhook-client.ts';
import type { AdmissionPlugin, PluginHooks } from '../chain.ts';
import type { AdmissionConfiguration } from '../configuration/admission-file.ts';
import { MatchConditions } from '../matching/conditions.ts';
import { alwaysPullImages } from '../optional/always-pull-images.ts';
import { eventRateLimit } from '../optional/event-rate-limit.ts';
import { namespaceAutoProvision } from '../optional/namespace-auto-provision.ts';
import { podNodeSelector } from '../optional/pod-node-selector.ts';
import { podTolerationRestriction } from '../optional/pod-toleration-restriction.ts';
import {
  alwaysDeny,
  denyServiceExternalIps,
  limitAntiAffinityTopology,
  namespaceExists,
} from '../optional/refusals.ts';
import { defaultPlugins, optionalPlugins } from '../plugin-names.ts';
import { type CountEvaluation, podSecurity } from '../pod-security/plugin.ts';
import { policyText } from '../pod-security/policy.ts';
import { PolicyMetrics } from '../policies/metrics.ts';
import { mutatingAdmissionPolicy } from '../policies/mutating/plugin.ts';
import { Parameters } from '../policies/parameters.ts';
import { validatingAdmissionPolicy } from '../policies/validating/plugin.ts';
import { resourceQuota } from '../quota/plugin.ts';
import { QuotaReservations } from '../quota/reservations.ts';
import { mutatingAdmissionWebhook } from '../webhooks/mutating.ts';
import { WebhookSelection } from '../webhooks/selection.ts';
import { validatingAdmissionWebhook } from '../webhooks/validating.ts';
import { WebhookCaller } from '../webhooks/webhook-caller.ts';
import { WebhookMetrics } from '../webhooks/webhook-metrics.ts';
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  clusterTrustBundleAttest,
  podCertificateSigning,
} from './certificates.ts';
import { claimStatusAccess } from './claim-status-access.ts';
import { deviceAdminAccess } from './device-admin-access.ts';
import { limitRanger } from './limit-ranger.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { nodeDeclaredFeatureValidator } from './node-declared-features.ts';
import { nodeRestriction } from './node-restriction.ts';
import { ownerReferencesPermissionEnforcement } from './owner-permissions.ts';
import { parameterAccess } from './parameter-access.ts';
import { podResizeValidator } from './pod-resize.ts';
import { podTopologyLabels } from './pod-topology-labels.ts';
import { priority } from './priority.ts';
import { escalationCheck } from './rbac-escalation.ts';
import { runtimeClass } from './runtime-class.ts';
import { serviceAccount } from './service-account.ts';
import {
  defaultIngressClass,
  defaultStorageClass,
  persistentVolumeClaimResize,
  storageObjectInUseProtection,
} from './storage.ts';
import {
  defaultTolerationSeconds,
  extendedResourceToleration,
  type TolerationSeconds,
  taintNodesByCondition,
} from './tolerations.ts';

export interface AdmissionOptions {
  /** Plugins to enable in addition to the defaults, and to disable. `disable` wins. */
  readonly enable: readonly string[];
  readonly disable: readonly string[];
  readonly configuration: AdmissionConfiguration;
  /** Loaded only if it is enabled. */
  readonly imagePolicyWebhook?: ((policy: AdmissionConfiguration['imagePolicy']) => PluginHooks) | undefined;
  /** The flag --allow-privileged=false makes this true. */
  readonly deniesPrivileged?: boolean;
}

export interface AdmissionDependencies extends Gated {
  readonly admission: AdmissionOptions;
  readonly reader: ObjectReader;
  readonly objects: ObjectStore;
  /** The stored kind of resourcequotas. */
  readonly quotas: StoredKind;
  readonly kinds: KindTable;
  readonly rbac: RbacAuthorizer;
  readonly authorizer: Authorizer;
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: Metrics;
  readonly tolerations: TolerationSeconds;
  readonly webhooks: WebhookClient;
  readonly logger: Logger;
  ensureNamespace(name: string): Promise<unknown>;
}

/** Checks that upstream makes in its registry rather than in a plugin, so they cannot be disabled. */
const alwaysOn = new Set([
  'ClaimStatusAccess',
  'DeviceAdminAccess',
  'ParameterAccess',
  'PodCertificateSigning',
  'RBACEscalation',
]);

/**
 * The enabled plugins, in upstream's order.
 * @throws Error for an unknown name
 */
export function admissionPlugins(dependencies: AdmissionDependencies): readonly AdmissionPlugin[] {
  const { enable, disable } = dependencies.admission;
  const all = allPlugins(dependencies);
  const known = [...defaultPlugins, ...optionalPlugins];
  const switchable = all.filter(({ name }) => !alwaysOn.has(name));
  const isListed = (entry: AdmissionPlugin | Optional): boolean =>
    ('create' in entry ? optionalPlugins : defaultPlugins).includes(entry.name);
  assert(
    switchable.length === known.length && switchable.every(isListed),
    () => 'plugin-names.ts does not match the plugins',
  );
  for (const [flag, names] of Object.entries({ enable, disable })) {
    const unknown = names.find((name) => !known.includes(name));
    if (unknown !== undefined) {
      throw new Error(`${flag}-admission-plugins plugin ${quote(unknown)} is unknown`);
    }
  }
  return all
    .filter(({ name }) => !disable.includes(name))
    .flatMap((entry) => {
      if (!('create' in entry)) {
        return [entry];
      }
      return enable.includes(entry.name) ? [initialized(entry)] : [];
    });
}

/** A plugin that is off by default. */
interface Optional {
  readonly name: string;
  create(): PluginHooks;
}

function initialized({ name, create }: Optional): AdmissionPlugin {
  try {
    return { ...create(), name };
  } catch (cause) {
    throw new Error(`couldn't init admission plugin "${name}": ${messageOf(cause)}`, { cause });
  }
}

function withoutImagePolicy(): never {
  throw new Error('this server cannot call its webhook');
}

function allPlugins(dependencies: AdmissionDependencies): readonly (AdmissionPlugin | Optional)[] {
  const { imagePolicyWebhook = withoutImagePolicy } = dependencies.admission;
  const { reader, objects, quotas, rbac, authorizer, clock, random, metrics } = dependencies;
  const { configuration } = dependencies.admission;
  const {
    limitedResources,
    credentials,
    eventLimits,
    imagePolicy,
    nodeSelectors = {},
    tolerations = {},
  } = configuration;
  const caller = new WebhookCaller({
    ...dependencies,
    client: dependencies.webhooks,
    metrics: new WebhookMetrics(metrics),
    credentials,
  });
  const conditions = new MatchConditions(metrics, clock);
  const selection = new WebhookSelection(reader, authorizer, conditions, dependencies.logger);
  const policyDependencies = {
    reader,
    authorizer,
    conditions,
    clock,
    logger: dependencies.logger,
    parameters: new Parameters(dependencies.kinds, reader),
  };
  return [
    { name: 'AlwaysAdmit', create: () => ({}) },
    { name: 'NamespaceAutoProvision', create: () => namespaceAutoProvision(dependencies.ensureNamespace) },
    namespaceLifecycle(reader),
    { name: 'NamespaceExists', create: () => namespaceExists(reader) },
    { name: 'LimitPodHardAntiAffinityTopology', create: () => limitAntiAffinityTopology },
    limitRanger(reader),
    serviceAccount(reader, random, clock),
    nodeRestriction(reader, authorizer),
    taintNodesByCondition,
    { name: 'AlwaysPullImages', create: () => alwaysPullImages },
    { name: 'ImagePolicyWebhook', create: () => imagePolicyWebhook(imagePolicy) },
    podSecurity(reader, clock, configuration.podSecurity, evaluationCounter(metrics)),
    { name: 'PodNodeSelector', create: () => podNodeSelector(nodeSelectors, reader) },
    priority(reader),
    defaultTolerationSeconds(dependencies.tolerations),
    { name: 'PodTolerationRestriction', create: () => podTolerationRestriction(tolerations, reader) },
    { name: 'EventRateLimit', create: () => eventRateLimit(eventLimits, clock) },
    { name: 'ExtendedResourceToleration', create: () => extendedResourceToleration },
    defaultStorageClass(reader),
    storageObjectInUseProtection,
    // It acts only on PodGroups, which Wherry does not serve.
    { name: 'PodGroupProtection' },
    {
      name: 'OwnerReferencesPermissionEnforcement',
      create: () => ownerReferencesPermissionEnforcement(dependencies.kinds, authorizer),
    },
    persistentVolumeClaimResize(reader),
    runtimeClass(reader),
    certificateApproval(authorizer),
    certificateSigning(authorizer),
    clusterTrustBundleAttest(authorizer),
    certificateSubjectRestriction,
    defaultIngressClass(reader),
    { name: 'DenyServiceExternalIPs', create: () => denyServiceExternalIps },
    podTopologyLabels(reader),
    deviceAdminAccess(reader),
    claimStatusAccess(authorizer),
    parameterAccess(dependencies),
    podCertificateSigning(authorizer),
    escalationCheck(rbac, authorizer, reader),
    nodeDeclaredFeatureValidator(reader),
    podResizeValidator(reader),
    isGateOn(dependencies, 'MutatingAdmissionPolicy')
      ? mutatingAdmissionPolicy(policyDependencies, new PolicyMetrics(metrics, 'mutating'))
      : { name: 'MutatingAdmissionPolicy' },
    mutatingAdmissionWebhook(reader, selection, caller),
    validatingAdmissionPolicy(policyDependencies, new PolicyMetrics(metrics, 'validating')),
    validatingAdmissionWebhook(reader, selection, caller),
    resourceQuota(new QuotaReservations({ reader, objects, quotas, clock, limitedResources }), quotas.cache),
    { name: 'AlwaysDeny', create: () => alwaysDeny },
  ];
}

function evaluationCounter(metrics: Metrics): CountEvaluation {
  const counter = metrics.counter(
    'pod_security_evaluations_total',
    'Number of policy evaluations that occurred, not counting ignored or exempt requests.',
    ['decision', 'policy_level', 'policy_version', 'mode', 'request_operation', 'resource', 'subresource'],
  );
  return (decision, policy, mode, { operation, storedKind, subresource }) => {
    const [level = '', version = ''] = policyText(policy).split(':');
    const resource = storedKind.resource === 'pods' ? 'pod' : 'controller';
    counter.labels(decision, level, version, mode, operation.toLowerCase(), resource, subresource).inc();
  };
}
