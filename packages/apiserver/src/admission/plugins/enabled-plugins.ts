// Upstream: pkg/kubeapiserver/options/plugins.go, AllOrderedPlugins.
import type { Clock, Logger, Metrics, Random } from '@wherry/daemon';
import type { Authorizer } from '../../auth/authorizer.ts';
import type { RbacAuthorizer } from '../../auth/rbac.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { ObjectStore } from '../../resources/object-store.ts';
import type { KindTable, StoredKind } from '../../resources/served-kind.ts';
import type { WebhookClient } from '../../webhook-client/webhook-client.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { MatchConditions } from '../matching/conditions.ts';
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
import type { AdmissionConfiguration } from './configuration.ts';
import { deviceAdminAccess } from './device-admin-access.ts';
import { limitRanger } from './limit-ranger.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { nodeRestriction } from './node-restriction.ts';
import { ownerReferencesPermissionEnforcement } from './owner-permissions.ts';
import { parameterAccess } from './parameter-access.ts';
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
}

export interface AdmissionDependencies {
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
}

const offByDefault = new Set(['ExtendedResourceToleration', 'OwnerReferencesPermissionEnforcement']);
/** Checks that upstream makes in its registry rather than in a plugin, so they cannot be disabled. */
const alwaysOn = new Set(['DeviceAdminAccess', 'ParameterAccess', 'PodCertificateSigning', 'RBACEscalation']);

/**
 * The enabled plugins, in upstream's order.
 * @throws Error for an unknown name
 */
export function admissionPlugins(dependencies: AdmissionDependencies): readonly AdmissionPlugin[] {
  const { enable, disable } = dependencies.admission;
  const all = allPlugins(dependencies);
  for (const name of [...enable, ...disable]) {
    if (alwaysOn.has(name) || !all.some((plugin) => plugin.name === name)) {
      const known = all.map((plugin) => plugin.name).filter((each) => !alwaysOn.has(each));
      throw new Error(`Unknown admission plugin ${JSON.stringify(name)}: must be one of ${known.join(', ')}`);
    }
  }
  return all.filter(
    ({ name }) => alwaysOn.has(name) || (!disable.includes(name) && (enable.includes(name) || !offByDefault.has(name))),
  );
}

function allPlugins(dependencies: AdmissionDependencies): readonly AdmissionPlugin[] {
  const { reader, objects, quotas, rbac, authorizer, clock, random, metrics } = dependencies;
  const { podSecurity: podSecurityOptions, limitedResources, credentials } = dependencies.admission.configuration;
  const caller = new WebhookCaller({
    ...dependencies,
    client: dependencies.webhooks,
    metrics: new WebhookMetrics(metrics),
    credentials,
  });
  const conditions = new MatchConditions(metrics, clock);
  const selection = new WebhookSelection(reader, authorizer, conditions);
  const policyDependencies = {
    reader,
    authorizer,
    conditions,
    clock,
    parameters: new Parameters(dependencies.kinds, reader),
  };
  return [
    namespaceLifecycle(reader),
    limitRanger(reader),
    serviceAccount(reader, random, clock),
    nodeRestriction(reader, authorizer),
    taintNodesByCondition,
    podSecurity(reader, clock, podSecurityOptions, evaluationCounter(metrics)),
    priority(reader),
    defaultTolerationSeconds(dependencies.tolerations),
    extendedResourceToleration,
    defaultStorageClass(reader),
    storageObjectInUseProtection,
    ownerReferencesPermissionEnforcement(dependencies.kinds, authorizer),
    persistentVolumeClaimResize(reader),
    runtimeClass(reader),
    certificateApproval(authorizer),
    certificateSigning(authorizer),
    clusterTrustBundleAttest(authorizer),
    certificateSubjectRestriction,
    defaultIngressClass(reader),
    podTopologyLabels(reader),
    deviceAdminAccess(reader),
    parameterAccess(dependencies),
    podCertificateSigning(authorizer),
    escalationCheck(rbac, authorizer, reader),
    mutatingAdmissionPolicy(policyDependencies, new PolicyMetrics(metrics, 'mutating')),
    mutatingAdmissionWebhook(reader, selection, caller),
    validatingAdmissionPolicy(policyDependencies, new PolicyMetrics(metrics, 'validating')),
    validatingAdmissionWebhook(reader, selection, caller),
    resourceQuota(new QuotaReservations({ reader, objects, quotas, clock, limitedResources }), quotas.cache),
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
