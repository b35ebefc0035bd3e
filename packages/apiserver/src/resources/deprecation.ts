import type { ServedKind } from './served-kind.ts';

/** The ends of upstream's warnings for deprecated built-in APIs, by a version or by one of its kinds. Empty: it has none. */
const builtIn: Readonly<Record<string, string>> = {
  'v1 ComponentStatus': 'v1.19+',
  'v1 Endpoints': 'v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  'admissionregistration.k8s.io/v1alpha1': 'v1.35+, unavailable in v1.38+',
  'admissionregistration.k8s.io/v1beta1': 'v1.37+, unavailable in v1.40+; use admissionregistration.k8s.io/v1 {kind}',
  'certificates.k8s.io/v1beta1': 'v1.37+, unavailable in v1.40+; use certificates.k8s.io/v1 {kind}',
  'coordination.k8s.io/v1alpha2': 'v1.35+, unavailable in v1.38+',
  'coordination.k8s.io/v1beta1': 'v1.36+, unavailable in v1.39+',
  'resource.k8s.io/v1alpha3': 'v1.36+, unavailable in v1.39+',
  'resource.k8s.io/v1beta1': 'v1.35+, unavailable in v1.38+',
  'resource.k8s.io/v1beta2': 'v1.36+, unavailable in v1.39+',
  'resource.k8s.io/v1beta2 DeviceTaintRule': '',
  'storagemigration.k8s.io/v1beta1': 'v1.37+, unavailable in v1.40+; use storagemigration.k8s.io/v1 {kind}',
};

/** The release that removes the API, such as `1.37`; '' if none is planned. */
export function removedRelease(deprecation: string): string {
  return /, unavailable in v([\d.]+)\+/.exec(deprecation)?.[1] ?? '';
}

/** The deprecation warning; undefined if the version is not deprecated. */
export function deprecationOf({ apiVersion, custom, resource }: ServedKind): string | undefined {
  if (custom !== undefined) {
    return custom.deprecation;
  }
  const name = `${apiVersion} ${resource.kind}`;
  const releases = builtIn[name] ?? builtIn[apiVersion];
  return releases ? `${name} is deprecated in ${releases.replace('{kind}', resource.kind)}` : undefined;
}
