// Upstream: pkg/apis/resource/validation/validation.go, validateDeviceBindingParameters.

import { duplicate, type ErrorList, invalid } from '../validation/errors.ts';
import { validateQualifiedName } from '../validation/fields.ts';
import { validateList } from './lists.ts';

const CONDITIONS_MAX = 4;

interface BindingConditions {
  readonly bindingConditions?: readonly string[];
  readonly bindingFailureConditions?: readonly string[];
}

/** A device has both `bindingConditions` and `bindingFailureConditions` or neither, and they do not overlap. */
export function validateBindingConditions(errors: ErrorList, device: BindingConditions, path: string): void {
  const { bindingConditions: conditions = [], bindingFailureConditions: failures = [] } = device;
  const conditionsPath = `${path}.bindingConditions`;
  const failuresPath = `${path}.bindingFailureConditions`;
  validateList(errors, conditions, CONDITIONS_MAX, conditionsPath, validateQualifiedName);
  validateList(errors, failures, CONDITIONS_MAX, failuresPath, validateQualifiedName);
  validateDuplicates(errors, conditions, conditionsPath);
  for (const [index, condition] of failures.entries()) {
    if (failures.indexOf(condition) < index) {
      errors.push(duplicate(`${failuresPath}[${index}]`, condition));
    }
    if (conditions.includes(condition)) {
      const detail = 'bindingFailureConditions must not overlap with bindingConditions';
      errors.push(invalid(`${failuresPath}[${index}]`, condition, detail));
    }
  }
  if (conditions.length === 0 && failures.length > 0) {
    errors.push(invalid(conditionsPath, conditions, 'bindingConditions are required to use bindingFailureConditions'));
  }
  if (failures.length === 0 && conditions.length > 0) {
    errors.push(invalid(failuresPath, failures, 'bindingFailureConditions are required to use bindingConditions'));
  }
}

function validateDuplicates(errors: ErrorList, names: readonly string[], path: string): void {
  for (const [index, name] of names.entries()) {
    if (names.indexOf(name) < index) {
      errors.push(duplicate(`${path}[${index}]`, name));
    }
  }
}
