// Upstream: k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition/strategy.go.
import type { CustomResourceDefinition, CustomResourceDefinitionStatus } from '@wherry/api';
import { defineStrategy } from '../../strategy/define.ts';
import { CLEANUP_FINALIZER, withCrdCondition } from './conditions.ts';
import { schemaWarnings } from './schema-warnings.ts';
import { validateDefinitionUpdate, validateNames, validateNewDefinition } from './validation.ts';

export const customResourceDefinitionStrategy = defineStrategy<CustomResourceDefinition>({
  allowUnqualifiedFinalizers: true,
  generation: true,
  allowUnconditionalUpdate: false,
  prepareForCreate: (definition) => withStoredVersion({ ...definition, status: newStatus }),
  prepareForUpdate: withStoredVersion,
  markForDeletion: markForCleanup,
  validateCreate: validateNewDefinition,
  warnings: ({ spec }, old) => {
    const known = schemaWarnings(old?.spec.versions ?? []);
    return schemaWarnings(spec.versions).filter((warning) => !known.includes(warning));
  },
  validateChange: validateDefinitionUpdate,
  prepareForStatus: (next) => {
    const storedVersions = next.status?.storedVersions ?? [];
    return storedVersions.length === 0 ? withStoredVersion(next) : next;
  },
  validateStatus: (errors, { status }) => validateNames(errors, status?.acceptedNames ?? {}, 'status.acceptedNames'),
});

const newStatus: CustomResourceDefinitionStatus = {
  conditions: [],
  acceptedNames: { plural: '', kind: '' },
  storedVersions: [],
};

/** Adds the storage version to `storedVersions`, where it stays until a migration removes it. */
function withStoredVersion(definition: CustomResourceDefinition): CustomResourceDefinition {
  const { spec, status = newStatus } = definition;
  const storage = spec.versions.find((version) => version.storage)?.name;
  const storedVersions = status.storedVersions ?? [];
  if (storage === undefined || storedVersions.includes(storage)) {
    return definition;
  }
  return { ...definition, status: { ...status, storedVersions: [...storedVersions, storage] } };
}

/** Adds the cleanup finalizer, so that the custom resources are deleted before their CRD. */
function markForCleanup(definition: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const { metadata, status = newStatus } = definition;
  const { finalizers = [] } = metadata ?? {};
  const conditions = withCrdCondition(
    status.conditions ?? [],
    {
      type: 'Terminating',
      status: 'True',
      reason: 'InstanceDeletionPending',
      message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
    },
    now,
  );
  return {
    ...definition,
    metadata: { ...metadata, deletionTimestamp: now, finalizers: [...new Set([...finalizers, CLEANUP_FINALIZER])] },
    status: { ...status, conditions },
  };
}
