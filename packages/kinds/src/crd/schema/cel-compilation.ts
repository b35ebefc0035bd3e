// Compiles the CEL rules (x-kubernetes-validations) of one schema node.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/compilation.go.
import type { JSONSchemaProps, ValidationRule } from '@wherry/api';
import { type Compiled, type Declaration, declareSchema, kubernetesEnvironment, optionalOf } from '@wherry/cel';

export interface CompiledRule {
  readonly rule: ValidationRule;
  readonly condition: Compiled;
  /** The compiled `messageExpression`. */
  readonly message: Compiled | undefined;
  /** A transition rule refers to `oldSelf`. */
  readonly isTransition: boolean;
}

export interface CompiledRules {
  readonly declaration: Declaration;
  readonly rules: readonly CompiledRule[];
}

/** @returns undefined if the schema has no CEL type */
export function compileRules(schema: JSONSchemaProps, isRoot: boolean): CompiledRules | undefined {
  const isResource = isRoot || schema['x-kubernetes-embedded-resource'] === true;
  const declaration = declareSchema(schema as Parameters<typeof declareSchema>[0], 'selfType', isResource);
  if (declaration === undefined) {
    return undefined;
  }
  const { type } = declaration;
  const standard = kubernetesEnvironment({ self: type, oldSelf: type });
  const optional = kubernetesEnvironment({ self: type, oldSelf: optionalOf(type) });
  const rules = (schema['x-kubernetes-validations'] ?? []).map((rule): CompiledRule => {
    const environment = rule.optionalOldSelf === true ? optional : standard;
    const condition = environment.compile(rule.rule);
    return {
      rule,
      condition,
      message: rule.messageExpression ? environment.compile(rule.messageExpression) : undefined,
      isTransition: usesOldSelf(condition),
    };
  });
  return { declaration, rules };
}

function usesOldSelf(compiled: Compiled): boolean {
  if ('error' in compiled) {
    return false;
  }
  for (const part of compiled.program.checked.types.keys()) {
    if (part.kind === 'identifier' && part.name === 'oldSelf') {
      return true;
    }
  }
  return false;
}
