// Upstream: pkg/apis/storage/validation/validation.go, ValidateCSIDriver, ValidateCSINode, ValidateCSIStorageCapacity.

import { type CSIDriver, type CSINode, type CSIStorageCapacity, resources } from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import { nodeLabelWarning } from '../core/scheduling/node-labels.ts';
import { validateCsiDriverName } from '../core/volume/sources.ts';
import { ageColumn, count, flag, NONE, nameColumn, text, UNSET } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { duplicate, invalid, required } from '../validation/errors.ts';
import {
  NOT_NEGATIVE,
  validateImmutable,
  validateLabelSelector,
  validateNonNegative,
  validateQualifiedName,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { dns1123Subdomain } from '../validation/names.ts';
import { isNegativeQuantity } from '../validation/quantities.ts';

const driverSchema = schemaOf(resources.csidrivers).field('spec');
const nodeDriverSchema = schemaOf(resources.csinodes).field('spec').field('drivers').item();
const capacitySchema = schemaOf(resources.csistoragecapacities);

const NODE_ID_LENGTH_MAX = 256;
const UPDATE_SECONDS_MIN = 10;
const TOKEN_SECONDS_MIN = 600;
const TOKEN_SECONDS_MAX = 2 ** 32;

export const csiDriverStrategy = defineStrategy<CSIDriver>({
  generation: 'changes only',
  allowUnconditionalUpdate: false,
  validateObject: (errors, { spec }) => {
    if (spec.attachRequired === undefined) {
      errors.push(required('spec.attachedRequired'));
    }
    validateSupported(errors, spec.fsGroupPolicy, ['File', 'None', 'ReadWriteOnceWithFSType'], 'spec.fsGroupPolicy');
    const audiences = new Set<string>();
    for (const [index, request] of (spec.tokenRequests ?? []).entries()) {
      const at = `spec.tokenRequests[${index}]`;
      if (audiences.has(request.audience)) {
        errors.push(duplicate(`${at}.audience`, request.audience));
        continue;
      }
      audiences.add(request.audience);
      const seconds = request.expirationSeconds;
      if (seconds !== undefined && seconds < TOKEN_SECONDS_MIN) {
        errors.push(invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration less than 10 minutes'));
      }
      if (seconds !== undefined && seconds > TOKEN_SECONDS_MAX) {
        const detail = 'may not specify a duration larger than 2^32 seconds';
        errors.push(invalid(`${at}.expirationSeconds`, seconds, detail));
      }
    }
    const period = spec.nodeAllocatableUpdatePeriodSeconds;
    if (period !== undefined && period < UPDATE_SECONDS_MIN) {
      const detail = `must be greater than or equal to ${UPDATE_SECONDS_MIN} seconds`;
      errors.push(invalid('spec.nodeAllocatableUpdatePeriodSeconds', period, detail));
    }
    const inSecrets = spec.serviceAccountTokenInSecrets;
    if (inSecrets !== undefined && (spec.tokenRequests ?? []).length === 0) {
      const detail = 'serviceAccountTokenInSecrets is set but no tokenRequests are specified';
      errors.push(invalid('spec.serviceAccountTokenInSecrets', inSecrets, detail));
    }
    for (const mode of spec.volumeLifecycleModes ?? []) {
      validateSupported(errors, mode, ['Persistent', 'Ephemeral'], 'spec.volumeLifecycleModes');
    }
  },
  validateChange: (errors, next, old) => {
    validateImmutable(
      errors,
      driverSchema.field('attachRequired'),
      next.spec.attachRequired,
      old.spec.attachRequired,
      'spec.attachedRequired',
    );
    validateImmutable(
      errors,
      driverSchema.field('volumeLifecycleModes'),
      next.spec.volumeLifecycleModes,
      old.spec.volumeLifecycleModes,
      'spec.volumeLifecycleModes',
    );
  },
  warnings: ({ spec }, old) => {
    const isNewlyRequested =
      (spec.tokenRequests ?? []).length > 0 &&
      !driverSchema.field('tokenRequests').equal(spec.tokenRequests, old?.spec.tokenRequests);
    if (!isNewlyRequested || spec.serviceAccountTokenInSecrets !== undefined) {
      return [];
    }
    const advice =
      'if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes';
    return [`spec.serviceAccountTokenInSecrets is unset; ${advice}`];
  },
  columns: [
    nameColumn,
    flag('AttachRequired', ({ spec }) => spec.attachRequired ?? true),
    flag('PodInfoOnMount', ({ spec }) => spec.podInfoOnMount),
    flag('StorageCapacity', ({ spec }) => spec.storageCapacity),
    text('TokenRequests', ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience).join(',') ?? UNSET),
    flag('RequiresRepublish', ({ spec }) => spec.requiresRepublish),
    text('Modes', ({ spec }) => (spec.volumeLifecycleModes ?? []).join(',') || NONE),
    ageColumn,
  ],
});

export const csiNodeStrategy = defineStrategy<CSINode>({
  statusKeepsMetadata: true,
  allowUnconditionalUpdate: false,
  validateObject: (errors, { spec }) => {
    const names = new Set<string>();
    for (const [index, driver] of (spec.drivers ?? []).entries()) {
      const at = `spec.drivers[${index}]`;
      validateCsiDriverName(errors, driver.name, `${at}.name`);
      if (validateRequired(errors, driver.nodeID, `${at}.nodeID`) && utf8Length(driver.nodeID) > NODE_ID_LENGTH_MAX) {
        errors.push(invalid(`${at}.nodeID`, driver.nodeID, `must be ${NODE_ID_LENGTH_MAX} characters or less`));
      }
      validateNonNegative(errors, driver.allocatable?.count, `${at}.allocatable.count`);
      if (names.has(driver.name)) {
        errors.push(duplicate(`${at}.name`, driver.name));
      }
      names.add(driver.name);
      const keys = driver.topologyKeys ?? [];
      for (const [position, key] of keys.entries()) {
        validateRequired(errors, key, at);
        if (keys.indexOf(key) < position) {
          errors.push(duplicate(at, key));
        }
        validateQualifiedName(errors, key, at);
      }
    }
  },
  validateChange: (errors, next, old) => {
    for (const driver of old.spec.drivers ?? []) {
      const updated = (next.spec.drivers ?? []).find(({ name }) => name === driver.name);
      if (updated === undefined) {
        continue;
      }
      const { allocatable: _allocatable, ...immutable } = updated;
      const { allocatable: _oldAllocatable, ...oldImmutable } = driver;
      if (!nodeDriverSchema.equal(immutable, oldImmutable)) {
        errors.push(invalid('spec.drivers', immutable, 'field is immutable'));
      }
    }
  },
  columns: [nameColumn, count('Drivers', ({ spec }) => (spec.drivers ?? []).length), ageColumn],
});

export const csiStorageCapacityStrategy = defineStrategy<CSIStorageCapacity>({
  allowUnconditionalUpdate: false,
  validateObject: (errors, capacity) => {
    validateLabelSelector(errors, capacity.nodeTopology, 'nodeTopology');
    validateWith(errors, dns1123Subdomain, capacity.storageClassName, 'storageClassName');
    const quantity = capacity.capacity;
    if (quantity !== undefined && isNegativeQuantity(quantity)) {
      errors.push(invalid('capacity', quantity, NOT_NEGATIVE));
    }
  },
  validateChange: (errors, next, old) => {
    validateImmutable(
      errors,
      capacitySchema.field('nodeTopology'),
      next.nodeTopology,
      old.nodeTopology,
      'nodeTopology',
    );
    validateImmutable(
      errors,
      capacitySchema.field('storageClassName'),
      next.storageClassName,
      old.storageClassName,
      'storageClassName',
    );
  },
  warnings: topologyWarnings,
});

function topologyWarnings({ nodeTopology }: CSIStorageCapacity): readonly string[] {
  const warnings: string[] = [];
  for (const [index, { key }] of (nodeTopology?.matchExpressions ?? []).entries()) {
    const advice = nodeLabelWarning(key);
    if (advice !== undefined) {
      warnings.push(`nodeTopology.matchExpressions[${index}].key: ${key} is ${advice}`);
    }
  }
  for (const key of Object.keys(nodeTopology?.matchLabels ?? {})) {
    const advice = nodeLabelWarning(key);
    if (advice !== undefined) {
      warnings.push(`nodeTopology.matchLabels.${key}: ${advice}`);
    }
  }
  return warnings;
}
