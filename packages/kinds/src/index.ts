export { scaleStrategy } from './autoscaling/scale.ts';
export { strategyFor } from './built-in.ts';
export { converterOf } from './conversion/convert.ts';
export { grantService, serviceNeeds } from './core/service/allocation.ts';
export { type CustomForm, customForm } from './crd/custom-resource/decoder.ts';
export { kindNode } from './crd/custom-resource/field-facts.ts';
export { readField, type ScaleFields, scaleFieldsOf, withField } from './crd/custom-resource/scale.ts';
export { customStrategy, selectableFields } from './crd/custom-resource/strategy.ts';
export {
  CLEANUP_FINALIZER,
  type Condition,
  isServed,
  isTrue,
  nextStatus,
  withCondition,
} from './crd/definition/conditions.ts';
export { compareVersions } from './crd/definition/version-priority.ts';
export { Settling, type SettlingMode } from './crd/schema/pruning-defaulting.ts';
export { type Structure, structureOf } from './crd/schema/structural.ts';
export {
  AUTO_UPDATE,
  mandatoryLevels,
  mandatorySchemas,
  suggestedLevels,
  suggestedSchemas,
} from './flowcontrol/bootstrap-objects.ts';
export { bootstrapPolicy } from './rbac/bootstrap/policy.ts';
export { systemPriorityClasses } from './scheduling/priority-class.ts';
export { plainStrategy } from './strategy/define.ts';
export type { ClusterIpNeed, Column, PortNeed, Strategy, StrategyContext } from './strategy/strategy.ts';
export { sameValue } from './validation/equality.ts';
export { boundedFindings, forbidden } from './validation/errors.ts';
export { isOwned } from './validation/finalizers.ts';
export { dns1123Label, dns1123Subdomain } from './validation/names.ts';
export { sameQuantity } from './validation/quantities.ts';
