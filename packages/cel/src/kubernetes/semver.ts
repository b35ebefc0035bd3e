// Upstream: k8s.io/apiserver/pkg/cel/library/semverlib.go.
import { compareSemver, parseSemver, type Semver } from '@wherry/formats';
import { declare, type Overload } from '../functions/declaration.ts';
import { opaque } from '../types/type.ts';
import { Failure, OpaqueValue, type Value } from '../values/value.ts';

class SemverValue extends OpaqueValue {
  readonly type = opaque('kubernetes.Semver');
  readonly version: Semver;
  readonly numbers: readonly bigint[];

  constructor(version: Semver) {
    super();
    this.version = version;
    this.numbers = version.numbers.map(BigInt);
  }

  override equals(other: OpaqueValue): boolean {
    return other instanceof SemverValue && compareVersions(this, other) === 0;
  }
}

export function parseVersion(text: string): SemverValue | Failure {
  const version = parseSemver(text);
  return typeof version === 'string' ? new Failure(version) : new SemverValue(version);
}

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

const compareVersions = (one: SemverValue, other: SemverValue): number => compareSemver(one.version, other.version);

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
