// Versions of kinds that Wherry serves although the checkout does not. Each starts as a copy of another version.

interface FurtherVersion {
  readonly group: string;
  /** The package's name in definitions and messages, before the version. */
  readonly family: string;
  readonly from: string;
  readonly to: string;
  /** The kinds, and the types that only they use. */
  readonly types: RegExp;
  /** The types of this version have the names without a version. */
  readonly hasPlainNames?: boolean;
}

export const furtherVersions: readonly FurtherVersion[] = [
  // As in Kubernetes 1.36.
  {
    group: 'admissionregistration.k8s.io',
    family: 'api.admissionregistration',
    from: 'v1beta1',
    to: 'v1',
    types: /^(?:MutatingAdmissionPolicy\w*|Mutation|ApplyConfiguration|JSONPatch)$/,
  },
  // Kubernetes 1.35 has removed the others. Stored objects may have them.
  {
    group: 'certificates.k8s.io',
    family: 'api.certificates',
    from: 'v1beta1',
    to: 'v1alpha1',
    types: /^PodCertificateRequest/,
    hasPlainNames: true,
  },
  { group: 'storage.k8s.io', family: 'api.storage', from: 'v1beta1', to: 'v1alpha1', types: /^VolumeAttributesClass/ },
  {
    group: 'storagemigration.k8s.io',
    family: 'api.storagemigration',
    from: 'v1beta1',
    to: 'v1alpha1',
    types: /^StorageVersionMigration/,
    hasPlainNames: true,
  },
];

/** As `group/version/resource`: what the checkout lacks, and Wherry gives up too because no stored object needs it. */
export const goneVersions: readonly string[] = [];

/** Adds the further versions of OpenAPI schemas or protobuf messages, which are given by their full names. */
export function withFurtherVersions<T>(types: Readonly<Record<string, T>>): Readonly<Record<string, T>> {
  const all = { ...types };
  for (const { family, from, to, types: copied } of furtherVersions) {
    const renamed = (text: string): string =>
      text
        .replaceAll(`.${family}.${from}.`, `.${family}.${to}.`)
        .replaceAll(`"version":"${from}"`, `"version":"${to}"`);
    for (const [fullName, type] of Object.entries(types)) {
      const [, name = ''] = fullName.split(`.${family}.${from}.`);
      if (copied.test(name)) all[renamed(fullName)] ??= JSON.parse(renamed(JSON.stringify(type))) as T;
    }
  }
  return all;
}

/** Undefined for a type of the checkout. */
export function furtherVersionOf(group: string, version: string, kind: string): FurtherVersion | undefined {
  return furtherVersions.find((each) => each.group === group && each.to === version && each.types.test(kind));
}
