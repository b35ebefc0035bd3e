import type { APIService } from '@wherry/api';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { checkDnsSubdomain, checkName, checkRequired, checkSupported } from '../validation/common.ts';
import { type Findings, invalid, required } from '../validation/errors.ts';
import { asPrefix, dns1035Label, pathSegment } from '../validation/names.ts';
import { checkPort } from '../validation/webhook-client-config.ts';

export const apiServiceStrategy = strategyOf<APIService>({
  validateName: asPrefix(pathSegment),
  allowUnqualifiedFinalizers: true,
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
