// What a cluster with a vertical pod autoscaler has besides: upstream's two kinds, and the daemon's rights.
import {
  type ClusterRole,
  type ClusterRoleBinding,
  type CustomResourceDefinition,
  isNotFound,
  type PolicyRule,
  resources,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { ensure } from './addons.ts';

type Schema = NonNullable<
  NonNullable<CustomResourceDefinition['spec']['versions'][number]['schema']>['openAPIV3Schema']
>;

const group = 'autoscaling.k8s.io';
const text: Schema = { type: 'string' };
const time: Schema = { type: 'string', format: 'date-time', nullable: true };
const oneOf = (...values: string[]): Schema => ({ type: 'string', enum: values });
const list = (items: Schema): Schema => ({ type: 'array', items });
const object = (properties: Readonly<Record<string, Schema>>, ...required: string[]): Schema => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
});
const quantities: Schema = {
  type: 'object',
  additionalProperties: {
    anyOf: [{ type: 'integer' }, { type: 'string' }],
    pattern:
      '^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$',
    'x-kubernetes-int-or-string': true,
  },
};

const specSchema = object(
  {
    targetRef: {
      ...object({ apiVersion: text, kind: text, name: text }, 'kind', 'name'),
      'x-kubernetes-map-type': 'atomic',
    },
    updatePolicy: object({
      updateMode: oneOf('Off', 'Initial', 'Recreate', 'InPlaceOrRecreate', 'Auto'),
      minReplicas: { type: 'integer', format: 'int32' },
      evictionRequirements: list(
        object(
          { resources: list(text), changeRequirement: oneOf('TargetHigherThanRequests', 'TargetLowerThanRequests') },
          'resources',
          'changeRequirement',
        ),
      ),
    }),
    resourcePolicy: object({
      containerPolicies: list(
        object({
          containerName: text,
          mode: oneOf('Auto', 'Off'),
          minAllowed: quantities,
          maxAllowed: quantities,
          controlledResources: list(text),
          controlledValues: oneOf('RequestsAndLimits', 'RequestsOnly'),
        }),
      ),
    }),
    recommenders: list(object({ name: text }, 'name')),
  },
  'targetRef',
);
const statusSchema = object({
  recommendation: object({
    containerRecommendations: list(
      object(
        {
          containerName: text,
          target: quantities,
          lowerBound: quantities,
          upperBound: quantities,
          uncappedTarget: quantities,
        },
        'target',
      ),
    ),
  }),
  conditions: list(
    object({ type: text, status: text, lastTransitionTime: time, reason: text, message: text }, 'type', 'status'),
  ),
});

const histogram = object({
  referenceTimestamp: time,
  bucketWeights: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  totalWeight: { type: 'number' },
});
const checkpointSchema = object({
  metadata: { type: 'object' },
  spec: object({ vpaObjectName: text, containerName: text }),
  status: object({
    lastUpdateTime: time,
    version: text,
    cpuHistogram: histogram,
    memoryHistogram: histogram,
    firstSampleStart: time,
    lastSampleStart: time,
    totalSamplesCount: { type: 'integer' },
  }),
});

const column = (name: string, jsonPath: string, type = 'string') => ({ name, jsonPath, type });
const recommended = '.status.recommendation.containerRecommendations[0].target';

function definition(
  kind: string,
  shortName: string,
  version: Omit<CustomResourceDefinition['spec']['versions'][number], 'name' | 'served' | 'storage'>,
): CustomResourceDefinition {
  const singular = kind.toLowerCase();
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: {
      name: `${singular}s.${group}`,
      annotations: { 'api-approved.kubernetes.io': 'https://github.com/kubernetes/kubernetes/pull/63797' },
    },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, listKind: `${kind}List`, plural: `${singular}s`, singular, shortNames: [shortName] },
      versions: [{ name: 'v1', served: true, storage: true, ...version }],
    },
  };
}

const definitions: readonly CustomResourceDefinition[] = [
  definition('VerticalPodAutoscaler', 'vpa', {
    schema: {
      openAPIV3Schema: object({ metadata: { type: 'object' }, spec: specSchema, status: statusSchema }, 'spec'),
    },
    subresources: { status: {} },
    additionalPrinterColumns: [
      column('Mode', '.spec.updatePolicy.updateMode'),
      column('CPU', `${recommended}.cpu`),
      column('Mem', `${recommended}.memory`),
      column('Provided', ".status.conditions[?(@.type=='RecommendationProvided')].status"),
      column('Age', '.metadata.creationTimestamp', 'date'),
    ],
  }),
  definition('VerticalPodAutoscalerCheckpoint', 'vpacheckpoint', { schema: { openAPIV3Schema: checkpointSchema } }),
];

const rbac = 'rbac.authorization.k8s.io';
const name = 'wherry:vertical-pod-autoscaler';
const webhook = 'vpa-webhook-config';
const rule = (apiGroup: string, of: readonly string[], ...verbs: string[]): PolicyRule => ({
  apiGroups: [apiGroup],
  resources: of,
  verbs,
});

export const autoscalerRole: ClusterRole = {
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRole',
  metadata: { name },
  rules: [
    rule(group, ['verticalpodautoscalers'], 'get', 'list', 'watch'),
    rule(group, ['verticalpodautoscalers/status'], 'patch'),
    rule(group, ['verticalpodautoscalercheckpoints'], 'get', 'list', 'create', 'patch', 'delete'),
    rule('metrics.k8s.io', ['pods'], 'get', 'list'),
    rule('', ['pods', 'limitranges'], 'get', 'list', 'watch'),
    rule('', ['pods', 'pods/resize'], 'patch'),
    rule('', ['pods/eviction'], 'create'),
    rule('', ['events'], 'create', 'patch'),
    // Whose pods are whose.
    rule('', ['replicationcontrollers'], 'get'),
    rule('apps', ['daemonsets', 'deployments', 'replicasets', 'statefulsets'], 'get'),
    rule('batch', ['cronjobs', 'jobs'], 'get'),
    rule('*', ['*/scale'], 'get'),
    rule('admissionregistration.k8s.io', ['mutatingwebhookconfigurations'], 'create'),
    { ...rule('admissionregistration.k8s.io', ['mutatingwebhookconfigurations'], 'patch'), resourceNames: [webhook] },
  ],
};

export const autoscalerBinding: ClusterRoleBinding = {
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name },
  roleRef: { apiGroup: rbac, kind: 'ClusterRole', name },
  subjects: [{ apiGroup: rbac, kind: 'User', name }],
};

/** Whoever has the kinds already, from upstream's manifests, keeps those. */
export async function ensureVerticalPodAutoscaler(client: ApiClient, signal: AbortSignal): Promise<void> {
  await Promise.all([
    ...definitions.map((one) => ensure(client, resources.customresourcedefinitions, one, signal)),
    ensure(client, resources.clusterroles, autoscalerRole, signal),
    ensure(client, resources.clusterrolebindings, autoscalerBinding, signal),
  ]);
}

/** Nobody will answer any more. Autoscalers and what is known of pods stay, for the next time. */
export async function removeAutoscalerWebhook(client: ApiClient, signal: AbortSignal): Promise<void> {
  try {
    await client.delete(resources.mutatingwebhookconfigurations, webhook, { signal });
  } catch (error) {
    if (!isNotFound(error)) throw error;
  }
}
