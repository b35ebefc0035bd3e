// The rules that a place in a schema has for its values (x-kubernetes-validations), compiled.
import type { JSONSchemaProps, ValidationRule } from '@wherry/api';
import { type Compiled, type Declaration, declareSchema, kubernetesEnvironment, optionalOf } from '@wherry/cel';

export interface CompiledRule {
  readonly rule: ValidationRule;
  readonly condition: Compiled;
  /** What tells why a value is wrong. */
  readonly message: Compiled | undefined;
  /** Compares with what was before. */
  readonly isTransition: boolean;
}

export interface CompiledRules {
  readonly declaration: Declaration;
  readonly rules: readonly CompiledRule[];
}

/** @returns undefined if values of this schema cannot be seen by expressions */
export function compileRules(schema: JSONSchemaProps, isRoot: boolean): CompiledRules | undefined {
  const isResource = isRoot || schema['x-kubernetes-embedded-resource'] === true;
  const declaration = declareSchema(schema as Parameters<typeof declareSchema>[0], 'selfType', isResource);
  if (declaration === undefined) return undefined;
  const { type } = declaration;
  const plain = kubernetesEnvironment({ self: type, oldSelf: type });
  const optional = kubernetesEnvironment({ self: type, oldSelf: optionalOf(type) });
  const rules = (schema['x-kubernetes-validations'] ?? []).map((rule): CompiledRule => {
    const environment = rule.optionalOldSelf === true ? optional : plain;
    const condition = environment.compile(rule.rule);
    return {
      rule,
      condition,
      message: rule.messageExpression ? environment.compile(rule.messageExpression) : undefined,
      isTransition: namesOldSelf(condition),
    };
  });
  return { declaration, rules };
}

function namesOldSelf(compiled: Compiled): boolean {
  if ('refusal' in compiled) return false;
  for (const part of compiled.program.checked.types.keys()) {
    if (part.kind === 'identifier' && part.name === 'oldSelf') return true;
  }
  return false;
}
