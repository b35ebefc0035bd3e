// An update may keep an invalid value that the stored object has. Otherwise an object that was stored before a rule
// existed could not lose its finalizers.
// Upstream has an option for each such rule, as in pkg/api/pod/util.go, GetValidationOptionsFromPodSpecAndMeta.
import { type ApiObject, type FieldError, fieldErrorText } from '@wherry/api';
import { isAboutAmbiguousAddress } from '../validation/ip-format.ts';
import type { Strategy, UpdateStrategy } from './strategy.ts';

type ValidateUpdate<T extends ApiObject> = UpdateStrategy<T>['validateUpdate'];

/** Drops the errors of an update, also of a subresource, that a create of the stored object has too. */
export function withRatcheting<T extends ApiObject>(strategy: Strategy<T>): Strategy<T> {
  return withEachUpdate(strategy, (validateUpdate) => (next, old, context) => {
    const errors = validateUpdate(next, old, context);
    if (errors.length === 0) {
      return errors;
    }
    const stored = new Set(strategy.validate(old, context).map(fieldErrorText));
    return errors.filter((error) => !stored.has(fieldErrorText(error)));
  });
}

/** An ambiguous IP address or CIDR that is stored stays valid, also in the status and at another place in its list. */
export function withStoredAddressesValid<T extends ApiObject>(strategy: Strategy<T>): Strategy<T> {
  const keyOf = (error: FieldError): string => fieldErrorText(error).replace(/\[\d+\]/g, '');
  return withEachUpdate(strategy, (validateUpdate) => (next, old, context) => {
    const errors = validateUpdate(next, old, context);
    if (!errors.some(isAboutAmbiguousAddress)) {
      return errors;
    }
    const stored = new Set(validateUpdate(old, old, context).filter(isAboutAmbiguousAddress).map(keyOf));
    return errors.filter((error) => !stored.has(keyOf(error)));
  });
}

function withEachUpdate<T extends ApiObject>(
  strategy: Strategy<T>,
  wrap: (validateUpdate: ValidateUpdate<T>) => ValidateUpdate<T>,
): Strategy<T> {
  const subresources: Record<string, UpdateStrategy<T>> = {};
  for (const [name, rules] of Object.entries(strategy.subresources ?? {})) {
    subresources[name] = { ...rules, validateUpdate: wrap(rules.validateUpdate) };
  }
  return { ...strategy, validateUpdate: wrap(strategy.validateUpdate), subresources };
}
