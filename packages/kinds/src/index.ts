// What is specific to each kind of the API.
//
// The problem. All kinds are created, updated and deleted in the same way, but each has its own rules for what is valid
// and what may change.
//
// The idea. Those rules are one `Strategy` for each kind, which the API server's generic verbs call. A custom resource
// gets its strategy from its definition.
//
// The invariant. A strategy reads no other object, and its errors are upstream's in type, path, message and order.
//
// Read on in strategy/strategy.ts. Upstream: pkg/registry, and the validation below pkg/apis.

export { scaleStrategy } from './autoscaling/scale.ts';
export { strategyFor } from './built-in.ts';
export { converterBetween } from './conversion/convert.ts';
export { definitionToV1 } from './conversion/definition.ts';
export { validateTolerations } from './core/scheduling/constraints.ts';
export { type ClusterIpNeed, grantService, type PortNeed, serviceNeeds } from './core/service/allocation.ts';
export { type CustomResourceDecoder, customResourceDecoder } from './crd/custom-resource/decoder.ts';
export { customResourceFacts } from './crd/custom-resource/field-facts.ts';
export { parseScaleFields, readField, type ScaleFields, withField } from './crd/custom-resource/scale.ts';
export { customResourceStrategy, selectableFields } from './crd/custom-resource/strategy.ts';
export {
  CLEANUP_FINALIZER,
  type CrdCondition,
  isCrdConditionTrue,
  isCrdServed,
  nextCrdStatus,
  withCrdCondition,
} from './crd/definition/conditions.ts';
export { compareVersionPriority } from './crd/definition/version-priority.ts';
export { type CoercionMode, SchemaCoercer } from './crd/schema/pruning-defaulting.ts';
export { type StructuralSchema, toStructuralSchema } from './crd/schema/structural.ts';
export { pruningSchema } from './crd/schema/unpruned.ts';
export {
  AUTO_UPDATE,
  mandatoryLevels,
  mandatorySchemas,
  suggestedLevels,
  suggestedSchemas,
} from './flowcontrol/bootstrap-objects.ts';
export { bootstrapPolicy } from './rbac/bootstrap/policy.ts';
export { systemPriorityClasses } from './scheduling/priority-class.ts';
export { defaultStrategy } from './strategy/define.ts';
export { GatedFields } from './strategy/gated-fields.ts';
export type { Column, Strategy, StrategyContext } from './strategy/strategy.ts';
export { metadataSchema, schemaOf } from './validation/equality.ts';
export { forbidden, withErrorLimit } from './validation/errors.ts';
export { isQualifiedFinalizer } from './validation/finalizers.ts';
export { dns1123Label, dns1123Subdomain } from './validation/names.ts';
export { sameQuantity } from './validation/quantities.ts';
export { validateDomainPath } from './validation/signer-names.ts';
