// What --allow-privileged=false refuses.
// Upstream: ValidateSecurityContext and validateWindowsHostProcessPod in pkg/apis/core/validation/validation.go.
import { type ApiObject, type FieldError, forbiddenField, type GroupResource, type PodSpec } from '@wherry/api';
import { isObject } from '@wherry/formats';
import { containersWithPaths } from '../admission/optional/container-paths.ts';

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

/** The errors of the privileged and HostProcess containers of a pod or a pod template. */
export function privilegeErrors({ group, resource }: GroupResource, object: ApiObject): readonly FieldError[] {
  const specPath = specPaths[`${group}/${resource}`];
  if (specPath === undefined) {
    return [];
  }
  let value: unknown = object;
  for (const field of specPath.split('.')) {
    value = isObject(value) ? value[field] : undefined;
  }
  const spec = value as PodSpec | undefined;
  const containers = containersWithPaths(spec, specPath);
  const errors = containers
    .filter(({ container }) => container.securityContext?.privileged)
    .map(({ path }) => forbiddenField(`${path}.securityContext.privileged`, 'disallowed by cluster policy'));
  const ofPod = spec?.securityContext?.windowsOptions?.hostProcess;
  if (containers.some(({ container }) => container.securityContext?.windowsOptions?.hostProcess ?? ofPod)) {
    errors.push(forbiddenField(specPath, 'hostProcess containers are disallowed by cluster policy'));
  }
  return errors;
}

/**
 * An object that has privileges from an earlier time can only lose them or report its status. It cannot even be scaled,
 * unless it is a StatefulSet, whose template upstream does not validate once it is invalid.
 */
export function privilegeUpdateErrors(
  kind: GroupResource,
  subresource: string,
  object: ApiObject,
  old: ApiObject,
): readonly FieldError[] {
  const isExempt = kind.resource === 'statefulsets' && privilegeErrors(kind, old).length > 0;
  return subresource === 'status' || isExempt ? [] : privilegeErrors(kind, object);
}
