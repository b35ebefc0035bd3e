// What belongs to features that Wherry lacks, and whose gates are off by default in Kubernetes. It has types, and
// clients see it as they do with the gate off.

/** These are not served. Each has the name of its gate. */
export const disabledResources: ReadonlyMap<string, string> = new Map([
  ['scheduling.k8s.io/workloads', 'GenericWorkload'],
]);

const CORE = 'io.k8s.api.core.v1';
const EXTENSIONS = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1';

/** These are accepted and dropped. */
export const disabledFields: ReadonlyMap<string, string> = new Map([
  [`${CORE}.NodeStatus.declaredFeatures`, 'NodeDeclaredFeatures'],
  [`${CORE}.PodSpec.workloadRef`, 'GenericWorkload'],
  [`${CORE}.PodStatus.allocatedResources`, 'InPlacePodLevelResourcesVerticalScaling'],
  [`${CORE}.PodStatus.resources`, 'InPlacePodLevelResourcesVerticalScaling'],
  [`${EXTENSIONS}.CustomResourceDefinitionCondition.observedGeneration`, 'CRDObservedGenerationTracking'],
  [`${EXTENSIONS}.CustomResourceDefinitionStatus.observedGeneration`, 'CRDObservedGenerationTracking'],
]);
