// What a driver offers.
import type {
  Counter,
  Device,
  DeviceAttribute,
  DeviceCounterConsumption,
  NodeSelector,
  ResourcePool,
  ResourceSliceSpec,
} from '@wherry/api';
import { checkNodeSelector } from '../core/scheduling/affinity.ts';
import { checkCsiDriverName } from '../core/volume/sources.ts';
import { checkDnsLabel, checkDnsSubdomain, checkImmutable, checkRequired } from '../validation/common.ts';
import { type Findings, invalid, required, tooLong } from '../validation/errors.ts';
import { isSemanticVersion } from '../validation/semantic-version.ts';
import { checkBindingConditions } from './binding-conditions.ts';
import { checkCapacity } from './capacity.ts';
import { checkList, checkSet } from './lists.ts';
import { checkAttributeName, checkPoolName } from './names.ts';
import { checkTaint } from './taints.ts';

const devicesMax = 128;
const propertiesMax = 32;
const attributeLengthMax = 64;
const taintsMax = 4;
const sharedCountersMax = 32;
const deviceCountersMax = 32;
const sliceCountersMax = 1024;

export function checkSlice(findings: Findings, spec: ResourceSliceSpec, old?: ResourceSliceSpec): void {
  checkCsiDriverName(findings, spec.driver, 'spec.driver');
  checkPool(findings, spec.pool);
  if (old !== undefined) {
    checkImmutable(findings, spec.pool.name, old.pool.name, 'spec.pool.name');
    checkImmutable(findings, spec.driver, old.driver, 'spec.driver');
    checkImmutable(findings, spec.nodeName, old.nodeName, 'spec.nodeName');
  }
  checkPlace(findings, spec);
  const devices = spec.devices ?? [];
  const check = (_findings: Findings, device: Device, at: string): void => {
    checkDevice(findings, device, at);
    checkDevicePlace(findings, device, spec.perDeviceNodeSelection === true, at);
  };
  checkSet(findings, devices, devicesMax, 'spec.devices', check, ({ name }) => name, 'name');
  const used = sum(devices.map((device) => countersOf(device.consumesCounters)));
  if (used > sliceCountersMax) {
    const detail = `the total number of counters in devices must not exceed ${sliceCountersMax}`;
    findings.push(invalid('spec.devices', used, detail));
  }
  const sets = spec.sharedCounters;
  const shared = countersOf(sets);
  if (shared > sharedCountersMax) {
    const detail = `the total number of shared counters must not exceed ${sharedCountersMax}`;
    findings.push(invalid('spec.sharedCounters', shared, detail));
  }
  const checkCounterSet = (_findings: Findings, set: NonNullable<typeof sets>[number], at: string): void => {
    if (checkRequired(findings, set.name, `${at}.name`)) checkDnsLabel(findings, set.name, `${at}.name`);
    checkCounters(findings, set.counters, `${at}.counters`);
  };
  checkSet(findings, sets, Number.POSITIVE_INFINITY, 'spec.sharedCounters', checkCounterSet, ({ name }) => name);
}

function checkPool(findings: Findings, pool: ResourcePool): void {
  checkPoolName(findings, pool.name, 'spec.pool.name');
  if (pool.resourceSliceCount <= 0) {
    findings.push(invalid('spec.pool.resourceSliceCount', pool.resourceSliceCount, 'must be greater than zero'));
  }
  if (pool.generation < 0) {
    findings.push(invalid('spec.pool.generation', pool.generation, 'must be greater than or equal to zero'));
  }
}

interface Place {
  readonly nodeName?: string;
  readonly nodeSelector?: NodeSelector;
  readonly allNodes?: boolean;
  readonly perDeviceNodeSelection?: boolean;
}

/** Where the devices are, said in exactly one way. */
function checkPlace(findings: Findings, spec: Place): void {
  const rule = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  const ways = placesOf(findings, spec, 'must be either unset or set to a non-empty string', 'spec');
  if (ways.length === 0) findings.push(required('spec', rule));
  if (ways.length > 1) {
    findings.push(invalid('spec', `{${ways.join(', ')}}`, `${rule}, but multiple fields are set`));
  }
}

