// An update may keep an invalid value that the stored object has. Otherwise an object that was stored before a rule
// existed could not lose its finalizers.
// Upstream has an option for each such rule, as in pkg/api/pod/util.go, GetValidationOptionsFromPodSpecAndMeta.
import { type ApiObject, fieldErrorText } from '@wherry/api';
import type { Strategy, UpdateStrategy } from './strategy.ts';

/** Drops the errors of an update, also of a subresource, that a create of the stored object has too. */
export function withRatcheting<T extends ApiObject>(strategy: Strategy<T>): Strategy<T> {
  const ratcheted = (rules: Pick<UpdateStrategy<T>, 'validateUpdate'>): UpdateStrategy<T>['validateUpdate'] => {
    return (next, old, context) => {
      const errors = rules.validateUpdate(next, old, context);
      if (errors.length === 0) return errors;
      const stored = new Set(strategy.validate(old, context).map(fieldErrorText));
      return errors.filter((error) => !stored.has(fieldErrorText(error)));
    };
  };
  const subresources: Record<string, UpdateStrategy<T>> = {};
  for (const [name, rules] of Object.entries(strategy.subresources ?? {})) {
    subresources[name] = { ...rules, validateUpdate: ratcheted(rules) };
  }
  return { ...strategy, validateUpdate: ratcheted(strategy), subresources };
}
