import type { ServedKind } from './served-kind.ts';

/** Upstream's warnings for deprecated built-in APIs. */
const builtIn: Readonly<Record<string, string>> = {
  'v1/componentstatuses': 'v1 ComponentStatus is deprecated in v1.19+',
  'v1/endpoints': 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  'certificates.k8s.io/v1alpha1/clustertrustbundles':
    'certificates.k8s.io/v1alpha1 ClusterTrustBundle is deprecated in v1.34+, unavailable in v1.37+',
  'networking.k8s.io/v1beta1/ipaddresses':
    'networking.k8s.io/v1beta1 IPAddress is deprecated in v1.34+, unavailable in v1.37+',
  'networking.k8s.io/v1beta1/servicecidrs':
    'networking.k8s.io/v1beta1 ServiceCIDR is deprecated in v1.34+, unavailable in v1.37+',
  'storage.k8s.io/v1alpha1/volumeattributesclasses':
    'storage.k8s.io/v1alpha1 VolumeAttributesClass is deprecated in v1.32+, unavailable in v1.35+; use storage.k8s.io/v1 VolumeAttributesClass',
  'storage.k8s.io/v1beta1/volumeattributesclasses':
    'storage.k8s.io/v1beta1 VolumeAttributesClass is deprecated in v1.34+, unavailable in v1.37+; use storage.k8s.io/v1 VolumeAttributesClass',
  'storagemigration.k8s.io/v1alpha1/storageversionmigrations':
    'storagemigration.k8s.io/v1alpha1 StorageVersionMigration is deprecated in v1.33+, unavailable in v1.36+',
};

/** The release that removes the API, such as `1.37`; '' if none is planned. */
export function removedRelease(deprecation: string): string {
  return /, unavailable in v([\d.]+)\+/.exec(deprecation)?.[1] ?? '';
}

/** The deprecation warning; undefined if the version is not deprecated. */
export function deprecationOf({ apiVersion, custom, resource }: ServedKind): string | undefined {
  return custom === undefined ? builtIn[`${apiVersion}/${resource.resource}`] : custom.deprecation;
}
