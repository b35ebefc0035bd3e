// The Kubernetes API's types, and the rules that several components share.
//
// The problem. The scheduler, the kubelet, the controllers and the API server each decide whether a selector matches,
// or what a pod requests. If two of them disagree, a pod is placed on a node that then refuses it.
//
// The idea. The types are generated from upstream's source, and each shared rule is written once, here.
//
// The invariant. Every function is pure and synchronous. It reads no clock and does no I/O, so it gives the same answer
// in every process.
//
// Upstream: k8s.io/api, and parts of k8s.io/apimachinery.

export { applyDefaults } from './defaults/apply-defaults.ts';
export type * from './generated/types.ts';
export * from './json-path/json-path.ts';
export * from './meta/conditions.ts';
export * from './meta/default-class.ts';
export * from './meta/int-or-string.ts';
export * from './meta/objects.ts';
export * from './meta/resource.ts';
export type * from './meta/stored.ts';
export type * from './meta/table.ts';
export * from './names/names.ts';
export * from './nodes/cloud-provider.ts';
export * from './nodes/declared-features.ts';
export * from './nodes/kubelet-address.ts';
export * from './nodes/kubelet-labels.ts';
export * from './nodes/node-selector.ts';
export * from './nodes/tolerations.ts';
export * from './nodes/zone.ts';
export type { CustomKind } from './openapi/custom-kinds.ts';
export { customOpenApiV2Part, openApiV2Document } from './openapi/v2.ts';
export { customOpenApiV3Document, hashText, openApiV3Document, openApiV3Index } from './openapi/v3.ts';
export { applyJsonPatch, FailedTest, unknownOperationFields } from './patch/json-patch.ts';
export { isNestedTooDeeply, NESTING_MAX } from './patch/nesting.ts';
export { PatchError } from './patch/patch-error.ts';
export { patchMeta } from './patch/patch-meta.ts';
export { itemKind, keyOf } from './patch/strategic-lists.ts';
export {
  applyStrategicMerge,
  combineStrategicPatches,
  type MergeField,
  type PatchMeta,
} from './patch/strategic-merge.ts';
export * from './patterns/pattern-size.ts';
export { type DeviceName, ruleTaintsDevice } from './pods/device-taints.ts';
export * from './pods/effective-resources.ts';
export * from './pods/requests.ts';
export * from './pods/resource-claims.ts';
export * from './pods/restart-rules.ts';
export * from './pods/state.ts';
export * from './quantity/quantity.ts';
export * from './quota/amounts.ts';
export * from './quota/evaluators.ts';
export { scopeRequirements } from './quota/scopes.ts';
export { resources, resourceTable } from './resources/generated/table.ts';
export * from './schema/decode.ts';
export { addNullFields, dropNullLists, emptyValue, jsonKind } from './schema/go-values.ts';
export type * from './schema/nodes.ts';
export {
  holdsOmittedQuantity,
  holdsSentEmpty,
  noteSentEmpty,
  sentEmptyFields,
  wasSent,
  withoutSentEmpty,
} from './schema/sent-empty.ts';
export { equalByAmounts, withoutKeptSpellings } from './schema/spellings.ts';
export { strictJsonProblems } from './schema/strict-json.ts';
export { facts } from './schema/table.ts';
export * from './selectors/field-selector.ts';
export * from './selectors/label-selector.ts';
export * from './selectors/parse-label-selector.ts';
export * from './services/primary-slices.ts';
export * from './status/field-error.ts';
export * from './status/reasons.ts';
export * from './status/reportable.ts';
export * from './status/status-error.ts';
export * from './volumes/claims.ts';
export * from './volumes/matching.ts';
export * from './volumes/pod-references.ts';
