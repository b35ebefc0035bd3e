import { invalid, type ResourceClaim, type ResourceClaimTemplate, resources } from '@wherry/api';
import { forbidden } from '@wherry/kinds';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../chain.ts';

const LABEL = 'resource.kubernetes.io/admin-access';

type DeviceAccess = { readonly adminAccess?: boolean | undefined };

/**
 * Admin access to devices, which includes devices in use, is allowed only in namespaces with the admin-access label.
 */
export function deviceAdminAccess(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'DeviceAdminAccess',
    resources: ['resource.k8s.io/resourceclaims', 'resource.k8s.io/resourceclaimtemplates'],
    async validate(attributes) {
      const path = adminAccessPath(attributes);
      if (path === undefined) {
        return;
      }
      const { namespace, storedKind, name, object } = attributes;
      const found = await reader.readFresh(resources.namespaces, '', namespace);
      if (found?.metadata.labels?.[LABEL] === 'true') {
        return;
      }
      const text = `admin access to devices requires the \`${LABEL}: true\` label on the containing namespace`;
      throw invalid(storedKind, object?.metadata?.name ?? name, [forbidden(path, text)]);
    },
  };
}

/**
 * The path of the field by which this write first requests admin access. Specs are immutable, so only creates count.
 */
function adminAccessPath({ operation, subresource, storedKind, object, old }: AdmissionAttributes): string | undefined {
  const adminIndex = (devices: readonly DeviceAccess[] = []) =>
    devices.findIndex(({ adminAccess }) => adminAccess === true);
  if (subresource === 'status') {
    const results = (claim: ResourceClaim | undefined) => adminIndex(claim?.status?.allocation?.devices?.results);
    const index = results(old as ResourceClaim) === -1 ? results(object as ResourceClaim) : -1;
    return index === -1 ? undefined : `status.allocation.devices.results[${index}].adminAccess`;
  }
  if (operation !== 'CREATE') {
    return undefined;
  }
  const isTemplate = storedKind.resource === 'resourceclaimtemplates';
  const spec = isTemplate ? (object as ResourceClaimTemplate).spec.spec : (object as ResourceClaim).spec;
  const index = adminIndex(spec.devices?.requests?.map(({ exactly }) => exactly ?? {}));
  return index === -1 ? undefined : `spec.devices.requests[${index}].adminAccess`;
}
