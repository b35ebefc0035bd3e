const number = '(?:0|[1-9]\\d*)';
const preRelease = `(?:${number}|\\d*[a-zA-Z-][0-9a-zA-Z-]*)`;
const build = '[0-9a-zA-Z-]+';
const version = new RegExp(
  `^${number}\\.${number}\\.${number}(?:-${preRelease}(?:\\.${preRelease})*)?(?:\\+${build}(?:\\.${build})*)?$`,
);

/** Semantic Versioning 2.0.0: `1.35.0`, `1.2.3-rc.1+build.5`. */
export function isSemanticVersion(text: string): boolean {
  return version.test(text);
}

/** Negative if `left` is older. In a pre-release, numeric identifiers precede alphanumeric ones. */
export function compareSemantic(left: string, right: string): number {
  const [[leftPart, leftPreRelease], [rightPart, rightPreRelease]] = [splitVersion(left), splitVersion(right)];
  const byNumbers = compareParts(leftPart, rightPart);
  if (byNumbers !== 0) return byNumbers;
  if (leftPreRelease.length === 0 || rightPreRelease.length === 0)
    return rightPreRelease.length - leftPreRelease.length;
  return compareParts(leftPreRelease, rightPreRelease);
}

function splitVersion(text: string): readonly [numbers: readonly string[], preRelease: readonly string[]] {
  const whole = text.split('+', 1)[0] ?? '';
  const dash = whole.indexOf('-');
  return dash < 0 ? [whole.split('.'), []] : [whole.slice(0, dash).split('.'), whole.slice(dash + 1).split('.')];
}

function compareParts(left: readonly string[], right: readonly string[]): number {
  const at = left.findIndex((part, index) => part !== right[index]);
  if (at < 0) return left.length - right.length;
  const [leftPart = '', rightPart] = [left[at], right[at]];
  if (rightPart === undefined) return 1;
  const [isNumber, isOtherNumber] = [/^\d+$/.test(leftPart), /^\d+$/.test(rightPart)];
  if (isNumber && isOtherNumber) return Number(leftPart) - Number(rightPart);
  if (isNumber !== isOtherNumber) return isNumber ? -1 : 1;
  return leftPart < rightPart ? -1 : 1;
}
