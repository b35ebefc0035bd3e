// Validators that many kinds share. Each appends to `errors`; those that return a boolean return whether the value is
// valid.

import { type LabelSelector, labelSelectorErrors } from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import type { ValueSchema } from './equality.ts';
import { type ErrorList, invalid, notSupported, required, tooLong } from './errors.ts';
import {
  dns1123Label,
  dns1123Subdomain,
  labelValue,
  type NameRule,
  percent,
  portName,
  portNumber,
  qualifiedName,
} from './names.ts';

export type StringMap = Readonly<Record<string, string>>;

export const ANNOTATIONS_SIZE_BYTES_MAX = 256 * 1024;
export const NOT_NEGATIVE = 'must be greater than or equal to 0';
export const NOT_POSITIVE = 'must be greater than zero';
export const FIELD_IS_IMMUTABLE = 'field is immutable';

/** Appends one error for each message that `rule` returns. */
export function validateWith(errors: ErrorList, rule: NameRule, value: string, path: string): boolean {
  const messages = rule(value);
  for (const message of messages) {
    errors.push(invalid(path, value, message));
  }
  return messages.length === 0;
}

export function validateDnsLabel(errors: ErrorList, value: string, path: string): boolean {
  return validateWith(errors, dns1123Label, value, path);
}

export function validateDnsSubdomain(errors: ErrorList, value: string, path: string): boolean {
  return validateWith(errors, dns1123Subdomain, value, path);
}

export function validateQualifiedName(errors: ErrorList, value: string, path: string): boolean {
  return validateWith(errors, qualifiedName, value, path);
}

export function validateRequired(errors: ErrorList, value: string | undefined, path: string, detail = ''): boolean {
  if (value !== undefined && value !== '') {
    return true;
  }
  errors.push(required(path, detail));
  return false;
}

/** A required enum: an absent or empty value is `Required`, any other outside `allowed` is `Unsupported`. */
export function validateOneOf(
  errors: ErrorList,
  value: string | undefined,
  allowed: readonly string[],
  path: string,
): boolean {
  if (!validateRequired(errors, value, path)) {
    return false;
  }
  return validateSupported(errors, value, allowed, path);
}

/** An optional enum: see {@link validateOneOf}. */
export function validateSupported(
  errors: ErrorList,
  value: string | undefined,
  allowed: readonly string[],
  path: string,
): boolean {
  if (value === undefined || allowed.includes(value)) {
    return true;
  }
  errors.push(notSupported(path, value, allowed));
  return false;
}

export function validateNonNegative(errors: ErrorList, value: number | bigint | undefined, path: string): boolean {
  if (value === undefined || value >= 0) {
    return true;
  }
  errors.push(invalid(path, value, NOT_NEGATIVE));
  return false;
}

export function inclusiveRange(low: number, high: number): string {
  return `must be between ${low} and ${high}, inclusive`;
}

export function validateRange(
  errors: ErrorList,
  value: number | undefined,
  low: number,
  high: number,
  path: string,
): boolean {
  if (value === undefined || (value >= low && value <= high)) {
    return true;
  }
  errors.push(invalid(path, value, inclusiveRange(low, high)));
  return false;
}

export function validateImmutable<T>(
  errors: ErrorList,
  schema: ValueSchema<T>,
  next: NoInfer<T> | null | undefined,
  old: NoInfer<T> | null | undefined,
  path: string,
): boolean {
  if (schema.equal(next, old)) {
    return true;
  }
  errors.push(invalid(path, next, FIELD_IS_IMMUTABLE));
  return false;
}

export function validatePortNumber(errors: ErrorList, port: number, path: string): boolean {
  const messages = portNumber(port);
  for (const message of messages) {
    errors.push(invalid(path, port, message));
  }
  return messages.length === 0;
}

export function validatePortNumberOrName(errors: ErrorList, port: number | string | undefined, path: string): boolean {
  if (typeof port === 'string') {
    return validateWith(errors, portName, port, path);
  }
  return validatePortNumber(errors, port ?? 0, path);
}

export function validateLabels(errors: ErrorList, labels: StringMap | undefined, path: string): void {
  for (const key in labels) {
    validateQualifiedName(errors, key, path);
    validateWith(errors, labelValue, labels[key] ?? '', path);
  }
}

export function validateAnnotations(errors: ErrorList, annotations: StringMap | undefined, path: string): void {
  let sizeBytes = 0;
  for (const key in annotations) {
    for (const message of qualifiedName(key.toLowerCase())) {
      errors.push(invalid(path, key, message));
    }
    sizeBytes += utf8Length(key) + utf8Length(annotations[key] ?? '');
  }
  if (sizeBytes > ANNOTATIONS_SIZE_BYTES_MAX) {
    errors.push(tooLong(path, ANNOTATIONS_SIZE_BYTES_MAX));
  }
}

/** The annotations that a pod passes to the signer of its certificate. */
export function validateUserAnnotations(errors: ErrorList, annotations: StringMap | undefined, path: string): void {
  validateAnnotations(errors, annotations, path);
  for (const key in annotations) {
    if (key.includes('/')) {
      continue;
    }
    errors.push(invalid(path, key.toLowerCase(), 'must be a domain-prefixed key (such as "acme.io/foo")'));
  }
}

export function validateLabelSelector(errors: ErrorList, selector: LabelSelector | undefined, path: string): void {
  if (selector !== undefined) {
    errors.push(...labelSelectorErrors(selector, path));
  }
}

/** A selector with neither labels nor expressions matches everything, so most workloads reject it. */
export function isEmptySelector(selector: LabelSelector): boolean {
  return Object.keys(selector.matchLabels ?? {}).length + (selector.matchExpressions ?? []).length === 0;
}

/** An IntOrString: a non-negative count, or a percentage such as "50%". */
export function validateCountOrPercent(errors: ErrorList, value: number | string | undefined, path: string): boolean {
  if (value === undefined) {
    return true;
  }
  if (typeof value === 'string') {
    return validateWith(errors, percent, value, path);
  }
  return validateNonNegative(errors, value, path);
}

export function validateAtMostAllPercent(errors: ErrorList, value: number | string | undefined, path: string): void {
  if (typeof value !== 'string' || percent(value).length > 0) {
    return;
  }
  if (Number.parseInt(value, 10) > 100) {
    errors.push(invalid(path, value, 'must not be greater than 100%'));
  }
}

/** The count, or the number before '%'; 0 if the value is neither. */
export function countOrPercentNumber(value: number | string | undefined): number {
  if (typeof value === 'number') {
    return value;
  }
  return value === undefined || percent(value).length > 0 ? 0 : Number.parseInt(value, 10);
}

/** Validates `status.collisionCount`, which may only grow. */
export function validateNotDecremented(
  errors: ErrorList,
  next: number | undefined,
  old: number | undefined,
  path: string,
): void {
  const decremented = old !== undefined && (next === undefined || next < old);
  if (decremented) {
    errors.push(invalid(path, next ?? 0, 'cannot be decremented'));
  }
}
