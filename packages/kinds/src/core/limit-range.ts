// Upstream: pkg/apis/core/validation/validation.go, ValidateLimitRange.
import type { LimitRange, LimitRangeItem } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { defineStrategy } from '../strategy/define.ts';
import { duplicate, type ErrorList, forbidden, invalid, required } from '../validation/errors.ts';
import { validateWith } from '../validation/fields.ts';
import { qualifiedName } from '../validation/names.ts';
import { compareQuantities, quantityNumber } from '../validation/quantities.ts';
import {
  isOvercommitAllowed,
  validateContainerResourceName,
  validateResourceName,
} from '../validation/resource-names.ts';

const standardTypes = new Set(['Pod', 'Container', 'PersistentVolumeClaim']);

export const limitRangeStrategy = defineStrategy<LimitRange>({
  allowCreateOnUpdate: true,
  // LimitRange is the only kind whose name is optional.
  prepareForCreate: (range, { uuid }) =>
    range.metadata?.name ? range : { ...range, metadata: { ...range.metadata, name: uuid } },
  validateObject: (errors, range) => {
    const seen = new Set<string>();
    for (const [index, item] of (range.spec?.limits ?? []).entries()) {
      const at = `spec.limits[${index}]`;
      validateType(errors, item.type, `${at}.type`);
      if (seen.has(item.type)) {
        errors.push(duplicate(`${at}.type`, item.type));
      }
      seen.add(item.type);
      validateItem(errors, item, at);
    }
  },
});

function validateType(errors: ErrorList, type: string, path: string): void {
  if (!validateWith(errors, qualifiedName, type, path)) {
    return;
  }
  if (!type.includes('/') && !standardTypes.has(type)) {
    errors.push(invalid(path, type, 'must be a standard limit type or fully qualified'));
  }
}

function validateItem(errors: ErrorList, item: LimitRangeItem, path: string): void {
  const names = new Set<string>();
  const validateNames = (field: 'max' | 'min' | 'default' | 'defaultRequest' | 'maxLimitRequestRatio'): void => {
    for (const name in item[field]) {
      const at = `${path}.${field}[${name}]`;
      if (item.type === 'Pod' || item.type === 'Container') {
        validateContainerResourceName(errors, name, at);
      } else {
        validateResourceName(errors, name, at);
      }
      names.add(name);
    }
  };
  validateNames('max');
  validateNames('min');
  if (item.type === 'Pod') {
    for (const field of ['default', 'defaultRequest'] as const) {
      if (Object.keys(item[field] ?? {}).length === 0) {
        continue;
      }
      errors.push(forbidden(`${path}.${field}`, "may not be specified when `type` is 'Pod'"));
    }
  } else {
    validateNames('default');
    validateNames('defaultRequest');
  }
  if (item.type === 'PersistentVolumeClaim' && !item.min?.['storage'] && !item.max?.['storage']) {
    const detail = 'either minimum or maximum storage value is required, but neither was provided';
    errors.push(required(`${path}.limits`, detail));
  }
  validateNames('maxLimitRequestRatio');
  for (const name of names) {
    validateOrder(errors, item, name, path);
  }
}

/** min ≤ defaultRequest ≤ default ≤ max, for each pair that is set. */
function validateOrder(errors: ErrorList, item: LimitRangeItem, name: string, path: string): void {
  const min = ownValue(item.min, name);
  const max = ownValue(item.max, name);
  const limit = item.type === 'Pod' ? undefined : ownValue(item.default, name);
  const request = item.type === 'Pod' ? undefined : ownValue(item.defaultRequest, name);
  const validatePair = (
    low: string | undefined,
    high: string | undefined,
    at: string,
    value: string | undefined,
    labels: readonly [string, string],
  ): void => {
    if (low === undefined || high === undefined || compareQuantities(low, high) <= 0) {
      return;
    }
    errors.push(invalid(`${path}.${at}[${name}]`, value, `${labels[0]} ${low} is greater than ${labels[1]} ${high}`));
  };
  validatePair(min, max, 'min', min, ['min value', 'max value']);
  validatePair(min, request, 'defaultRequest', request, ['min value', 'default request value']);
  validatePair(request, max, 'defaultRequest', request, ['default request value', 'max value']);
  validatePair(request, limit, 'defaultRequest', request, ['default request value', 'default limit value']);
  // As upstream, the error's value is the bound, not the default that violates it.
  validatePair(min, limit, 'default', min, ['min value', 'default value']);
  validatePair(limit, max, 'default', max, ['default value', 'max value']);
  const ratio = ownValue(item.maxLimitRequestRatio, name);
  if (ratio !== undefined && compareQuantities(ratio, '1') < 0) {
    errors.push(invalid(`${path}.maxLimitRequestRatio[${name}]`, ratio, `ratio ${ratio} is less than 1`));
  }
  if (ratio !== undefined && min !== undefined && max !== undefined) {
    const ratioMax = quantityNumber(max) / quantityNumber(min);
    if (quantityNumber(ratio) > ratioMax) {
      const detail = `ratio ${ratio} is greater than max/min = ${ratioMax.toFixed(6)}`;
      errors.push(invalid(`${path}.maxLimitRequestRatio[${name}]`, ratio, detail));
    }
  }
  const mustAgree = !isOvercommitAllowed(name) && limit !== undefined && request !== undefined;
  if (mustAgree && compareQuantities(limit, request) !== 0) {
    const detail = `default value ${limit} must equal to defaultRequest value ${request} in ${name}`;
    errors.push(invalid(`${path}.defaultRequest[${name}]`, request, detail));
  }
}
