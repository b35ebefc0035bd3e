// The `requestPolicy` of a device's capacity: how much one request may consume of a shared device.
// Upstream: pkg/apis/resource/validation/validation.go, validateRequestPolicy.
import type { CapacityRequestPolicy, DeviceCapacity } from '@wherry/api';
import { duplicate, type ErrorList, forbidden, invalid, required, tooMany } from '../validation/errors.ts';
import { compareQuantities, isMultipleOf, isPositiveQuantity, quantityNumber } from '../validation/quantities.ts';

type Range = NonNullable<CapacityRequestPolicy['validRange']>;

const VALUES_MAX = 10;

export function validateCapacity(errors: ErrorList, capacity: DeviceCapacity, isShared: boolean, path: string): void {
  const { requestPolicy: policy, value } = capacity;
  if (policy === undefined) {
    return;
  }
  const at = `${path}.requestPolicy`;
  if (!isShared) {
    errors.push(forbidden(at, 'allowMultipleAllocations must be true'));
    return;
  }
  const { default: defaultValue, validRange, validValues = [] } = policy;
  if (validValues.length > 0 && validRange !== undefined) {
    const detail =
      'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time';
    errors.push(forbidden(at, detail));
  } else if (validValues.length > 0) {
    if (defaultValue === undefined) {
      errors.push(required(`${at}.default`, 'required when validValues is defined'));
    } else {
      validateValues(errors, validValues, defaultValue, value, `${at}.validValues`);
    }
  } else if (validRange !== undefined) {
    if (defaultValue === undefined) {
      errors.push(required(`${at}.default`, 'required when validRange is defined'));
    } else {
      validateRange(errors, validRange, defaultValue, value, `${at}.validRange`);
    }
  }
}

function validateValues(
  errors: ErrorList,
  values: readonly string[],
  defaultValue: string,
  total: string,
  path: string,
): void {
  for (const [index, value] of values.entries()) {
    const before = values[index - 1];
    if (before !== undefined && compareQuantities(before, value) > 0) {
      errors.push(invalid(`${path}[${index}]`, value, 'values must be sorted in ascending order'));
    }
  }
  if (values.length > VALUES_MAX) {
    errors.push(tooMany(path, values.length, VALUES_MAX));
    return;
  }
  for (const [index, value] of values.entries()) {
    if (compareQuantities(value, total) > 0) {
      errors.push(invalid(`${path}[${index}]`, value, `option is larger than capacity value: ${total}`));
    }
  }
  for (const [index, value] of values.entries()) {
    const isRepeated = values.slice(0, index).some((earlier) => compareQuantities(earlier, value) === 0);
    if (isRepeated) {
      errors.push(duplicate(`${path}[${index}]`, quantityNumber(value)));
    }
  }
  if (!values.some((value) => compareQuantities(value, defaultValue) === 0)) {
    errors.push(invalid(path, defaultValue, 'default value is not valid according to the requestPolicy'));
  }
}

function validateRange(errors: ErrorList, range: Range, defaultValue: string, total: string, path: string): void {
  const { max, min, step } = range;
  if (min === undefined) {
    errors.push(required(`${path}.min`, 'required when validRange is defined'));
    return;
  }
  const addError = (field: string, value: string, detail: string): void => {
    errors.push(invalid(`${path}.${field}`, value, detail));
  };
  const isLess = (left: string, right: string): boolean => compareQuantities(left, right) < 0;
  if (isLess(total, min)) {
    addError('min', min, `min is larger than capacity value: ${total}`);
  }
  if (isLess(defaultValue, min)) {
    addError('default', defaultValue, `default is less than min: ${min}`);
  }
  if (max !== undefined) {
    if (isLess(max, min)) {
      addError('max', min, `min is larger than max: ${max}`);
    }
    if (isLess(total, max)) {
      addError('max', max, `max is larger than capacity value: ${total}`);
    }
    if (isLess(max, defaultValue)) {
      addError('default', defaultValue, `default is more than max: ${max}`);
    }
  }
  if (step === undefined) {
    return;
  }
  if (!isPositiveQuantity(step)) {
    addError('step', step, 'must be greater than zero');
    return;
  }
  for (const value of max === undefined ? [defaultValue] : [defaultValue, max]) {
    const above = `${quantityNumber(value) - quantityNumber(min)}`;
    if (!isMultipleOf(above, step)) {
      addError('step', value, `value is not a multiple of a given step (${step}) from (${min})`);
    }
  }
}
