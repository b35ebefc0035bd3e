import type { CSIDriver, CSINode, CSIStorageCapacity } from '@wherry/api';
import { checkCsiDriverName } from '../core/volume/sources.ts';
import { ageColumn, count, flag, nameColumn, none, text, unset } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import {
  checkImmutable,
  checkLabelSelector,
  checkName,
  checkQualifiedName,
  checkRequired,
  checkSupported,
  notNegative,
} from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { duplicate, invalid, required } from '../validation/errors.ts';
import { asPrefix, dns1123Subdomain } from '../validation/names.ts';
import { isNegativeQuantity } from '../validation/quantities.ts';

const nodeIdLengthMax = 256;
const updateSecondsMin = 10;
const tokenSecondsMin = 600;
const tokenSecondsMax = 2 ** 32;

export const csiDriverStrategy = strategyOf<CSIDriver>({
  validateName: asPrefix(dns1123Subdomain),
  generation: 'changes only',
  allowUnconditionalUpdate: false,
  check: (findings, { spec }) => {
    if (spec.attachRequired === undefined) findings.push(required('spec.attachedRequired', ''));
    checkSupported(findings, spec.fsGroupPolicy, ['File', 'None', 'ReadWriteOnceWithFSType'], 'spec.fsGroupPolicy');
    const audiences = new Set<string>();
    for (const [index, request] of (spec.tokenRequests ?? []).entries()) {
      const at = `spec.tokenRequests[${index}]`;
      if (audiences.has(request.audience)) {
        findings.push(duplicate(`${at}.audience`, request.audience));
        continue;
      }
      audiences.add(request.audience);
      const seconds = request.expirationSeconds;
      if (seconds !== undefined && seconds < tokenSecondsMin) {
        findings.push(invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration less than 10 minutes'));
      }
      if (seconds !== undefined && seconds > tokenSecondsMax) {
        const detail = 'may not specify a duration larger than 2^32 seconds';
        findings.push(invalid(`${at}.expirationSeconds`, seconds, detail));
      }
    }
    const period = spec.nodeAllocatableUpdatePeriodSeconds;
    if (period !== undefined && period < updateSecondsMin) {
      const detail = `must be greater than or equal to ${updateSecondsMin} seconds`;
      findings.push(invalid('spec.nodeAllocatableUpdatePeriodSeconds', period, detail));
    }
    const inSecrets = spec.serviceAccountTokenInSecrets;
    if (inSecrets !== undefined && (spec.tokenRequests ?? []).length === 0) {
      const detail = 'serviceAccountTokenInSecrets is set but no tokenRequests are specified';
      findings.push(invalid('spec.serviceAccountTokenInSecrets', inSecrets, detail));
    }
    for (const mode of spec.volumeLifecycleModes ?? []) {
      checkSupported(findings, mode, ['Persistent', 'Ephemeral'], 'spec.volumeLifecycleModes');
    }
  },
  checkUpdate: (findings, next, old) => {
    for (const field of ['attachRequired', 'volumeLifecycleModes'] as const) {
      const path = field === 'attachRequired' ? 'spec.attachedRequired' : 'spec.volumeLifecycleModes';
      checkImmutable(findings, next.spec[field], old.spec[field], path);
    }
  },
  columns: [
    nameColumn,
    flag('AttachRequired', ({ spec }) => spec.attachRequired ?? true),
    flag('PodInfoOnMount', ({ spec }) => spec.podInfoOnMount),
    flag('StorageCapacity', ({ spec }) => spec.storageCapacity),
    text('TokenRequests', ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience).join(',') ?? unset),
    flag('RequiresRepublish', ({ spec }) => spec.requiresRepublish),
    text('Modes', ({ spec }) => (spec.volumeLifecycleModes ?? []).join(',') || none),
    ageColumn,
  ],
});

export const csiNodeStrategy = strategyOf<CSINode>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnconditionalUpdate: false,
  check: (findings, { spec }) => {
    const names = new Set<string>();
    for (const [index, driver] of (spec.drivers ?? []).entries()) {
      const at = `spec.drivers[${index}]`;
      checkCsiDriverName(findings, driver.name, `${at}.name`);
      if (checkRequired(findings, driver.nodeID, `${at}.nodeID`) && driver.nodeID.length > nodeIdLengthMax) {
        findings.push(invalid(`${at}.nodeID`, driver.nodeID, `must be ${nodeIdLengthMax} characters or less`));
      }
      const allocatable = driver.allocatable?.count;
      if (allocatable !== undefined && allocatable < 0) {
        findings.push(invalid(`${at}.allocatable.count`, allocatable, notNegative));
      }
      if (names.has(driver.name)) findings.push(duplicate(`${at}.name`, driver.name));
      names.add(driver.name);
      const keys = driver.topologyKeys ?? [];
      for (const [position, key] of keys.entries()) {
        checkRequired(findings, key, at);
        if (keys.indexOf(key) < position) findings.push(duplicate(at, key));
        checkQualifiedName(findings, key, at);
      }
    }
  },
  checkUpdate: (findings, next, old) => {
    for (const driver of old.spec.drivers ?? []) {
      const now = (next.spec.drivers ?? []).find(({ name }) => name === driver.name);
      if (now === undefined) continue;
      const { allocatable: _allocatable, ...fixed } = now;
      const { allocatable: _oldAllocatable, ...oldFixed } = driver;
      if (!semanticEqual(fixed, oldFixed)) findings.push(invalid('spec.drivers', fixed, 'field is immutable'));
    }
  },
  columns: [nameColumn, count('Drivers', ({ spec }) => (spec.drivers ?? []).length), ageColumn],
});

export const csiStorageCapacityStrategy = strategyOf<CSIStorageCapacity>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnconditionalUpdate: false,
  check: (findings, capacity) => {
    checkLabelSelector(findings, capacity.nodeTopology, 'nodeTopology');
    checkName(findings, dns1123Subdomain, capacity.storageClassName, 'storageClassName');
    const quantity = capacity.capacity;
    if (quantity !== undefined && isNegativeQuantity(quantity)) {
      findings.push(invalid('capacity', quantity, notNegative));
    }
  },
  checkUpdate: (findings, next, old) => {
    checkImmutable(findings, next.nodeTopology, old.nodeTopology, 'nodeTopology');
    checkImmutable(findings, next.storageClassName, old.storageClassName, 'storageClassName');
  },
});
