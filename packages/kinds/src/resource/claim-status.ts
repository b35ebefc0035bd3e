// The status of a ResourceClaim: its allocation, its consumers and the drivers' device status.
// Upstream: pkg/apis/resource/validation/validation.go, ValidateResourceClaimStatusUpdate.
import {
  type AllocatedDeviceStatus,
  type AllocationResult,
  type DeviceRequestAllocationResult,
  type NetworkDeviceData,
  type ResourceClaim,
  resources,
} from '@wherry/api';
import { parseCidr, utf8Length } from '@wherry/formats';
import { validateNodeSelector } from '../core/scheduling/affinity.ts';
import { validateCsiDriverName } from '../core/volume/sources.ts';
import { validateConditions } from '../validation/conditions.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, forbidden, invalid, tooLong, tooMany } from '../validation/errors.ts';
import { validateDnsLabel, validateImmutable, validateOneOf, validateRequired } from '../validation/fields.ts';
import { validateBindingConditions } from './binding-conditions.ts';
import {
  CONFIGS_MAX,
  collectRequestNames,
  type RequestNames,
  validateConfiguration,
  validateRawObject,
  validateRequestReference,
  validateRequestReferences,
  validateTolerations,
} from './claim-spec.ts';
import { validateList, validateSet } from './lists.ts';
import { validatePoolName, validateShareId } from './names.ts';

const allocationSchema = schemaOf(resources.resourceclaims).field('status').field('allocation');

const CONSUMERS_MAX = 256;
const RESULTS_MAX = 32;
const CONDITIONS_MAX = 8;
const DATA_LENGTH_MAX = 10 * 1024;
const INTERFACE_NAME_LENGTH_MAX = 256;
const HARDWARE_ADDRESS_LENGTH_MAX = 128;
const ADDRESSES_MAX = 16;

export function validateClaimStatus(errors: ErrorList, next: ResourceClaim, old: ResourceClaim): void {
  const { allocation, devices, reservedFor = [] } = next.status ?? {};
  const path = 'status.reservedFor';
  const validateConsumer = (_errors: ErrorList, consumer: (typeof reservedFor)[number], at: string): void => {
    for (const field of ['resource', 'name', 'uid'] as const) {
      validateRequired(errors, consumer[field], `${at}.${field}`);
    }
  };
  validateSet(errors, reservedFor, CONSUMERS_MAX, path, validateConsumer, ({ uid }) => uid);
  const allocated = new Set((allocation?.devices?.results ?? []).map(deviceId));
  const validateDevice = (_errors: ErrorList, device: AllocatedDeviceStatus, at: string): void =>
    validateDeviceStatus(errors, device, allocated, at);
  validateSet(errors, devices, Number.POSITIVE_INFINITY, 'status.devices', validateDevice, deviceId);
  if (reservedFor.length > 0 && allocation === undefined) {
    errors.push(forbidden(path, 'may not be specified when `allocated` is not set'));
  } else if (next.metadata?.deletionTimestamp !== undefined) {
    const before = new Set((old.status?.reservedFor ?? []).map(({ uid }) => uid));
    if (reservedFor.some(({ uid }) => !before.has(uid))) {
      const detail = 'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set';
      errors.push(forbidden(path, detail));
    }
  }
  if (allocation === undefined) {
    return;
  }
  if (old.status?.allocation !== undefined) {
    validateImmutable(errors, allocationSchema, allocation, old.status.allocation, 'status.allocation');
  } else {
    validateAllocation(errors, allocation, collectRequestNames(next.spec.devices), 'status.allocation');
  }
}

/** A client that deallocates a claim need not know about `status.devices`. Upstream: dropDeallocatedStatusDevices. */
export function withoutDeallocatedDevices(next: ResourceClaim, old: ResourceClaim): ResourceClaim {
  const { devices, ...status } = next.status ?? {};
  if (devices === undefined) {
    return next;
  }
  const idsOf = (claim: ResourceClaim) => new Set(claim.status?.allocation?.devices?.results?.map(deviceId));
  const before = idsOf(old);
  const after = idsOf(next);
  const kept = devices.filter((device) => after.has(deviceId(device)) || !before.has(deviceId(device)));
  return { ...next, status: kept.length === 0 ? status : { ...status, devices: kept } };
}

