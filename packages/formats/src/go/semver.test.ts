import { expect, it } from 'vitest';
import { compareSemver, parseSemver, type Semver } from './semver.ts';

it('orders versions as the specification does', () => {
  const ascending = [
    ...['1.0.0-2', '1.0.0-10', '1.0.0-alpha', '1.0.0-alpha.1', '1.0.0-alpha.beta', '1.0.0-beta.2', '1.0.0-beta.11'],
    ...['1.0.0', '1.9.0', '1.10.0', '9007199254740992.0.0', '9007199254740993.0.0'],
  ].map((text) => parseSemver(text) as Semver);
  for (const [index, left] of ascending.entries()) {
    for (const [other, right] of ascending.entries()) {
      expect(compareSemver(left, right)).toBe(Math.sign(index - other));
    }
  }
});

it('ignores build metadata', () => {
  expect(parseSemver('1.2.3-rc.1+build.05')).toEqual({ numbers: ['1', '2', '3'], preRelease: ['rc', '1'] });
});

it.each([
  ['1.2', 'No Major.Minor.Patch elements found'],
  ['v1.2.3', 'Invalid character(s) found in major number "v1"'],
  ['1.02.3', 'Minor number must not contain leading zeroes "02"'],
  ['1.2.3-', 'Prerelease is empty'],
  ['1.2.3+a+b', 'Invalid character(s) found in build meta data "a+b"'],
])('rejects %s', (text, message) => {
  expect(parseSemver(text)).toBe(message);
});
