import type { MatchCondition, MatchResources, ObjectMeta, ParamKind, Variable } from '@wherry/api';
import {
  admissionEnvironment,
  type Condition,
  compileTo,
  DYN,
  type Environment,
  type Expression,
  type Type,
} from '@wherry/cel';
import { compileConditions } from '../matching/compiled-conditions.ts';
import { compileSelectors, type Selectors } from '../matching/selectors.ts';

/** The fields that validating and mutating policies share. */
export interface PolicyObject {
  readonly metadata?: ObjectMeta;
  readonly spec?: {
    readonly failurePolicy?: string;
    readonly matchConditions?: readonly MatchCondition[];
    readonly matchConstraints?: MatchResources;
    readonly paramKind?: ParamKind;
    readonly variables?: readonly Variable[];
  };
}

/** A policy with its selectors and expressions compiled. */
export interface CompiledPolicy extends Selectors {
  readonly name: string;
  readonly ignoresFailures: boolean;
  readonly paramKind: ParamKind | undefined;
  readonly constraints: MatchResources | undefined;
  readonly conditions: readonly Condition[];
  readonly variables: ReadonlyMap<string, Expression>;
}

type EnvironmentOptions = NonNullable<Parameters<typeof admissionEnvironment>[0]>;

/** @returns the policy, and the options for the CEL environment of its remaining expressions */
export function compilePolicy(
  { metadata, spec = {} }: PolicyObject,
  options: EnvironmentOptions = {},
): { readonly policy: CompiledPolicy; readonly environmentOptions: EnvironmentOptions } {
  const { failurePolicy, paramKind, matchConstraints: constraints } = spec;
  const params = paramKind === undefined ? {} : { params: DYN };
  const types = new Map<string, Type>();
  const environmentOptions = { ...options, ...params, variables: types };
  const variables = new Map<string, Expression>();
  for (const { name, expression } of spec.variables ?? []) {
    const variable = compile(admissionEnvironment({ ...environmentOptions, authorizer: true }), expression, []);
    types.set(name, 'program' in variable.compiled ? variable.compiled.program.type : DYN);
    variables.set(name, variable);
  }
  const policy = {
    name: metadata?.name ?? '',
    ignoresFailures: failurePolicy === 'Ignore',
    paramKind,
    constraints,
    ...compileSelectors(constraints),
    conditions: compileConditions(spec.matchConditions, admissionEnvironment({ ...params, authorizer: true })),
    variables,
  };
  return { policy, environmentOptions };
}

export const compile = (environment: Environment, source: string, wanted: readonly Type[]): Expression => ({
  source,
  compiled: compileTo(environment, source, wanted),
});
