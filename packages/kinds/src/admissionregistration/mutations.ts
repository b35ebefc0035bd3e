import type { Mutation } from '@wherry/api';
import { APPLY_CONFIGURATION, JSON_PATCHES } from '@wherry/cel';
import { checkRequired, checkSupported } from '../validation/common.ts';
import { type Findings, invalid, required } from '../validation/errors.ts';
import { checkMutationExpression, type PolicyExpressions } from './expressions.ts';

/** Each way to change an object has a field of its own, and an expression that makes something else. */
const ways = {
  ApplyConfiguration: { field: 'applyConfiguration', made: APPLY_CONFIGURATION },
  JSONPatch: { field: 'jsonPatch', made: JSON_PATCHES },
} as const;
const patchTypes = Object.keys(ways);

export function checkMutations(findings: Findings, mutations: readonly Mutation[], context: PolicyExpressions): void {
  for (const [index, mutation] of mutations.entries())
    checkMutation(findings, mutation, context, `spec.mutations[${index}]`);
}

function checkMutation(findings: Findings, mutation: Mutation, context: PolicyExpressions, path: string): void {
  const { patchType } = mutation;
  if (!checkRequired(findings, patchType, `${path}.patchType`)) return;
  checkSupported(findings, patchType, patchTypes, `${path}.patchType`);
  // What is missing is told before what is too much.
  const ordered = Object.entries(ways).sort(([type]) => (type === patchType ? -1 : 1));
  for (const [type, { field, made }] of ordered) {
    const at = `${path}.${field}`;
    const stated = mutation[field];
    if (type !== patchType) {
      if (stated === undefined || !patchTypes.includes(patchType)) continue;
      findings.push(invalid(at, `{${field}}`, `must not be specified when patchType is ${patchType}`));
    } else if (stated === undefined) {
      findings.push(required(at, `must be specified when patchType is ${patchType}`));
    } else if (checkRequired(findings, (stated.expression ?? '').trim(), `${at}.expression`)) {
      checkMutationExpression(findings, stated.expression ?? '', made, context, `${at}.expression`);
    }
  }
}
