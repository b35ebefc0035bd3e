// Upstream: keyList.Less in go-yaml v2's sorter.go.

/** The order of keys in YAML: other characters before letters, and runs of digits as numbers, so `a2` precedes `a10`. */
export function byYamlOrder(left: string, right: string): number {
  const length = Math.min(left.length, right.length);
  let at = 0;
  while (at < length && left.charCodeAt(at) === right.charCodeAt(at)) {
    at++;
  }
  if (at === length) {
    return left.length - right.length;
  }
  // They may differ in the second half of a surrogate pair.
  if ((left.codePointAt(at - 1) ?? 0) > 0xffff) {
    at--;
  }
  const a = left.codePointAt(at) ?? 0;
  const b = right.codePointAt(at) ?? 0;
  if (isLetter(a) && isLetter(b)) {
    return a - b;
  }
  if (isLetter(a) || isLetter(b)) {
    return isLetter(b) ? -1 : 1;
  }
  // A zero is not a leading zero if another digit precedes it. The prefix 1 makes such zeros count in the number.
  let back = at - 1;
  while (left[back] === '0') {
    back--;
  }
  const prefix = /\d/.test(left[back] ?? '') ? '1' : '0';
  const first = digitsAt(left, at);
  const second = digitsAt(right, at);
  return Number(prefix + first) - Number(prefix + second) || first.length - second.length || a - b;
}

const DIGITS = /\d*/y;

function digitsAt(text: string, at: number): string {
  DIGITS.lastIndex = at;
  return DIGITS.exec(text)?.[0] ?? '';
}

function isLetter(codePoint: number): boolean {
  return /\p{L}/u.test(String.fromCodePoint(codePoint));
}
