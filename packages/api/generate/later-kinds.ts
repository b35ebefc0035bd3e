// Kinds that a later release serves in a further version, with the same fields. A checkout of that release needs none.

interface Promotion {
  readonly group: string;
  /** The package's name in definitions and messages, before the version. */
  readonly family: string;
  readonly from: string;
  readonly to: string;
  /** The kinds, and the types that only they use. */
  readonly types: RegExp;
}

const promotions: readonly Promotion[] = [
  {
    group: 'admissionregistration.k8s.io',
    family: 'api.admissionregistration',
    from: 'v1beta1',
    to: 'v1',
    types: /^(?:MutatingAdmissionPolicy\w*|Mutation|ApplyConfiguration|JSONPatch)$/,
  },
];

/** Adds the later versions of OpenAPI schemas or protobuf messages, which are given by their full names. */
export function withLaterTypes<T>(types: Readonly<Record<string, T>>): Readonly<Record<string, T>> {
  const all = { ...types };
  for (const { family, from, to, types: promoted } of promotions) {
    const inLaterVersion = (text: string): string =>
      text
        .replaceAll(`.${family}.${from}.`, `.${family}.${to}.`)
        .replaceAll(`"version":"${from}"`, `"version":"${to}"`);
    for (const [fullName, type] of Object.entries(types)) {
      const [, name = ''] = fullName.split(`.${family}.${from}.`);
      if (promoted.test(name)) all[inLaterVersion(fullName)] ??= JSON.parse(inLaterVersion(JSON.stringify(type))) as T;
    }
  }
  return all;
}

/** The older version whose resource of this kind is also served in `version`; undefined if there is none. */
export function promotedFrom(group: string, version: string, kind: string): string | undefined {
  return promotions.find((each) => each.group === group && each.to === version && each.types.test(kind))?.from;
}
