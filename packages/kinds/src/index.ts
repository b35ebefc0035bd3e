export { scaleStrategy } from './autoscaling/scale.ts';
export { strategyFor } from './built-in.ts';
export { converterOf } from './convert.ts';
export { kindNode } from './custom/fields.ts';
export { type CustomForm, customForm } from './custom/form.ts';
export { readField, type ScaleFields, scaleFieldsOf, withField } from './custom/scale.ts';
export { Settling, type SettlingMode } from './custom/settle.ts';
export { customStrategy, selectableFields } from './custom/strategy.ts';
export { type Structure, structureOf } from './custom/structure.ts';
export { compareVersions } from './custom/version-order.ts';
export { sameValue } from './equality.ts';
export {
  CLEANUP_FINALIZER,
  type Condition,
  isServed,
  isTrue,
  nextStatus,
  withCondition,
} from './extension/conditions.ts';
export { isOwned } from './finalizers.ts';
export { boundedFindings, forbidden } from './findings.ts';
export {
  AUTO_UPDATE,
  mandatoryLevels,
  mandatorySchemas,
  suggestedLevels,
  suggestedSchemas,
} from './flowcontrol/bootstrap-objects.ts';
export { dns1123Label, dns1123Subdomain } from './names.ts';
export { plainStrategy } from './plain.ts';
export { sameQuantity } from './quantities.ts';
export { bootstrapPolicy } from './rbac-bootstrap.ts';
export { systemPriorityClasses } from './scheduling/priority-class.ts';
export { grantService, serviceNeeds } from './service-allocation.ts';
export type { ClusterIpNeed, Column, PortNeed, Strategy, StrategyContext } from './strategy.ts';
