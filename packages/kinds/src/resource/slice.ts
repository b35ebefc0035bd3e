// The spec of a ResourceSlice: the devices that a driver publishes.
// Upstream: pkg/apis/resource/validation/validation.go, validateResourceSliceSpec.

import {
  type Counter,
  type CounterSet,
  type Device,
  type DeviceAttribute,
  type DeviceCounterConsumption,
  type NodeSelector,
  type ResourcePool,
  type ResourceSliceSpec,
  resources,
  wasSent,
} from '@wherry/api';
import { parseSemver, utf8Length } from '@wherry/formats';
import { validateNodeSelector } from '../core/scheduling/affinity.ts';
import { validateCsiDriverName } from '../core/volume/sources.ts';
import { schemaOf } from '../validation/equality.ts';
import { declared, type ErrorList, invalid, required, tooLong, tooMany } from '../validation/errors.ts';
import { validateDnsLabel, validateDnsSubdomain, validateImmutable, validateRequired } from '../validation/fields.ts';
import { validateBindingConditions } from './binding-conditions.ts';
import { validateCapacity } from './capacity.ts';
import { validateList, validateSet } from './lists.ts';
import { validateAttributeName, validatePoolName } from './names.ts';
import { validateTaint } from './taints.ts';

const specSchema = schemaOf(resources.resourceslices).field('spec');

const DEVICES_MAX = 128;
/** If a device has taints or consumes counters. */
const COSTLY_DEVICES_MAX = 64;
const PROPERTIES_MAX = 32;
const ATTRIBUTE_LENGTH_MAX = 64;
const TAINTS_MAX = 16;
const COUNTER_SETS_MAX = 8;
const CONSUMPTIONS_MAX = 2;
const COUNTERS_MAX = 32;

