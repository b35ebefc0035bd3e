// resource.k8s.io: device classes, claims and slices, always in the form of v1.
import type { DeviceClass, DeviceTaintRule, ResourceClaim, ResourceClaimTemplate, ResourceSlice } from '@wherry/api';
import { since } from '@wherry/formats';
import { checkTemplateMetadata } from '../core/volume/claim-spec.ts';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import type { StrategyContext } from '../strategy/strategy.ts';
import { checkImmutable, checkQualifiedName } from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { invalid } from '../validation/errors.ts';
import { asPrefix, dns1123Subdomain } from '../validation/names.ts';
import { checkConfiguration, checkDeviceClaim, checkSelectors, configsMax } from './claim-spec.ts';
import { checkClaimStatus } from './claim-status.ts';
import { checkList } from './lists.ts';
import { checkSlice } from './slice.ts';
import { checkTaint, checkTaintSelector, dated } from './taints.ts';

const nameRule = asPrefix(dns1123Subdomain);

export const deviceClassStrategy = strategyOf<DeviceClass>({
  validateName: nameRule,
  generation: true,
  check: (findings, { spec }) => {
    checkSelectors(findings, spec.selectors, 'spec.selectors');
    checkList(findings, spec.config, configsMax, 'spec.config', checkConfiguration);
    const name = spec.extendedResourceName;
    if (name !== undefined && !isExtendedResource(name)) {
      findings.push(invalid('spec.extendedResourceName', name, 'must be a valid extended resource name'));
    }
  },
  columns: [nameColumn, ageColumn],
});

export const resourceClaimStrategy = strategyOf<ResourceClaim>({
  validateName: nameRule,
  statusKeepsMetadata: true,
  check: (findings, { spec }) => checkDeviceClaim(findings, spec.devices, 'spec.devices'),
  checkUpdate: (findings, next, old) => {
    if (!semanticEqual(next.spec, old.spec)) findings.push(invalid('spec', next.spec, 'field is immutable'));
  },
  checkStatus: checkClaimStatus,
  columns: [nameColumn, text('State', claimState), ageColumn],
});

export const resourceClaimTemplateStrategy = strategyOf<ResourceClaimTemplate>({
  validateName: nameRule,
  check: (findings, { spec }) => {
    checkTemplateMetadata(findings, spec.metadata, 'spec.metadata');
    checkDeviceClaim(findings, spec.spec.devices, 'spec.spec.devices');
  },
  checkUpdate: (findings, next, old) => {
    checkImmutable(findings, next.spec, old.spec, 'spec');
  },
  columns: [nameColumn, ageColumn],
});

export const resourceSliceStrategy = strategyOf<ResourceSlice>({
  validateName: nameRule,
  generation: true,
  prepareForCreate: withTaintTimes,
  prepareForUpdate: (next, _old, context) => withTaintTimes(next, context),
  checkCreate: (findings, { spec }) => checkSlice(findings, spec),
  checkUpdate: (findings, next, old) => checkSlice(findings, next.spec, old.spec),
  fieldSelectors: {
    'spec.nodeName': ({ spec }) => spec.nodeName ?? '',
    'spec.driver': ({ spec }) => spec.driver,
  },
  columns: [
    nameColumn,
    text('Node', ({ spec }) => spec.nodeName ?? ''),
    text('Driver', ({ spec }) => spec.driver),
    text('Pool', ({ spec }) => spec.pool.name),
    ageColumn,
  ],
});

export const deviceTaintRuleStrategy = strategyOf<DeviceTaintRule>({
  validateName: nameRule,
  generation: true,
  prepareForCreate: withTaintTime,
  prepareForUpdate: (next, _old, context) => withTaintTime(next, context),
  check: (findings, { spec }) => {
    checkTaintSelector(findings, spec.deviceSelector ?? {}, 'spec.deviceSelector');
    checkTaint(findings, spec.taint, 'spec.taint');
  },
  columns: [
    nameColumn,
    text('Key', ({ spec }) => spec.taint.key),
    text('Value', ({ spec }) => spec.taint.value ?? ''),
    text('Effect', ({ spec }) => spec.taint.effect),
    text('TimeAdded', ({ spec }, nowMs) => since(spec.taint.timeAdded, nowMs)),
    ageColumn,
  ],
});

function withTaintTime(rule: DeviceTaintRule, { now }: StrategyContext): DeviceTaintRule {
  return { ...rule, spec: { ...rule.spec, taint: dated(rule.spec.taint, now) } };
}

function withTaintTimes(slice: ResourceSlice, { now }: StrategyContext): ResourceSlice {
  if (!slice.spec.devices?.some(({ taints }) => taints?.length)) return slice;
  const devices = slice.spec.devices.map((device) =>
    device.taints?.length ? { ...device, taints: device.taints.map((taint) => dated(taint, now)) } : device,
  );
  return { ...slice, spec: { ...slice.spec, devices } };
}

/** `example.com/gpu`: with a domain, which is not Kubernetes' own, and short enough for a quota's prefix. */
function isExtendedResource(name: string): boolean {
  if (!name.includes('/') || name.includes('kubernetes.io/') || name.startsWith('requests.')) return false;
  return checkQualifiedName([], `requests.${name}`, '');
}

function claimState(claim: ResourceClaim): string {
  const states: string[] = [];
  const isDeleted = claim.metadata?.deletionTimestamp !== undefined;
  if (isDeleted) states.push('deleted');
  if (claim.status?.allocation === undefined) {
    if (!isDeleted) states.push('pending');
  } else {
    states.push('allocated');
    if ((claim.status.reservedFor ?? []).length > 0) states.push('reserved');
  }
  return states.join(',');
}
