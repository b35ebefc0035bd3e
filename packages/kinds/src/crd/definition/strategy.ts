import type { CustomResourceDefinition, CustomResourceDefinitionStatus } from '@wherry/api';
import { strategyOf } from '../../strategy/define.ts';
import { asPrefix, dns1123Subdomain } from '../../validation/names.ts';
import { CLEANUP_FINALIZER, withCrdCondition } from './conditions.ts';
import { unknownFormats } from './format-warnings.ts';
import { checkDefinitionUpdate, checkNames, checkNewDefinition } from './validation.ts';

export const customResourceDefinitionStrategy = strategyOf<CustomResourceDefinition>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnqualifiedFinalizers: true,
  generation: true,
  allowUnconditionalUpdate: false,
  prepareForCreate: (definition) => withStoredVersion({ ...definition, status: newStatus }),
  prepareForUpdate: withStoredVersion,
  markForDeletion: markForCleanup,
  checkCreate: checkNewDefinition,
  warnings: ({ spec }) => unknownFormats(spec.versions),
  checkUpdate: checkDefinitionUpdate,
  checkStatus: (findings, { status }) => checkNames(findings, status?.acceptedNames ?? {}, 'status.acceptedNames'),
});

const newStatus: CustomResourceDefinitionStatus = {
  conditions: [],
  acceptedNames: { plural: '', kind: '' },
  storedVersions: [],
};

/** Objects may be stored in every version that was the one to store, until somebody has rewritten them. */
function withStoredVersion(definition: CustomResourceDefinition): CustomResourceDefinition {
  const { spec, status = newStatus } = definition;
  const storage = spec.versions.find((version) => version.storage)?.name;
  const storedVersions = status.storedVersions ?? [];
  if (storage === undefined || storedVersions.includes(storage)) return definition;
  return { ...definition, status: { ...status, storedVersions: [...storedVersions, storage] } };
}

/** Its objects go first. */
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
