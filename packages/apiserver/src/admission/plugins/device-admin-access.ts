import { invalid, type ResourceClaim, type ResourceClaimTemplate, resources } from '@wherry/api';
import { forbidden } from '@wherry/kinds';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../chain.ts';

const LABEL = 'resource.kubernetes.io/admin-access';

type Wish = { readonly adminAccess?: boolean | undefined };

/** Devices that others use can be had too, but only in namespaces that an administrator has marked. */
export function deviceAdminAccess(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'DeviceAdminAccess',
    resources: ['resource.k8s.io/resourceclaims', 'resource.k8s.io/resourceclaimtemplates'],
    async validate(attributes) {
      const path = wishedPath(attributes);
      if (path === undefined) return;
      const { namespace, stored, name, object } = attributes;
      const found = await reader.readFresh(resources.namespaces, '', namespace);
      if (found?.metadata?.labels?.[LABEL] === 'true') return;
      const text = `admin access to devices requires the \`${LABEL}: true\` label on the containing namespace`;
      throw invalid(stored, object?.metadata?.name ?? name, [forbidden(path, text)]);
    },
  };
}

/** Where this write asks for it for the first time; specs never change. */
function wishedPath({ operation, subresource, stored, object, old }: AdmissionAttributes): string | undefined {
  const of = (wishes: readonly Wish[] = []) => wishes.findIndex(({ adminAccess }) => adminAccess === true);
  if (subresource === 'status') {
    const results = (claim: ResourceClaim | undefined) => of(claim?.status?.allocation?.devices?.results);
    const index = results(old as ResourceClaim) === -1 ? results(object as ResourceClaim) : -1;
    return index === -1 ? undefined : `status.allocation.devices.results[${index}].adminAccess`;
  }
  if (operation !== 'CREATE') return undefined;
  const isTemplate = stored.resource === 'resourceclaimtemplates';
  const spec = isTemplate ? (object as ResourceClaimTemplate).spec.spec : (object as ResourceClaim).spec;
  const index = of(spec.devices?.requests?.map(({ exactly }) => exactly ?? {}));
  return index === -1 ? undefined : `spec.devices.requests[${index}].adminAccess`;
}
