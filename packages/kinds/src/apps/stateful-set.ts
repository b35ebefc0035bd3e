import type { PodTemplateSpec, StatefulSet, StatefulSetSpec, StatefulSetUpdateStrategy } from '@wherry/api';
import { templateWarnings } from '../core/pod/warnings.ts';
import { checkClaimSpec } from '../core/volume/claim-spec.ts';
import { claimWarnings } from '../core/volume/warnings.ts';
import { ageColumn, nameColumn, podColumns, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import {
  checkAtMostAllPercent,
  checkCountOrPercent,
  checkDnsLabel,
  checkNonNegative,
  checkNotDecremented,
  checkSupported,
  countOrPercentNumber,
} from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { type Findings, forbidden, invalid, required } from '../validation/errors.ts';
import { asPrefix, dns1123Label } from '../validation/names.ts';
import { checkReplicaCounts } from '../validation/replica-status.ts';
import { checkWorkloadSelector, checkWorkloadTemplate } from './workload.ts';

const changeable = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
] as const;
const retentionPolicies = ['Retain', 'Delete'];

export const statefulSetStrategy = strategyOf<StatefulSet>({
  // Pods are named after the set and its hostnames after the pods.
  validateName: asPrefix(dns1123Label),
  generation: true,
  checkCreate: (findings, { spec }) => checkStatefulSetSpec(findings, spec, true),
  checkUpdate: (findings, next, old) => {
    checkStatefulSetSpec(findings, next.spec, false);
    if (semanticEqual(fixedPart(next.spec), fixedPart(old.spec))) return;
    const names = changeable.map((field) => `'${field}'`);
    const list = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
    findings.push(forbidden('spec', `updates to statefulset spec for fields other than ${list} are forbidden`));
  },
  checkStatus: (findings, next, old) => {
    checkReplicaCounts(findings, next.status ?? {}, 'StatefulSet');
    checkNotDecremented(findings, next.status?.collisionCount, old.status?.collisionCount, 'status.collisionCount');
  },
  warnings: statefulSetWarnings,
  columns: [
    nameColumn,
    text('Ready', ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`),
    ageColumn,
    ...podColumns<StatefulSet>((set) => set.spec?.template.spec?.containers),
  ],
});

function statefulSetWarnings(next: StatefulSet, old: StatefulSet | undefined): readonly string[] {
  const ofTemplate = templateWarnings(next, old, next.spec?.template, 'spec.template');
  if (old !== undefined && next.metadata?.generation === old.metadata?.generation) return ofTemplate;
  const claims = next.spec?.volumeClaimTemplates ?? [];
  const ofClaims = claims.flatMap(({ spec }, index) => claimWarnings(spec, `spec.volumeClaimTemplates[${index}]`));
  if ((next.spec?.revisionHistoryLimit ?? 0) >= 0) return [...ofTemplate, ...ofClaims];
  const detail = 'a negative value retains all historical revisions; a value >= 0 is recommended';
  return [...ofTemplate, ...ofClaims, `spec.revisionHistoryLimit: ${detail}`];
}

/** @param isNew what can never change is not looked at again: it may be older than the rule */
function checkStatefulSetSpec(findings: Findings, spec: StatefulSetSpec | undefined, isNew: boolean): void {
  if (spec === undefined) {
    findings.push(required('spec.selector', ''));
    return;
  }
  const management = spec.podManagementPolicy;
  if (!management) findings.push(required('spec.podManagementPolicy', ''));
  else if (management !== 'OrderedReady' && management !== 'Parallel') {
    findings.push(invalid('spec.podManagementPolicy', management, "must be 'OrderedReady' or 'Parallel'"));
  }
  checkUpdateStrategy(findings, spec.updateStrategy ?? {});
  const retention = spec.persistentVolumeClaimRetentionPolicy;
  const path = 'spec.persistentVolumeClaimRetentionPolicy';
  checkSupported(findings, retention?.whenDeleted, retentionPolicies, `${path}.whenDeleted`);
  checkSupported(findings, retention?.whenScaled, retentionPolicies, `${path}.whenScaled`);
  for (const [index, claim] of (isNew ? (spec.volumeClaimTemplates ?? []) : []).entries()) {
    checkClaimSpec(findings, claim.spec ?? {}, `spec.volumeClaimTemplates[${index}].spec`);
  }
  checkNonNegative(findings, spec.replicas, 'spec.replicas');
  checkNonNegative(findings, spec.minReadySeconds, 'spec.minReadySeconds');
  checkNonNegative(findings, spec.ordinals?.start, 'spec.ordinals.start');
  if (isNew && spec.serviceName) checkDnsLabel(findings, spec.serviceName, 'spec.serviceName');
  checkWorkloadSelector(findings, spec.selector, 'statefulset');
  checkWorkloadTemplate(findings, templateOfPods(spec), spec.selector, 'StatefulSet');
}

/**
 * The template as the controller completes it for each pod: with the claims as volumes, and without the names that it
 * replaces.
 */
function templateOfPods({ template, volumeClaimTemplates = [] }: StatefulSetSpec): PodTemplateSpec | undefined {
  if (template?.spec === undefined) return template;
  const { hostname: _hostname, subdomain: _subdomain, volumes = [], ...rest } = template.spec;
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const own = volumes.filter(({ name }) => !names.has(name));
  return { ...template, spec: { ...rest, volumes: [...claims, ...own] } };
}

function checkUpdateStrategy(findings: Findings, strategy: StatefulSetUpdateStrategy): void {
  const { rollingUpdate, type } = strategy;
  const path = 'spec.updateStrategy';
  if (!type) {
    findings.push(required(path, ''));
  } else if (type === 'OnDelete') {
    if (rollingUpdate !== undefined) {
      const detail = "only allowed for updateStrategy 'RollingUpdate'";
      findings.push(invalid(`${path}.rollingUpdate`, rollingUpdate, detail));
    }
  } else if (type === 'RollingUpdate') {
    checkNonNegative(findings, rollingUpdate?.partition, `${path}.rollingUpdate.partition`);
    const max = rollingUpdate?.maxUnavailable;
    if (max === undefined) return;
    const at = `${path}.rollingUpdate.maxUnavailable`;
    checkCountOrPercent(findings, max, at);
    if (countOrPercentNumber(max) === 0) findings.push(invalid(at, max, 'cannot be 0'));
    checkAtMostAllPercent(findings, max, at);
  } else {
    findings.push(invalid(path, strategy, "must be 'RollingUpdate' or 'OnDelete'"));
  }
}

function fixedPart(spec: StatefulSetSpec | undefined): object {
  const entries = Object.entries(spec ?? {}).filter(([field]) => !changeable.some((name) => name === field));
  const claims = spec?.volumeClaimTemplates?.map(({ kind: _kind, apiVersion: _version, ...claim }) => claim);
  return { ...Object.fromEntries(entries), ...(claims === undefined ? {} : { volumeClaimTemplates: claims }) };
}