function checkDevicePlace(findings: Findings, device: Device, isByDevice: boolean, path: string): void {
  if (!isByDevice) {
    if (device.nodeName === undefined && device.nodeSelector === undefined && device.allNodes === undefined) return;
    const detail =
      '`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec';
    findings.push(invalid(path, null, detail));
    return;
  }
  const rule =
    'exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in the ResourceSlice spec';
  const ways = placesOf(findings, device, 'must not be empty', path);
  if (ways.length === 0) findings.push(required(path, rule));
  if (ways.length > 1) findings.push(invalid(path, `{${ways.join(', ')}}`, rule));
}

function placesOf(findings: Findings, place: Place, emptyName: string, path: string): readonly string[] {
  const ways: string[] = [];
  if (place.nodeName === '') findings.push(invalid(`${path}.nodeName`, '', emptyName));
  else if (place.nodeName !== undefined) {
    ways.push('`nodeName`');
    checkDnsSubdomain(findings, place.nodeName, `${path}.nodeName`);
  }
  if (place.nodeSelector !== undefined) {
    ways.push('`nodeSelector`');
    checkNodeSelector(findings, place.nodeSelector, `${path}.nodeSelector`);
    const terms = place.nodeSelector.nodeSelectorTerms;
    if (terms.length !== 1) {
      findings.push(
        invalid(`${path}.nodeSelector.nodeSelectorTerms`, terms, 'must have exactly one node selector term'),
      );
    }
  }
  for (const field of ['allNodes', 'perDeviceNodeSelection'] as const) {
    if (place[field] === true) ways.push(`\`${field}\``);
    if (place[field] === false) {
      findings.push(invalid(`${path}.${field}`, false, 'must be either unset or set to true'));
    }
  }
  return ways;
}

function checkDevice(findings: Findings, device: Device, path: string): void {
  const { attributes = {}, capacity = {} } = device;
  checkDnsLabel(findings, device.name, `${path}.name`);
  const properties = Object.keys(attributes).length + Object.keys(capacity).length;
  if (properties > propertiesMax) {
    const detail = `the total number of attributes and capacities must not exceed ${propertiesMax}`;
    findings.push(invalid(path, properties, detail));
  }
  for (const [name, attribute] of Object.entries(attributes)) {
    checkAttributeName(findings, name, `${path}.attributes[${name}]`);
    checkAttribute(findings, attribute, `${path}.attributes[${name}]`);
  }
  for (const [name, each] of Object.entries(capacity)) {
    checkAttributeName(findings, name, `${path}.capacity[${name}]`);
    checkCapacity(findings, each, device.allowMultipleAllocations === true, `${path}.capacity[${name}]`);
  }
  checkList(findings, device.taints, taintsMax, `${path}.taints`, checkTaint);
  const checkConsumption = (_findings: Findings, consumption: DeviceCounterConsumption, at: string): void => {
    if (checkRequired(findings, consumption.counterSet, `${at}.counterSet`)) {
      checkDnsLabel(findings, consumption.counterSet, `${at}.counterSet`);
    }
    checkCounters(findings, consumption.counters, `${at}.counters`);
  };
  checkSet(
    findings,
    device.consumesCounters,
    deviceCountersMax,
    `${path}.consumesCounters`,
    checkConsumption,
    ({ counterSet }) => counterSet,
  );
  checkBindingConditions(findings, device, path);
}

function checkAttribute(findings: Findings, attribute: DeviceAttribute, path: string): void {
  const { string, version } = attribute;
  if (string !== undefined && string.length > attributeLengthMax) {
    findings.push(tooLong(`${path}.string`, '', attributeLengthMax));
  }
  if (version !== undefined) {
    if (!isSemanticVersion(version)) {
      const detail = 'must be a string compatible with semver.org spec 2.0.0';
      findings.push(invalid(`${path}.version`, version, detail));
    }
    if (version.length > attributeLengthMax) findings.push(tooLong(`${path}.version`, '', attributeLengthMax));
  }
  const values = [attribute.bool, attribute.int, string, version].filter((value) => value !== undefined);
  const rule = 'exactly one value must be specified';
  if (values.length === 0) findings.push(required(path, rule));
  if (values.length > 1) findings.push(invalid(path, attribute, rule));
}

function checkCounters(findings: Findings, counters: Readonly<Record<string, Counter>>, path: string): void {
  const names = Object.keys(counters ?? {});
  if (names.length === 0) findings.push(required(path, ''));
  for (const name of names) checkDnsLabel(findings, name, path);
}

function countersOf(sets: readonly { readonly counters: Readonly<Record<string, Counter>> }[] | undefined): number {
  return sum((sets ?? []).map(({ counters }) => Object.keys(counters ?? {}).length));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