export function validateSlice(errors: ErrorList, spec: ResourceSliceSpec, old?: ResourceSliceSpec): void {
  validateCsiDriverName(errors, spec.driver, 'spec.driver');
  validatePool(errors, spec.pool);
  if (old !== undefined) {
    validateImmutable(errors, specSchema.field('pool').field('name'), spec.pool.name, old.pool.name, 'spec.pool.name');
    validateImmutable(errors, specSchema.field('driver'), spec.driver, old.driver, 'spec.driver');
    validateImmutable(errors, specSchema.field('nodeName'), spec.nodeName, old.nodeName, 'spec.nodeName');
  }
  validateNodeSelection(errors, spec);
  const { devices = [], sharedCounters: sets = [] } = spec;
  if (wasSent(spec, 'devices') && wasSent(spec, 'sharedCounters')) {
    errors.push(invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed'));
  }
  const validate = (_errors: ErrorList, device: Device, at: string): void => {
    validateDevice(errors, device, at);
    validateDeviceNodeSelection(errors, device, spec.perDeviceNodeSelection === true, at);
  };
  const isCostly = devices.some(
    ({ taints = [], consumesCounters = [] }) => taints.length + consumesCounters.length > 0,
  );
  const devicesMax = isCostly ? COSTLY_DEVICES_MAX : DEVICES_MAX;
  validateSet(errors, devices, devicesMax, 'spec.devices', validate, ({ name }) => name);
  const validateCounterSet = (_errors: ErrorList, set: CounterSet, at: string): void => {
    if (validateRequired(errors, set.name, `${at}.name`)) {
      validateDnsLabel(errors, set.name, `${at}.name`);
    }
    validateCounters(errors, set.counters, `${at}.counters`);
  };
  validateSet(errors, sets, COUNTER_SETS_MAX, 'spec.sharedCounters', validateCounterSet, ({ name }) => name);
}

function validatePool(errors: ErrorList, pool: ResourcePool): void {
  validatePoolName(errors, pool.name, 'spec.pool.name');
  if (pool.resourceSliceCount <= 0) {
    errors.push(invalid('spec.pool.resourceSliceCount', pool.resourceSliceCount, 'must be greater than zero'));
  }
  if (pool.generation < 0) {
    errors.push(invalid('spec.pool.generation', pool.generation, 'must be greater than or equal to zero'));
  }
}

interface NodeSelection {
  readonly nodeName?: string;
  readonly nodeSelector?: NodeSelector;
  readonly allNodes?: boolean;
  readonly perDeviceNodeSelection?: boolean;
}

/** Exactly one field says from which nodes the devices can be used. */
function validateNodeSelection(errors: ErrorList, spec: NodeSelection): void {
  const rule = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  const setFields = validateNodeSelectionFields(
    errors,
    spec,
    'must be either unset or set to a non-empty string',
    'spec',
  );
  if (setFields.length === 0) {
    errors.push(required('spec', rule));
  }
  if (setFields.length > 1) {
    errors.push(invalid('spec', `{${setFields.join(', ')}}`, `${rule}, but multiple fields are set`));
  }
}

function validateDeviceNodeSelection(errors: ErrorList, device: Device, isPerDevice: boolean, path: string): void {
  if (!isPerDevice) {
    if (device.nodeName === undefined && device.nodeSelector === undefined && device.allNodes === undefined) {
      return;
    }
    const detail =
      '`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec';
    errors.push(invalid(path, null, detail));
    return;
  }
  const rule =
    'exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec';
  const setFields = validateNodeSelectionFields(errors, device, 'must not be empty', path);
  if (setFields.length === 0) {
    errors.push(required(path, rule));
  }
  if (setFields.length > 1) {
    errors.push(invalid(path, `{${setFields.join(', ')}}`, rule));
  }
}

function validateNodeSelectionFields(
  errors: ErrorList,
  selection: NodeSelection,
  emptyNameMessage: string,
  path: string,
): readonly string[] {
  const setFields: string[] = [];
  if (selection.nodeName === '') {
    errors.push(invalid(`${path}.nodeName`, '', emptyNameMessage));
  } else if (selection.nodeName !== undefined) {
    setFields.push('`nodeName`');
    validateDnsSubdomain(errors, selection.nodeName, `${path}.nodeName`);
  }
  if (selection.nodeSelector !== undefined) {
    setFields.push('`nodeSelector`');
    validateNodeSelector(errors, selection.nodeSelector, `${path}.nodeSelector`);
    const terms = selection.nodeSelector.nodeSelectorTerms;
    if (terms.length !== 1) {
      errors.push(invalid(`${path}.nodeSelector.nodeSelectorTerms`, terms, 'must have exactly one node selector term'));
    }
  }
  for (const field of ['allNodes', 'perDeviceNodeSelection'] as const) {
    if (selection[field] === true) {
      setFields.push(`\`${field}\``);
    }
    if (selection[field] === false) {
      errors.push(invalid(`${path}.${field}`, false, 'must be either unset or set to true'));
    }
  }
  return setFields;
}

function validateDevice(errors: ErrorList, device: Device, path: string): void {
  const { attributes = {}, capacity = {} } = device;
  validateDnsLabel(errors, device.name, `${path}.name`);
  const properties = Object.keys(attributes).length + Object.keys(capacity).length;
  if (properties > PROPERTIES_MAX) {
    const detail = `the total number of attributes and capacities must not exceed ${PROPERTIES_MAX}`;
    errors.push(invalid(path, properties, detail));
  }
  for (const [name, attribute] of Object.entries(attributes)) {
    validateAttributeName(errors, name, `${path}.attributes`);
    validateAttribute(errors, attribute, `${path}.attributes[${name}]`);
  }
  for (const [name, each] of Object.entries(capacity)) {
    validateAttributeName(errors, name, `${path}.capacity`);
    validateCapacity(errors, each, device.allowMultipleAllocations === true, `${path}.capacity[${name}]`);
  }
  validateList(errors, device.taints, TAINTS_MAX, `${path}.taints`, validateTaint);
  const validateConsumption = (_errors: ErrorList, consumption: DeviceCounterConsumption, at: string): void => {
    if (validateRequired(errors, consumption.counterSet, `${at}.counterSet`)) {
      validateDnsLabel(errors, consumption.counterSet, `${at}.counterSet`);
    }
    validateCounters(errors, consumption.counters, `${at}.counters`);
  };
  validateSet(
    errors,
    device.consumesCounters,
    CONSUMPTIONS_MAX,
    `${path}.consumesCounters`,
    validateConsumption,
    ({ counterSet }) => counterSet,
  );
  validateBindingConditions(errors, device, path);
}

function validateAttribute(errors: ErrorList, attribute: DeviceAttribute, path: string): void {
  const { string, version } = attribute;
  if (string !== undefined && utf8Length(string) > ATTRIBUTE_LENGTH_MAX) {
    errors.push(tooLong(`${path}.string`, ATTRIBUTE_LENGTH_MAX));
  }
  if (version !== undefined) {
    if (typeof parseSemver(version) === 'string') {
      const detail = 'must be a string compatible with semver.org spec 2.0.0';
      errors.push(invalid(`${path}.version`, version, detail));
    }
    if (version.length > ATTRIBUTE_LENGTH_MAX) {
      errors.push(tooLong(`${path}.version`, ATTRIBUTE_LENGTH_MAX));
    }
  }
  const values = [attribute.bool, attribute.int, string, version].filter((value) => value !== undefined);
  const members = '`int`, `bool`, `string`, `version`, `ints`, `bools`, `strings`, `versions`';
  if (values.length === 0) {
    errors.push(declared(invalid(path, '', `must specify one of: ${members}`)));
  }
  if (values.length > 1) {
    errors.push(declared(invalid(path, attribute, `must specify exactly one of: ${members}`)));
  }
}

function validateCounters(errors: ErrorList, counters: Readonly<Record<string, Counter>>, path: string): void {
  const names = Object.keys(counters ?? {});
  if (names.length === 0) {
    errors.push(required(path));
  }
  if (names.length > COUNTERS_MAX) {
    errors.push(tooMany(path, names.length, COUNTERS_MAX));
  } else {
    for (const name of names) {
      validateDnsLabel(errors, name, path);
    }
  }
}
