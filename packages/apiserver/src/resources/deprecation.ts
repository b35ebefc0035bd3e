import type { ServedKind } from './served-kind.ts';

const ATTRIBUTES_SUCCESSOR = '; use storage.k8s.io/v1 VolumeAttributesClass';

/** The ends of upstream's warnings for deprecated built-in APIs, by a version or by one of its kinds. */
const builtIn: Readonly<Record<string, string>> = {
  'v1 ComponentStatus': 'v1.19+',
  'v1 Endpoints': 'v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  'admissionregistration.k8s.io/v1alpha1': 'v1.35+, unavailable in v1.38+',
  'certificates.k8s.io/v1alpha1 ClusterTrustBundle': 'v1.34+, unavailable in v1.37+',
  'coordination.k8s.io/v1alpha2': 'v1.35+, unavailable in v1.38+',
  'networking.k8s.io/v1beta1': 'v1.34+, unavailable in v1.37+',
  'resource.k8s.io/v1beta1': 'v1.35+, unavailable in v1.38+',
  'storage.k8s.io/v1alpha1': `v1.32+, unavailable in v1.35+${ATTRIBUTES_SUCCESSOR}`,
  'storage.k8s.io/v1beta1': `v1.34+, unavailable in v1.37+${ATTRIBUTES_SUCCESSOR}`,
  'storagemigration.k8s.io/v1alpha1': 'v1.33+, unavailable in v1.36+',
};

/** The release that removes the API, such as `1.37`; '' if none is planned. */
export function removedRelease(deprecation: string): string {
  return /, unavailable in v([\d.]+)\+/.exec(deprecation)?.[1] ?? '';
}

/** The deprecation warning; undefined if the version is not deprecated. */
export function deprecationOf({ apiVersion, custom, resource }: ServedKind): string | undefined {
  if (custom !== undefined) return custom.deprecation;
  const name = `${apiVersion} ${resource.kind}`;
  const releases = builtIn[name] ?? builtIn[apiVersion];
  return releases === undefined ? undefined : `${name} is deprecated in ${releases}`;
}
