// APIServices, which `aggregation/` acts on, and CustomResourceDefinitions, which `registry/custom/` serves.
import type { APIService, CustomResourceDefinition, CustomResourceDefinitionStatus } from '@wherry/api';
import { ageColumn, nameColumn, text } from '../cells.ts';
import { checkDnsSubdomain, checkName, checkRequired, checkSupported } from '../checks.ts';
import { type Findings, invalid, required } from '../findings.ts';
import { asPrefix, dns1035Label, dns1123Subdomain, pathSegment } from '../names.ts';
import { strategyOf } from '../plain.ts';
import { checkPort } from '../webhook-clients.ts';
import { CLEANUP_FINALIZER, withCondition } from './conditions.ts';
import { checkDefinitionUpdate, checkNames, checkNewDefinition } from './custom-resource-definition.ts';
import { unknownFormats } from './formats.ts';

export const apiServiceStrategy = strategyOf<APIService>({
  validateName: asPrefix(pathSegment),
  anyFinalizer: true,
  allowUnconditionalUpdate: false,
  check: checkApiService,
  statusKeepsMetadata: true,
  checkStatus: (findings, { status }) => {
    for (const [index, condition] of (status?.conditions ?? []).entries()) {
      checkSupported(findings, condition.status, ['True', 'False', 'Unknown'], `status.conditions[${index}].status`);
    }
  },
  columns: [
    nameColumn,
    text('Service', ({ spec }) =>
      spec?.service === undefined ? 'Local' : `${spec.service.namespace ?? ''}/${spec.service.name ?? ''}`,
    ),
    text('Available', ({ status }) => {
      const available = (status?.conditions ?? []).find(({ type }) => type === 'Available');
      if (available === undefined) return 'Unknown';
      return available.status === 'True' ? 'True' : `${available.status} (${available.reason ?? ''})`;
    }),
    ageColumn,
  ],
});

export const customResourceDefinitionStrategy = strategyOf<CustomResourceDefinition>({
  validateName: asPrefix(dns1123Subdomain),
  anyFinalizer: true,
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
  const conditions = withCondition(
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

function checkApiService(findings: Findings, { metadata, spec }: APIService): void {
  const { caBundle, group = '', insecureSkipTLSVerify = false, service, version = '' } = spec ?? {};
  const expected = `${version}.${group}`;
  for (const field of ['generateName', 'name'] as const) {
    const name = metadata?.[field] ?? '';
    // A name that is none has been refused already.
    if (name === expected || name === '' || pathSegment(name).length > 0) continue;
    findings.push(invalid(`metadata.${field}`, name, `must be \`spec.version+"."+spec.group\`: "${expected}"`));
  }
  if (group !== '') checkDnsSubdomain(findings, group, 'spec.group');
  else if (version !== 'v1') {
    findings.push(required('spec.group', 'only v1 may have an empty group and it better be legacy kube'));
  }
  checkName(findings, dns1035Label, version, 'spec.version');
  checkPriority(findings, spec?.groupPriorityMinimum, 20_000, 'spec.groupPriorityMinimum');
  checkPriority(findings, spec?.versionPriority, 1000, 'spec.versionPriority');
  const insecure = 'spec.insecureSkipTLSVerify';
  if (service === undefined) {
    if (caBundle) {
      const size = `${Buffer.from(caBundle, 'base64').length} bytes`;
      findings.push(invalid('spec.caBundle', size, 'local APIServices may not have a caBundle'));
    }
    if (insecureSkipTLSVerify) {
      findings.push(invalid(insecure, true, 'local APIServices may not have insecureSkipTLSVerify'));
    }
    return;
  }
  checkRequired(findings, service.namespace, 'spec.service.namespace');
  checkRequired(findings, service.name, 'spec.service.name');
  checkPort(findings, service.port, 'spec.service.port');
  if (insecureSkipTLSVerify && caBundle) {
    findings.push(invalid(insecure, true, 'may not be true if caBundle is present'));
  }
}

function checkPriority(findings: Findings, value: number | undefined, max: number, path: string): void {
  if (value !== undefined && value > 0 && value <= max) return;
  findings.push(invalid(path, value ?? 0, `must be positive and less than ${max}`));
}
