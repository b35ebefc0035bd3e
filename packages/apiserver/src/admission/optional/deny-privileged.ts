// Upstream: ValidateSecurityContext in pkg/apis/core/validation/validation.go.
import { forbiddenField, invalid, type PodSpec } from '@wherry/api';
import { isObject } from '@wherry/formats';
import { type AdmissionPlugin, displayName } from '../chain.ts';
import { containersWithPaths } from './container-paths.ts';

const TEMPLATE = 'spec.template.spec';
const specPaths: Readonly<Record<string, string>> = {
  '/pods': 'spec',
  '/podtemplates': 'template.spec',
  '/replicationcontrollers': TEMPLATE,
  'apps/daemonsets': TEMPLATE,
  'apps/deployments': TEMPLATE,
  'apps/replicasets': TEMPLATE,
  'apps/statefulsets': TEMPLATE,
  'batch/jobs': TEMPLATE,
  'batch/cronjobs': `spec.jobTemplate.${TEMPLATE}`,
};

/** For --allow-privileged=false. */
export const denyPrivileged: AdmissionPlugin = {
  name: 'DenyPrivileged',
  resources: Object.keys(specPaths),
  validate(attributes) {
    const { storedKind, subresource, object } = attributes;
    if (subresource !== '' && subresource !== 'ephemeralcontainers') return;
    const specPath = specPaths[`${storedKind.group}/${storedKind.resource}`] ?? '';
    let spec: unknown = object;
    for (const field of specPath.split('.')) spec = isObject(spec) ? spec[field] : undefined;
    const errors = containersWithPaths(spec as PodSpec | undefined, specPath)
      .filter(({ container }) => container.securityContext?.privileged)
      .map(({ path }) => forbiddenField(`${path}.securityContext.privileged`, 'disallowed by cluster policy'));
    if (errors.length > 0) throw invalid(storedKind, displayName(attributes), errors);
  },
};
