// The strategies of resource.k8s.io (dynamic resource allocation). They receive v1 objects.
// Upstream: pkg/apis/resource/validation/validation.go.

import {
  type DeviceClass,
  type DeviceTaintRule,
  type ResourceClaim,
  type ResourceClaimTemplate,
  type ResourceSlice,
  resources,
} from '@wherry/api';
import { since } from '@wherry/formats';
import { validateTemplateMetadata } from '../core/volume/claim-spec.ts';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import type { StrategyContext } from '../strategy/strategy.ts';
import { validateConditions } from '../validation/conditions.ts';
import { schemaOf } from '../validation/equality.ts';
import { immutable, tooMany } from '../validation/errors.ts';
import { validateImmutable, validateWith } from '../validation/fields.ts';
import { declaredName } from '../validation/names.ts';
import { CONFIGS_MAX, validateConfiguration, validateDeviceClaim, validateSelectors } from './claim-spec.ts';
import { validateClaimStatus, withoutDeallocatedDevices } from './claim-status.ts';
import { validateList } from './lists.ts';
import { extendedResourceName } from './names.ts';
import { validateSlice } from './slice.ts';
import { validateTaint, validateTaintSelector, withTimeAdded } from './taints.ts';

const claimSpecSchema = schemaOf(resources.resourceclaims).field('spec');
const templateSpecSchema = schemaOf(resources.resourceclaimtemplates).field('spec');

export const deviceClassStrategy = defineStrategy<DeviceClass>({
  validateName: declaredName,
  generation: true,
  validateObject: (errors, { spec }) => {
    validateSelectors(errors, spec.selectors, 'spec.selectors');
    validateList(errors, spec.config, CONFIGS_MAX, 'spec.config', validateConfiguration);
    const name = spec.extendedResourceName;
    if (name !== undefined) {
      validateWith(errors, extendedResourceName, name, 'spec.extendedResourceName');
    }
  },
  columns: [nameColumn, ageColumn],
});

export const resourceClaimStrategy = defineStrategy<ResourceClaim>({
  statusKeepsMetadata: true,
  validateCreate: (errors, { spec }) => validateDeviceClaim(errors, spec.devices, 'spec.devices'),
  validateChange: (errors, next, old) => {
    if (!claimSpecSchema.equal(next.spec, old.spec)) {
      errors.push(immutable('spec'));
    }
  },
  prepareForStatus: withoutDeallocatedDevices,
  validateStatus: validateClaimStatus,
  columns: [nameColumn, text('State', claimState), ageColumn],
});

export const resourceClaimTemplateStrategy = defineStrategy<ResourceClaimTemplate>({
  validateObject: (errors, { spec }) => {
    validateTemplateMetadata(errors, spec.metadata, 'spec.metadata');
    validateDeviceClaim(errors, spec.spec.devices, 'spec.spec.devices');
  },
  validateChange: (errors, next, old) => {
    validateImmutable(errors, templateSpecSchema, next.spec, old.spec, 'spec');
  },
  columns: [nameColumn, ageColumn],
});

export const resourceSliceStrategy = defineStrategy<ResourceSlice>({
  generation: true,
  countsDisabledFields: true,
  prepareForCreate: withTaintTimes,
  prepareForUpdate: (next, _old, context) => withTaintTimes(next, context),
  validateCreate: (errors, { spec }) => validateSlice(errors, spec),
  validateChange: (errors, next, old) => validateSlice(errors, next.spec, old.spec),
  warnings: ({ spec: { driver } }) =>
    driver === driver.toLowerCase()
      ? []
      : [`spec.driver: driver names should be lowercase; "${driver}" contains uppercase characters`],
  fieldSelectors: {
    'spec.nodeName': ({ spec }) => spec.nodeName ?? '',
    'spec.driver': ({ spec }) => spec.driver,
    'spec.pool.name': ({ spec }) => spec.pool.name,
  },
  columns: [
    nameColumn,
    text('Node', ({ spec }) => spec.nodeName ?? ''),
    text('Driver', ({ spec }) => spec.driver),
    text('Pool', ({ spec }) => spec.pool.name),
    ageColumn,
  ],
});

const RULE_CONDITIONS_MAX = 8;

export const deviceTaintRuleStrategy = defineStrategy<DeviceTaintRule>({
  generation: true,
  prepareForCreate: withTaintTime,
  prepareForUpdate: (next, old, context) => {
    // `tolerationSeconds` counts from the moment when the taint got its effect.
    const { timeAdded, ...taint } = next.spec.taint;
    const isOutdated = taint.effect !== old.spec.taint.effect && timeAdded === old.spec.taint.timeAdded;
    return withTaintTime(isOutdated ? { ...next, spec: { ...next.spec, taint } } : next, context);
  },
  validateObject: (errors, { spec }) => {
    validateTaintSelector(errors, spec.deviceSelector ?? {}, 'spec.deviceSelector');
    validateTaint(errors, spec.taint, 'spec.taint');
  },
  statusKeepsMetadata: true,
  validateStatus: (errors, { status }) => {
    const { conditions = [] } = status ?? {};
    validateConditions(errors, conditions, 'status.conditions');
    if (conditions.length > RULE_CONDITIONS_MAX) {
      errors.push(tooMany('status.conditions', conditions.length, RULE_CONDITIONS_MAX));
    }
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
  return { ...rule, spec: { ...rule.spec, taint: withTimeAdded(rule.spec.taint, now) } };
}

function withTaintTimes(slice: ResourceSlice, { now }: StrategyContext): ResourceSlice {
  if (!slice.spec.devices?.some(({ taints }) => taints?.length)) {
    return slice;
  }
  const devices = slice.spec.devices.map((device) =>
    device.taints?.length ? { ...device, taints: device.taints.map((taint) => withTimeAdded(taint, now)) } : device,
  );
  return { ...slice, spec: { ...slice.spec, devices } };
}

function claimState(claim: ResourceClaim): string {
  const states: string[] = [];
  const isDeleted = claim.metadata?.deletionTimestamp !== undefined;
  if (isDeleted) {
    states.push('deleted');
  }
  if (claim.status?.allocation === undefined) {
    if (!isDeleted) {
      states.push('pending');
    }
  } else {
    states.push('allocated');
    if ((claim.status.reservedFor ?? []).length > 0) {
      states.push('reserved');
    }
  }
  return states.join(',');
}
