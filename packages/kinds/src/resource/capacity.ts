// How much of a device's capacity a request may take where several share the device.
import type { CapacityRequestPolicy, DeviceCapacity } from '@wherry/api';
import { duplicate, type Findings, forbidden, invalid, required, tooMany } from '../validation/errors.ts';
import { compareQuantities, isMultipleOf, isPositiveQuantity, quantityNumber } from '../validation/quantities.ts';

type Range = NonNullable<CapacityRequestPolicy['validRange']>;

const valuesMax = 10;

export function checkCapacity(findings: Findings, capacity: DeviceCapacity, isShared: boolean, path: string): void {
  const { requestPolicy: policy, value } = capacity;
  if (policy === undefined) return;
  const at = `${path}.requestPolicy`;
  if (!isShared) {
    findings.push(forbidden(at, 'allowMultipleAllocations must be true'));
    return;
  }
  const { default: usual, validRange, validValues = [] } = policy;
  if (validValues.length > 0 && validRange !== undefined) {
    const detail =
      'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time';
    findings.push(forbidden(at, detail));
  } else if (validValues.length > 0) {
    if (usual === undefined) findings.push(required(`${at}.default`, 'required when validValues is defined'));
    else checkValues(findings, validValues, usual, value, `${at}.validValues`);
  } else if (validRange !== undefined) {
    if (usual === undefined) findings.push(required(`${at}.default`, 'required when validRange is defined'));
    else checkRange(findings, validRange, usual, value, `${at}.validRange`);
  }
}

function checkValues(findings: Findings, values: readonly string[], usual: string, whole: string, path: string): void {
  for (const [index, value] of values.entries()) {
    const before = values[index - 1];
    if (before !== undefined && compareQuantities(before, value) > 0) {
      findings.push(invalid(`${path}[${index}]`, value, 'values must be sorted in ascending order'));
    }
  }
  if (values.length > valuesMax) {
    findings.push(tooMany(path, values.length, valuesMax));
    return;
  }
  for (const [index, value] of values.entries()) {
    if (compareQuantities(value, whole) > 0) {
      findings.push(invalid(`${path}[${index}]`, value, `option is larger than capacity value: ${whole}`));
    }
  }
  for (const [index, value] of values.entries()) {
    const isRepeated = values.slice(0, index).some((earlier) => compareQuantities(earlier, value) === 0);
    if (isRepeated) findings.push(duplicate(`${path}[${index}]`, quantityNumber(value)));
  }
  if (!values.some((value) => compareQuantities(value, usual) === 0)) {
    findings.push(invalid(path, usual, 'default value is not valid according to the requestPolicy'));
  }
}

function checkRange(findings: Findings, range: Range, usual: string, whole: string, path: string): void {
  const { max, min, step } = range;
  if (min === undefined) {
    findings.push(required(`${path}.min`, 'required when validRange is defined'));
    return;
  }
  const refuse = (field: string, value: string, detail: string): void => {
    findings.push(invalid(`${path}.${field}`, value, detail));
  };
  const isLess = (left: string, right: string): boolean => compareQuantities(left, right) < 0;
  if (isLess(whole, min)) refuse('min', min, `min is larger than capacity value: ${whole}`);
  if (isLess(usual, min)) refuse('default', usual, `default is less than min: ${min}`);
  if (max !== undefined) {
    if (isLess(max, min)) refuse('max', min, `min is larger than max: ${max}`);
    if (isLess(whole, max)) refuse('max', max, `max is larger than capacity value: ${whole}`);
    if (isLess(max, usual)) refuse('default', usual, `default is more than max: ${max}`);
  }
  if (step === undefined) return;
  if (!isPositiveQuantity(step)) {
    refuse('step', step, 'must be greater than zero');
    return;
  }
  for (const value of max === undefined ? [usual] : [usual, max]) {
    const above = `${quantityNumber(value) - quantityNumber(min)}`;
    if (!isMultipleOf(above, step))
      refuse('step', value, `value is not a multiple of a given step (${step}) from (${min})`);
  }
}
