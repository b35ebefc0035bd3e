// The Common Expression Language as Kubernetes uses it.
//
// The problem. Users write expressions in CRDs and admission policies, and the API server runs them on its one thread.
// Clients see each error of the checker.
//
// The idea. An expression is parsed, checked and given an estimated cost once, and then turned into closures. Each step
// of an evaluation is charged to a budget.
//
// The invariant. An evaluation ends with a value or with upstream's error, within its budget. No expression can catch
// an exceeded budget.
//
// Upstream: cel-go, and k8s.io/apiserver/pkg/cel.

export { estimateCost } from './cost/estimate.ts';
export { cachedPattern, patternProblem, SEARCH_STEPS_MAX } from './functions/patterns.ts';
export * from './kubernetes/admission.ts';
export * from './kubernetes/authorizer.ts';
export * from './kubernetes/devices.ts';
export { kubernetesEnvironment } from './kubernetes/environment.ts';
export { APPLY_CONFIGURATION, JSON_PATCHES } from './kubernetes/mutation.ts';
export { namespaceValue } from './kubernetes/namespace-value.ts';
export * from './kubernetes/run.ts';
export type { Compiled, Environment } from './program/environment.ts';
export type { Declaration, Schema } from './schema/declaration.ts';
export { declareSchema, sizeMaxAt } from './schema/declaration.ts';
export { isIdentifier } from './schema/escaping.ts';
export { fromJson } from './schema/json.ts';
export { Misnamed, NotJson, toJson } from './schema/to-json.ts';
export { BOOL, DYN, listOf, mapOf, NULL, objectType, optionalOf, STRING, type Type } from './types/type.ts';
export { Optional, type Value } from './values/value.ts';
