// Upstream: pkg/apis/admissionregistration/validation/validation.go, validateMutation.

import type { Mutation } from '@wherry/api';
import { APPLY_CONFIGURATION, JSON_PATCHES } from '@wherry/cel';
import { type ErrorList, invalid, required } from '../validation/errors.ts';
import { validateRequired, validateSupported } from '../validation/fields.ts';
import { type PolicyExpressions, validateExpression } from './expressions.ts';

/** Each patch type has the field that holds its expression, and the type of the expression's result. */
const patchFields = {
  ApplyConfiguration: { field: 'applyConfiguration', resultType: APPLY_CONFIGURATION },
  JSONPatch: { field: 'jsonPatch', resultType: JSON_PATCHES },
} as const;
const patchTypes = Object.keys(patchFields);

export function validateMutations(errors: ErrorList, mutations: readonly Mutation[], context: PolicyExpressions): void {
  for (const [index, mutation] of mutations.entries()) {
    validateMutation(errors, mutation, context, `spec.mutations[${index}]`);
  }
}

function validateMutation(errors: ErrorList, mutation: Mutation, context: PolicyExpressions, path: string): void {
  const { patchType } = mutation;
  if (!validateRequired(errors, patchType, `${path}.patchType`)) {
    return;
  }
  validateSupported(errors, patchType, patchTypes, `${path}.patchType`);
  // Upstream reports the missing field before the superfluous one.
  const ordered = Object.entries(patchFields).sort(([type]) => (type === patchType ? -1 : 1));
  for (const [type, { field, resultType }] of ordered) {
    const at = `${path}.${field}`;
    const patch = mutation[field];
    if (type !== patchType) {
      if (patch === undefined || !patchTypes.includes(patchType)) {
        continue;
      }
      errors.push(invalid(at, `{${field}}`, `must not be specified when patchType is ${patchType}`));
    } else if (patch === undefined) {
      errors.push(required(at, `must be specified when patchType is ${patchType}`));
    } else if (validateRequired(errors, (patch.expression ?? '').trim(), `${at}.expression`)) {
      const use = { resultTypes: [resultType], isMutation: true };
      validateExpression(errors, patch.expression ?? '', use, context, `${at}.expression`);
    }
  }
}
