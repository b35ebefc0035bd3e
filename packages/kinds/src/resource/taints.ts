import type { DeviceTaint, DeviceTaintSelector } from '@wherry/api';
import { checkCsiDriverName } from '../core/volume/sources.ts';
import { checkDnsLabel, checkDnsSubdomain, checkLabelName, checkName, checkOneOf } from '../validation/common.ts';
import type { Findings } from '../validation/errors.ts';
import { labelValue } from '../validation/names.ts';
import { checkSelectors, taintEffects } from './claim-spec.ts';
import { checkPoolName } from './names.ts';

export function checkTaint(findings: Findings, taint: DeviceTaint, path: string): void {
  checkLabelName(findings, taint.key, `${path}.key`);
  if (taint.value) checkName(findings, labelValue, taint.value, `${path}.value`);
  checkOneOf(findings, taint.effect, taintEffects, `${path}.effect`);
}

/** Which devices a taint is for: everything that is said must be true of them. */
export function checkTaintSelector(findings: Findings, selector: DeviceTaintSelector, path: string): void {
  const { device, deviceClassName, driver, pool, selectors } = selector;
  if (deviceClassName !== undefined) checkDnsSubdomain(findings, deviceClassName, `${path}.deviceClassName`);
  if (driver !== undefined) checkCsiDriverName(findings, driver, `${path}.driver`);
  if (pool !== undefined) checkPoolName(findings, pool, `${path}.pool`);
  if (device !== undefined) checkDnsLabel(findings, device, `${path}.device`);
  checkSelectors(findings, selectors, `${path}.selectors`);
}

/** How long a taint is tolerated counts from when it was added. */
export function dated(taint: DeviceTaint, now: string): DeviceTaint {
  return taint.timeAdded === undefined ? { ...taint, timeAdded: now } : taint;
}