function deviceId({ device, driver, pool, shareID }: AllocatedDeviceStatus | DeviceRequestAllocationResult): string {
  return `${driver}/${pool}/${device}${shareID === undefined ? '' : `/${shareID}`}`;
}

function validateAllocation(errors: ErrorList, allocation: AllocationResult, names: RequestNames, path: string): void {
  const { config, results } = allocation.devices ?? {};
  validateList(errors, results, RESULTS_MAX, `${path}.devices.results`, (_errors, result, at) => {
    validateRequestReference(errors, result.request, names, `${at}.request`);
    validateCsiDriverName(errors, result.driver, `${at}.driver`);
    validatePoolName(errors, result.pool, `${at}.pool`);
    validateDnsLabel(errors, result.device, `${at}.device`);
    validateBindingConditions(errors, result, at);
    validateTolerations(errors, result.tolerations, `${at}.tolerations`);
    validateShareId(errors, result.shareID, `${at}.shareID`);
  });
  // Twice the limit: the configurations of the claim and those of its class.
  validateList(errors, config, 2 * CONFIGS_MAX, `${path}.devices.config`, (_errors, each, at) => {
    validateOneOf(errors, each.source, ['FromClaim', 'FromClass'], `${at}.source`);
    validateRequestReferences(errors, each.requests, names, `${at}.requests`);
    validateConfiguration(errors, each, at);
  });
  if (allocation.nodeSelector !== undefined) {
    validateNodeSelector(errors, allocation.nodeSelector, `${path}.nodeSelector`);
  }
}

function validateDeviceStatus(
  errors: ErrorList,
  device: AllocatedDeviceStatus,
  allocated: ReadonlySet<string>,
  path: string,
): void {
  validateCsiDriverName(errors, device.driver, `${path}.driver`);
  validatePoolName(errors, device.pool, `${path}.pool`);
  validateDnsLabel(errors, device.device, `${path}.device`);
  validateShareId(errors, device.shareID, `${path}.shareID`);
  const id = deviceId(device);
  if (!allocated.has(id)) {
    errors.push(invalid(path, id, 'must be an allocated device in the claim'));
  }
  const conditions = device.conditions ?? [];
  if (conditions.length > CONDITIONS_MAX) {
    errors.push(tooMany(`${path}.conditions`, conditions.length, CONDITIONS_MAX));
  }
  validateConditions(errors, conditions, `${path}.conditions`);
  if (device.data !== undefined) {
    validateRawObject(errors, device.data, `${path}.data`, DATA_LENGTH_MAX);
  }
  if (device.networkData !== undefined) {
    validateNetworkData(errors, device.networkData, `${path}.networkData`);
  }
}

function validateNetworkData(errors: ErrorList, data: NetworkDeviceData, path: string): void {
  if (utf8Length(data.interfaceName ?? '') > INTERFACE_NAME_LENGTH_MAX) {
    errors.push(tooLong(`${path}.interfaceName`, INTERFACE_NAME_LENGTH_MAX));
  }
  if (utf8Length(data.hardwareAddress ?? '') > HARDWARE_ADDRESS_LENGTH_MAX) {
    errors.push(tooLong(`${path}.hardwareAddress`, HARDWARE_ADDRESS_LENGTH_MAX));
  }
  const validate = (_errors: ErrorList, address: string, at: string): void => {
    if (parseCidr(address) !== undefined) {
      return;
    }
    const detail = 'must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)';
    errors.push(invalid(at, address, detail));
  };
  validateSet(errors, data.ips, ADDRESSES_MAX, `${path}.ips`, validate, (address) => address);
}
