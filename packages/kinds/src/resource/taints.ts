// Upstream: pkg/apis/resource/validation/validation.go, validateDeviceTaint.
import type { DeviceTaint, DeviceTaintSelector } from '@wherry/api';
import { validateCsiDriverName } from '../core/volume/sources.ts';
import type { ErrorList } from '../validation/errors.ts';
import { validateDnsLabel, validateOneOf, validateQualifiedName, validateWith } from '../validation/fields.ts';
import { labelValue } from '../validation/names.ts';
import { taintEffects } from './claim-spec.ts';
import { validatePoolName } from './names.ts';

export function validateTaint(errors: ErrorList, taint: DeviceTaint, path: string): void {
  validateQualifiedName(errors, taint.key, `${path}.key`);
  if (taint.value) {
    validateWith(errors, labelValue, taint.value, `${path}.value`);
  }
  validateOneOf(errors, taint.effect, taintEffects, `${path}.effect`);
}

/** Validates the selector of a DeviceTaintRule. Each of its fields is optional. */
export function validateTaintSelector(errors: ErrorList, selector: DeviceTaintSelector, path: string): void {
  const { device, driver, pool } = selector;
  if (driver !== undefined) {
    validateCsiDriverName(errors, driver, `${path}.driver`);
  }
  if (pool !== undefined) {
    validatePoolName(errors, pool, `${path}.pool`);
  }
  if (device !== undefined) {
    validateDnsLabel(errors, device, `${path}.device`);
  }
}

/** Defaults `timeAdded`, from which `tolerationSeconds` counts. */
export function withTimeAdded(taint: DeviceTaint, now: string): DeviceTaint {
  return taint.timeAdded === undefined ? { ...taint, timeAdded: now } : taint;
}
