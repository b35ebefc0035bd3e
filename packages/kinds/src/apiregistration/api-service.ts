// Upstream: k8s.io/kube-aggregator/pkg/apis/apiregistration/validation/validation.go.
import type { APIService } from '@wherry/api';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { withOldMetadataFields } from '../strategy/old-metadata.ts';
import { type ErrorList, invalid, required } from '../validation/errors.ts';
import { validateDnsSubdomain, validateRequired, validateSupported, validateWith } from '../validation/fields.ts';
import { asPrefix, dns1035Label, pathSegment } from '../validation/names.ts';
import { validatePort } from '../validation/webhook-client-config.ts';

export const apiServiceStrategy = defineStrategy<APIService>({
  validateName: asPrefix(pathSegment),
  allowUnqualifiedFinalizers: true,
  allowUnconditionalUpdate: false,
  validateObject: validateApiService,
  prepareForStatus: (next, old) =>
    withOldMetadataFields(next, old, 'annotations', 'finalizers', 'labels', 'ownerReferences'),
  validateStatus: (errors, { status }) => {
    for (const [index, condition] of (status?.conditions ?? []).entries()) {
      validateSupported(errors, condition.status, ['True', 'False', 'Unknown'], `status.conditions[${index}].status`);
    }
  },
  columns: [
    nameColumn,
    text('Service', ({ spec }) =>
      spec?.service === undefined ? 'Local' : `${spec.service.namespace ?? ''}/${spec.service.name ?? ''}`,
    ),
    text('Available', ({ status }) => {
      const available = (status?.conditions ?? []).find(({ type }) => type === 'Available');
      if (available === undefined) {
        return 'Unknown';
      }
      return available.status === 'True' ? 'True' : `${available.status} (${available.reason ?? ''})`;
    }),
    ageColumn,
  ],
});

function validateApiService(errors: ErrorList, { metadata, spec }: APIService): void {
  const { caBundle, group = '', insecureSkipTLSVerify = false, service, version = '' } = spec ?? {};
  const expected = `${version}.${group}`;
  for (const field of ['generateName', 'name'] as const) {
    const name = metadata?.[field] ?? '';
    // The validation of ObjectMeta already reports a name that is not a path segment.
    if (name === expected || name === '' || pathSegment(name).length > 0) {
      continue;
    }
    errors.push(invalid(`metadata.${field}`, name, `must be \`spec.version+"."+spec.group\`: "${expected}"`));
  }
  if (group !== '') {
    validateDnsSubdomain(errors, group, 'spec.group');
  } else if (version !== 'v1') {
    errors.push(required('spec.group', 'only v1 may have an empty group and it better be legacy kube'));
  }
  validateWith(errors, dns1035Label, version, 'spec.version');
  validatePriority(errors, spec?.groupPriorityMinimum, 20_000, 'spec.groupPriorityMinimum');
  validatePriority(errors, spec?.versionPriority, 1000, 'spec.versionPriority');
  const insecure = 'spec.insecureSkipTLSVerify';
  if (service === undefined) {
    if (caBundle) {
      const size = `${Buffer.from(caBundle, 'base64').length} bytes`;
      errors.push(invalid('spec.caBundle', size, 'local APIServices may not have a caBundle'));
    }
    if (insecureSkipTLSVerify) {
      errors.push(invalid(insecure, true, 'local APIServices may not have insecureSkipTLSVerify'));
    }
    return;
  }
  validateRequired(errors, service.namespace, 'spec.service.namespace');
  validateRequired(errors, service.name, 'spec.service.name');
  validatePort(errors, service.port, 'spec.service.port');
  if (insecureSkipTLSVerify && caBundle) {
    errors.push(invalid(insecure, true, 'may not be true if caBundle is present'));
  }
}

function validatePriority(errors: ErrorList, value: number | undefined, max: number, path: string): void {
  if (value !== undefined && value > 0 && value <= max) {
    return;
  }
  errors.push(invalid(path, value ?? 0, `must be positive and less than ${max}`));
}
