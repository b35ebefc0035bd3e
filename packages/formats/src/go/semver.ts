// Semantic Versioning 2.0.0, with the error messages of github.com/blang/semver.

/** `1.2.3-rc.1+build.5`, without its build metadata. The numbers stay text, because they may have any length. */
export interface Semver {
  /** Major, minor and patch. */
  readonly numbers: readonly string[];
  readonly preRelease: readonly string[];
}

const NUMBERS = ['Major', 'Minor', 'Patch'];

/** @returns the version, or an error message that names the first invalid part */
export function parseSemver(text: string): Semver | string {
  if (text === '') {
    return 'Version string empty';
  }
  const [, core = '', preRelease, build] = /^([^+-]*)(?:-([^+]*))?(?:\+(.*))?$/s.exec(text) ?? [];
  const numbers = core.split('.');
  if (numbers.length !== 3) {
    return 'No Major.Minor.Patch elements found';
  }
  for (const [at, name] of NUMBERS.entries()) {
    const number = numbers[at] ?? '';
    if (!isNumeric(number)) {
      return `Invalid character(s) found in ${name.toLowerCase()} number ${JSON.stringify(number)}`;
    }
    if (/^0\d/.test(number)) {
      return `${name} number must not contain leading zeroes ${JSON.stringify(number)}`;
    }
  }
  const identifiers = preRelease?.split('.') ?? [];
  for (const part of identifiers) {
    if (part === '') {
      return 'Prerelease is empty';
    }
    if (/^0\d+$/.test(part)) {
      return `Numeric PreRelease version must not contain leading zeroes ${JSON.stringify(part)}`;
    }
    if (/[^0-9A-Za-z-]/.test(part)) {
      return `Invalid character(s) found in prerelease ${JSON.stringify(part)}`;
    }
  }
  for (const part of build?.split('.') ?? []) {
    if (part === '') {
      return 'Build meta data is empty';
    }
    if (/[^0-9A-Za-z-]/.test(part)) {
      return `Invalid character(s) found in build meta data ${JSON.stringify(part)}`;
    }
  }
  return { numbers, preRelease: identifiers };
}

/** -1 if `left` is older, 1 if it is newer, otherwise 0. */
export function compareSemver(left: Semver, right: Semver): number {
  const byNumbers = compareIdentifiers(left.numbers, right.numbers);
  if (byNumbers !== 0) {
    return byNumbers;
  }
  const count = left.preRelease.length;
  const otherCount = right.preRelease.length;
  // A release is newer than its pre-releases.
  if (count === 0 || otherCount === 0) {
    return Math.sign(otherCount - count);
  }
  return compareIdentifiers(left.preRelease, right.preRelease);
}

function compareIdentifiers(left: readonly string[], right: readonly string[]): number {
  const at = left.findIndex((part, index) => part !== right[index]);
  const one = left[at];
  const other = right[at];
  if (one === undefined || other === undefined) {
    return Math.sign(left.length - right.length);
  }
  if (isNumeric(one) !== isNumeric(other)) {
    return isNumeric(one) ? -1 : 1;
  }
  // Numbers have no leading zeros, so the longer one is the larger.
  if (isNumeric(one) && one.length !== other.length) {
    return Math.sign(one.length - other.length);
  }
  return one < other ? -1 : 1;
}

const isNumeric = (identifier: string): boolean => /^\d+$/.test(identifier);
