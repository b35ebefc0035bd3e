import type { ValidatingAdmissionPolicy, Validation } from '@wherry/api';
import { admissionEnvironment, BOOL, type Expression, NULL, STRING } from '@wherry/cel';
import { type CompiledPolicy, compile, compilePolicy } from '../compiled-policy.ts';

export interface CompiledValidation {
  readonly rule: Expression;
  readonly message: Expression | undefined;
  readonly source: Validation;
}

export interface ValidatingPolicy extends CompiledPolicy {
  readonly validations: readonly CompiledValidation[];
  readonly annotations: readonly (Expression & { readonly key: string })[];
}

export function compileValidating(object: ValidatingAdmissionPolicy): ValidatingPolicy {
  const { policy, environmentOptions } = compilePolicy(object);
  const rules = admissionEnvironment({ ...environmentOptions, authorizer: true });
  const messages = admissionEnvironment(environmentOptions);
  return {
    ...policy,
    validations: (object.spec?.validations ?? []).map((source) => ({
      source,
      rule: compile(rules, source.expression, [BOOL]),
      message: source.messageExpression ? compile(messages, source.messageExpression, [STRING]) : undefined,
    })),
    annotations: (object.spec?.auditAnnotations ?? []).map(({ key, valueExpression }) => ({
      key,
      ...compile(rules, valueExpression, [STRING, NULL]),
    })),
  };
}
