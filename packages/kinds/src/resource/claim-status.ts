// What was given to a claim, who uses it, and what drivers say of it.
import type {
  AllocatedDeviceStatus,
  AllocationResult,
  DeviceRequestAllocationResult,
  NetworkDeviceData,
  ResourceClaim,
} from '@wherry/api';
import { parseCidr } from '@wherry/formats';
import { checkNodeSelector } from '../core/scheduling/affinity.ts';
import { checkCsiDriverName } from '../core/volume/sources.ts';
import { checkDnsLabel, checkImmutable, checkOneOf, checkRequired } from '../validation/common.ts';
import { checkConditions } from '../validation/conditions.ts';
import { type Findings, forbidden, invalid, tooLong, tooMany } from '../validation/errors.ts';
import { checkBindingConditions } from './binding-conditions.ts';
import {
  checkConfiguration,
  checkRawObject,
  checkRequestReference,
  checkRequestReferences,
  checkTolerations,
  configsMax,
  type RequestNames,
  requestNamesOf,
} from './claim-spec.ts';
import { checkList, checkSet } from './lists.ts';
import { checkPoolName, checkShareId } from './names.ts';

const consumersMax = 256;
const resultsMax = 32;
const conditionsMax = 8;
const dataLengthMax = 10 * 1024;
const interfaceNameLengthMax = 256;
const hardwareAddressLengthMax = 128;
const addressesMax = 16;

export function checkClaimStatus(findings: Findings, next: ResourceClaim, old: ResourceClaim): void {
  const { allocation, devices, reservedFor = [] } = next.status ?? {};
  const path = 'status.reservedFor';
  const checkConsumer = (_findings: Findings, consumer: (typeof reservedFor)[number], at: string): void => {
    for (const field of ['resource', 'name', 'uid'] as const)
      checkRequired(findings, consumer[field], `${at}.${field}`);
  };
  checkSet(findings, reservedFor, consumersMax, path, checkConsumer, ({ uid }) => uid);
  const allocated = new Set((allocation?.devices?.results ?? []).map(deviceId));
  const checkDevice = (_findings: Findings, device: AllocatedDeviceStatus, at: string): void =>
    checkDeviceStatus(findings, device, allocated, at);
  checkSet(findings, devices, Number.POSITIVE_INFINITY, 'status.devices', checkDevice, deviceId);
  if (reservedFor.length > 0 && allocation === undefined) {
    findings.push(forbidden(path, 'may not be specified when `allocated` is not set'));
  } else if (next.metadata?.deletionTimestamp !== undefined) {
    const before = new Set((old.status?.reservedFor ?? []).map(({ uid }) => uid));
    if (reservedFor.some(({ uid }) => !before.has(uid))) {
      const detail = 'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set';
      findings.push(forbidden(path, detail));
    }
  }
  if (allocation === undefined) return;
  if (old.status?.allocation !== undefined) {
    checkImmutable(findings, allocation, old.status.allocation, 'status.allocation');
  } else {
    checkAllocation(findings, allocation, requestNamesOf(next.spec.devices), 'status.allocation');
  }
}

function deviceId({ device, driver, pool, shareID }: AllocatedDeviceStatus | DeviceRequestAllocationResult): string {
  return `${driver}/${pool}/${device}${shareID === undefined ? '' : `/${shareID}`}`;
}

function checkAllocation(findings: Findings, allocation: AllocationResult, names: RequestNames, path: string): void {
  const { config, results } = allocation.devices ?? {};
  checkList(findings, results, resultsMax, `${path}.devices.results`, (_findings, result, at) => {
    checkRequestReference(findings, result.request, names, `${at}.request`);
    checkCsiDriverName(findings, result.driver, `${at}.driver`);
    checkPoolName(findings, result.pool, `${at}.pool`);
    checkDnsLabel(findings, result.device, `${at}.device`);
    checkBindingConditions(findings, result, at);
    checkTolerations(findings, result.tolerations, `${at}.tolerations`);
    checkShareId(findings, result.shareID, `${at}.shareID`);
  });
  // Those of the claim and those of its class.
  checkList(findings, config, 2 * configsMax, `${path}.devices.config`, (_findings, each, at) => {
    checkOneOf(findings, each.source, ['FromClaim', 'FromClass'], `${at}.source`);
    checkRequestReferences(findings, each.requests, names, `${at}.requests`);
    checkConfiguration(findings, each, at);
  });
  if (allocation.nodeSelector !== undefined) {
    checkNodeSelector(findings, allocation.nodeSelector, `${path}.nodeSelector`);
  }
}

function checkDeviceStatus(
  findings: Findings,
  device: AllocatedDeviceStatus,
  allocated: ReadonlySet<string>,
  path: string,
): void {
  checkCsiDriverName(findings, device.driver, `${path}.driver`);
  checkPoolName(findings, device.pool, `${path}.pool`);
  checkDnsLabel(findings, device.device, `${path}.device`);
  checkShareId(findings, device.shareID, `${path}.shareID`);
  const id = deviceId(device);
  if (!allocated.has(id)) findings.push(invalid(path, id, 'must be an allocated device in the claim'));
  const conditions = device.conditions ?? [];
  if (conditions.length > conditionsMax) {
    findings.push(tooMany(`${path}.conditions`, conditions.length, conditionsMax));
  }
  checkConditions(findings, conditions, `${path}.conditions`);
  if (device.data !== undefined) checkRawObject(findings, device.data, `${path}.data`, dataLengthMax);
  if (device.networkData !== undefined) checkNetworkData(findings, device.networkData, `${path}.networkData`);
}

function checkNetworkData(findings: Findings, data: NetworkDeviceData, path: string): void {
  if ((data.interfaceName ?? '').length > interfaceNameLengthMax) {
    findings.push(tooLong(`${path}.interfaceName`, '', interfaceNameLengthMax));
  }
  if ((data.hardwareAddress ?? '').length > hardwareAddressLengthMax) {
    findings.push(tooLong(`${path}.hardwareAddress`, '', hardwareAddressLengthMax));
  }
  const check = (_findings: Findings, address: string, at: string): void => {
    if (parseCidr(address) !== undefined) return;
    const detail = 'must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)';
    findings.push(invalid(at, address, detail));
  };
  checkSet(findings, data.ips, addressesMax, `${path}.ips`, check, (address) => address);
}
