const number = '(?:0|[1-9]\\d*)';
const preRelease = `(?:${number}|\\d*[a-zA-Z-][0-9a-zA-Z-]*)`;
const build = '[0-9a-zA-Z-]+';
const version = new RegExp(
  `^${number}\\.${number}\\.${number}(?:-${preRelease}(?:\\.${preRelease})*)?(?:\\+${build}(?:\\.${build})*)?$`,
);

/** By semver.org 2.0.0: `1.35.0`, `1.2.3-rc.1+build.5`. */
export function isSemanticVersion(text: string): boolean {
  return version.test(text);
}

/** Negative when `left` is older. What comes before a release has dotted parts: numbers are older than words. */
export function compareSemantic(left: string, right: string): number {
  const [[mine, mineBefore], [theirs, theirsBefore]] = [partsOf(left), partsOf(right)];
  const byNumbers = compareParts(mine, theirs);
  if (byNumbers !== 0) return byNumbers;
  if (mineBefore.length === 0 || theirsBefore.length === 0) return theirsBefore.length - mineBefore.length;
  return compareParts(mineBefore, theirsBefore);
}

function partsOf(text: string): readonly [numbers: readonly string[], before: readonly string[]] {
  const whole = text.split('+', 1)[0] ?? '';
  const dash = whole.indexOf('-');
  return dash < 0 ? [whole.split('.'), []] : [whole.slice(0, dash).split('.'), whole.slice(dash + 1).split('.')];
}

function compareParts(left: readonly string[], right: readonly string[]): number {
  const at = left.findIndex((part, index) => part !== right[index]);
  if (at < 0) return left.length - right.length;
  const [mine = '', theirs] = [left[at], right[at]];
  if (theirs === undefined) return 1;
  const [isNumber, isOtherNumber] = [/^\d+$/.test(mine), /^\d+$/.test(theirs)];
  if (isNumber && isOtherNumber) return Number(mine) - Number(theirs);
  if (isNumber !== isOtherNumber) return isNumber ? -1 : 1;
  return mine < theirs ? -1 : 1;
}
