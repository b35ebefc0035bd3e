// Versions of kinds that are no longer served, and in which objects may be stored. They have types and protobuf messages,
// so that those objects can be decoded. Each starts as a copy of a version that the checkout has.
import type { GroupVersionKind } from './document.ts';

interface FormerVersion {
  readonly group: string;
  /** The package's name in definitions and messages, before the version. */
  readonly family: string;
  readonly from: string;
  readonly to: string;
  /** The kinds, and the types that only they use. */
  readonly types: RegExp;
}

const certificates = { group: 'certificates.k8s.io', family: 'api.certificates' };
const storage = { group: 'storage.k8s.io', family: 'api.storage' };

const formerVersions: readonly FormerVersion[] = [
  { ...certificates, from: 'v1beta1', to: 'v1alpha1', types: /^(?:ClusterTrustBundle|PodCertificateRequest)/ },
  {
    group: 'networking.k8s.io',
    family: 'api.networking',
    from: 'v1',
    to: 'v1beta1',
    types: /^(?:IPAddress|ParentReference|ServiceCIDR)/,
  },
  { ...storage, from: 'v1', to: 'v1alpha1', types: /^VolumeAttributesClass/ },
  { ...storage, from: 'v1', to: 'v1beta1', types: /^VolumeAttributesClass/ },
  {
    group: 'storagemigration.k8s.io',
    family: 'api.storagemigration',
    from: 'v1beta1',
    to: 'v1alpha1',
    types: /^StorageVersionMigration/,
  },
];

/** Adds the former versions of OpenAPI schemas or protobuf messages, which are given by their full names. */
export function withFormerVersions<T>(types: Readonly<Record<string, T>>): Readonly<Record<string, T>> {
  const all = { ...types };
  for (const { family, from, to, types: copied } of formerVersions) {
    const renamed = (text: string): string =>
      text
        .replaceAll(`.${family}.${from}.`, `.${family}.${to}.`)
        .replaceAll(`"version":"${from}"`, `"version":"${to}"`);
    for (const [fullName, type] of Object.entries(types)) {
      const [, name = ''] = fullName.split(`.${family}.${from}.`);
      if (copied.test(name)) {
        all[renamed(fullName)] ??= JSON.parse(renamed(JSON.stringify(type))) as T;
      }
    }
  }
  return all;
}

export function isFormerVersion({ group, version, kind }: GroupVersionKind): boolean {
  return formerVersions.some((each) => each.group === group && each.to === version && each.types.test(kind));
}
