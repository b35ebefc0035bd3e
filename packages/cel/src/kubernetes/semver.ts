// Upstream: k8s.io/apiserver/pkg/cel/library/semverlib.go.
import { declare, type Overload } from '../functions/declaration.ts';
import { opaque } from '../types/type.ts';
import { Failure, OpaqueValue, type Value } from '../values/value.ts';

/** A semantic version: three numbers and the pre-release identifiers. Build metadata is ignored. */
export class SemverValue extends OpaqueValue {
  readonly type = opaque('kubernetes.Semver');
  readonly numbers: readonly bigint[];
  readonly preRelease: readonly string[];

  constructor(numbers: readonly bigint[], preRelease: readonly string[]) {
    super();
    this.numbers = numbers;
    this.preRelease = preRelease;
  }

  override equals(other: OpaqueValue): boolean {
    return other instanceof SemverValue && compareVersions(this, other) === 0;
  }
}

const PARTS = ['major', 'minor', 'patch'];

/** The error messages are those of blang/semver, and name the first invalid part. */
export function parseVersion(text: string): SemverValue | Failure {
  if (text === '') return new Failure('Version string empty');
  const [, core = '', preRelease, build] = /^([^+-]*)(?:-([^+]*))?(?:\+(.*))?$/s.exec(text) ?? [];
  const numbers = core.split('.');
  if (numbers.length !== 3) return new Failure('No Major.Minor.Patch elements found');
  for (const [at, number] of numbers.entries()) {
    if (!/^\d+$/.test(number))
      return new Failure(`Invalid character(s) found in ${PARTS[at]} number ${JSON.stringify(number)}`);
    if (/^0\d/.test(number))
      return new Failure(
        `${capital(PARTS[at] as string)} number must not contain leading zeroes ${JSON.stringify(number)}`,
      );
  }
  const identifiers = preRelease?.split('.') ?? [];
  for (const part of identifiers) {
    if (part === '') return new Failure('Prerelease is empty');
    if (/^0\d+$/.test(part))
      return new Failure(`Numeric PreRelease version must not contain leading zeroes ${JSON.stringify(part)}`);
    if (/[^0-9A-Za-z-]/.test(part))
      return new Failure(`Invalid character(s) found in prerelease ${JSON.stringify(part)}`);
  }
  for (const part of build?.split('.') ?? []) {
    if (part === '') return new Failure('Build meta data is empty');
    if (/[^0-9A-Za-z-]/.test(part))
      return new Failure(`Invalid character(s) found in build meta data ${JSON.stringify(part)}`);
  }
  return new SemverValue(numbers.map(BigInt), identifiers);
}

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Also accepts versions such as "v1.02": it drops the v and leading zeros, and adds missing numbers. */
function parseNormalized(text: string): SemverValue | Failure {
  const [major = '', minor, ...patch] = text.replace(/^v/, '').split('.');
  const parts = [major, minor, patch.length === 0 ? undefined : patch.join('.')].filter((part) => part !== undefined);
  const trimmed = parts.map((part) => (part.length > 1 ? part.replace(/^0+(?=\d)/, '') : part));
  if (parts.length < 3 && /[+-]/.test(trimmed.at(-1) ?? '')) {
    return new Failure('short version cannot contain PreRelease/Build meta data');
  }
  return parseVersion([...trimmed, '0', '0'].slice(0, 3).join('.'));
}

export function compareVersions(one: SemverValue, other: SemverValue): number {
  for (const [at, number] of one.numbers.entries()) {
    const otherPart = other.numbers[at] as bigint;
    if (number !== otherPart) return number > otherPart ? 1 : -1;
  }
  // A release is newer than its pre-releases.
  if (one.preRelease.length === 0 || other.preRelease.length === 0)
    return Math.sign(other.preRelease.length - one.preRelease.length);
  for (const [at, part] of one.preRelease.entries()) {
    const otherPart = other.preRelease[at];
    if (otherPart === undefined) return 1;
    const order = comparePart(part, otherPart);
    if (order !== 0) return order;
  }
  return one.preRelease.length === other.preRelease.length ? 0 : -1;
}

function comparePart(one: string, other: string): number {
  const isNumber = /^\d+$/.test(one);
  const isOtherNumber = /^\d+$/.test(other);
  if (isNumber !== isOtherNumber) return isNumber ? -1 : 1;
  if (one === other) return 0;
  return (isNumber ? BigInt(one) > BigInt(other) : one > other) ? 1 : -1;
}

const read = (text: string, normalize = false): SemverValue | Failure =>
  normalize ? parseNormalized(text) : parseVersion(text);
const isVersion = (text: string, normalize = false): Value => read(text, normalize) instanceof SemverValue;

export const versionFunctions: readonly Overload[] = declare({
  'semver(string): kubernetes.Semver': (text: string) => read(text),
  'semver(string, bool): kubernetes.Semver': read,
  'isSemver(string): bool': (text: string) => isVersion(text),
  'isSemver(string, bool): bool': isVersion,
  '(kubernetes.Semver).major(): int': ({ numbers }: SemverValue) => numbers[0] as bigint,
  '(kubernetes.Semver).minor(): int': ({ numbers }: SemverValue) => numbers[1] as bigint,
  '(kubernetes.Semver).patch(): int': ({ numbers }: SemverValue) => numbers[2] as bigint,
  '(kubernetes.Semver).isGreaterThan(kubernetes.Semver): bool': (one: SemverValue, other: SemverValue) =>
    compareVersions(one, other) > 0,
  '(kubernetes.Semver).isLessThan(kubernetes.Semver): bool': (one: SemverValue, other: SemverValue) =>
    compareVersions(one, other) < 0,
  '(kubernetes.Semver).compareTo(kubernetes.Semver): int': (one: SemverValue, other: SemverValue) =>
    BigInt(compareVersions(one, other)),
});
