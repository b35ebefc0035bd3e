// Upstream: k8s.io/pod-security-admission/admission/admission.go.
import {
  type ApiObject,
  type CronJob,
  type Deployment,
  forbidden,
  invalid,
  type Namespace,
  type ObjectMeta,
  type Pod,
  type PodSpec,
  type PodTemplate,
  type PodTemplateSpec,
  resources,
} from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, type AdmissionPlugin, objectName } from '../chain.ts';
import { checkRulesAreKnown } from '../matching/known-rules.ts';
import { detailText, podViolations } from './checks.ts';
import { existingPodWarnings } from './existing-pods.ts';
import { isSignificantUpdate } from './pod-update.ts';
import { isStricter, type LevelVersion, type Policy, policyOf, policyText } from './policy.ts';
import type { Violation } from './violation.ts';

/** The plugin's part of the AdmissionConfiguration. */
export interface PodSecurityOptions {
  readonly defaults: Policy;
  readonly exemptions: {
    readonly usernames: ReadonlySet<string>;
    readonly namespaces: ReadonlySet<string>;
    readonly runtimeClasses: ReadonlySet<string>;
  };
}

/** Increments pod_security_evaluations_total. */
export type CountEvaluation = (
  decision: 'allow' | 'deny',
  policy: LevelVersion,
  mode: 'enforce' | 'audit' | 'warn',
  attributes: AdmissionAttributes,
) => void;

/** The resources that have a pod template. */
const controllers = [
  '/replicationcontrollers',
  '/podtemplates',
  'apps/replicasets',
  'apps/deployments',
  'apps/statefulsets',
  'apps/daemonsets',
  'batch/jobs',
  'batch/cronjobs',
];

const ignoredSubresources = new Set(['exec', 'attach', 'binding', 'eviction', 'log', 'portforward', 'proxy', 'status']);
const noLabels: Readonly<Record<string, string>> = {};

/** Enforces the level in a namespace's labels on pods, and warns about pod templates that would violate it. */
export function podSecurity(
  reader: ObjectReader,
  clock: Clock,
  options: PodSecurityOptions,
  count: CountEvaluation,
): AdmissionPlugin {
  const { exemptions } = options;
  const evaluate = (attributes: AdmissionAttributes, read: (object: ApiObject) => PodLike | undefined): void => {
    const { namespace, user, object, old, storedKind } = attributes;
    if (exemptions.namespaces.has(namespace) || exemptions.usernames.has(user.name) || object === undefined) {
      return;
    }
    const namespaces = reader.cacheOf(resources.namespaces);
    const labels = namespaces.get('', namespace)?.attributes.labels ?? noLabels;
    const { policy, errors } = policyOf(labels, options.defaults);
    const isPod = storedKind.resource === 'pods';
    if (isPod) {
      checkRulesAreKnown(attributes, namespaces, '', namespace);
    }
    if (errors.length === 0 && isFullyPrivileged(policy, isPod)) {
      return;
    }
    if (isPod && old !== undefined && !isSignificantUpdate(object as Pod, old as Pod)) {
      return;
    }
    const pod = read(object);
    if (pod !== undefined && !exemptions.runtimeClasses.has(pod.spec.runtimeClassName ?? '')) {
      evaluatePod(attributes, policy, pod, isPod, count);
    }
  };
  return {
    name: 'PodSecurity',
    resources: ['/pods', '/namespaces', ...controllers],
    validate(attributes) {
      const { storedKind, operation, subresource } = attributes;
      if (operation === 'DELETE') {
        return;
      }
      if (storedKind.resource === 'namespaces') {
        if (subresource === '') {
          checkNamespace(attributes, reader, clock, options);
        }
      } else if (storedKind.resource === 'pods') {
        if (!ignoredSubresources.has(subresource)) {
          evaluate(attributes, podOf);
        }
      } else if (subresource === '') {
        evaluate(attributes, templateOf);
      }
    },
  };
}

interface PodLike {
  readonly spec: PodSpec;
  readonly metadata: ObjectMeta;
}

function podOf(object: ApiObject): PodLike | undefined {
  const { spec, metadata = {} } = object as Pod;
  return spec === undefined ? undefined : { spec, metadata };
}

function templateOf(object: ApiObject): PodLike | undefined {
  const { template: podTemplate } = object as PodTemplate;
  const { template, jobTemplate } = ((object as Deployment | CronJob).spec ?? {}) as {
    readonly template?: PodTemplateSpec;
    readonly jobTemplate?: { readonly spec?: { readonly template: PodTemplateSpec } };
  };
  const found = podTemplate ?? template ?? jobTemplate?.spec?.template;
  return found === undefined ? undefined : podOf(found as ApiObject);
}

function isFullyPrivileged({ enforce, audit, warn }: Policy, isPod: boolean): boolean {
  return warn.level === 'privileged' && audit.level === 'privileged' && (!isPod || enforce.level === 'privileged');
}

/** @throws StatusError Forbidden */
function evaluatePod(
  attributes: AdmissionAttributes,
  { enforce, audit, warn }: Policy,
  { spec, metadata }: PodLike,
  isPod: boolean,
  count: CountEvaluation,
): void {
  const evaluated = new Map<string, readonly Violation[]>();
  const violationsOf = (policy: LevelVersion) =>
    getOrInsert(evaluated, policyText(policy), () => podViolations(policy, spec, metadata));
  if (violationsOf(audit).length > 0) {
    count('deny', audit, 'audit', attributes);
  }
  if (isPod) {
    const violations = violationsOf(enforce);
    count(violations.length === 0 ? 'allow' : 'deny', enforce, 'enforce', attributes);
    if (violations.length > 0) {
      const text = `violates PodSecurity "${policyText(enforce)}": ${detailText(violations)}`;
      throw forbidden(attributes.storedKind, objectName(attributes), text);
    }
  }
  const warned = violationsOf(warn);
  if (warned.length > 0) {
    count('deny', warn, 'warn', attributes);
    attributes.warnings.push(`would violate PodSecurity "${policyText(warn)}": ${detailText(warned)}`);
  }
}

/**
 * Validates the labels, and warns about existing pods when the enforce level gets stricter.
 * @throws StatusError Invalid
 */
function checkNamespace(
  { object, old, operation, warnings, storedKind }: AdmissionAttributes,
  reader: ObjectReader,
  clock: Clock,
  { defaults, exemptions }: PodSecurityOptions,
): void {
  const next = object as Namespace;
  const name = next.metadata?.name ?? '';
  const { policy, errors } = policyOf(next.metadata?.labels ?? noLabels, defaults);
  const before = policyOf(old?.metadata?.labels ?? noLabels, defaults);
  const isNewError = operation === 'CREATE' || JSON.stringify(errors) !== JSON.stringify(before.errors);
  if (errors.length > 0 && isNewError) {
    throw invalid(storedKind, name, errors);
  }
  const { enforce } = policy;
  const oldEnforce = before.policy.enforce;
  const isRelaxed = enforce.version === oldEnforce.version && !isStricter(enforce.level, oldEnforce.level);
  if (operation === 'CREATE' || enforce.level === 'privileged' || isRelaxed || exemptions.namespaces.has(name)) {
    return;
  }
  const pods = reader.all(resources.pods, name);
  warnings.push(...existingPodWarnings(name, enforce, pods, exemptions.runtimeClasses, () => clock.monotonicMs()));
}
