/**
 * The key order of Go's yaml package: alphabetical, with runs of digits compared as numbers, so `a2` precedes `a10`.
 */
export function byYamlOrder(left: string, right: string): number {
  const [a, b] = [[...left], [...right]];
  let isInDigits = false;
  for (let at = 0; at < a.length && at < b.length; at++) {
    const [leftChar = '', rightChar = ''] = [a[at], b[at]];
    if (leftChar === rightChar) {
      isInDigits = isDigit(leftChar);
      continue;
    }
    if (isLetter(leftChar) && isLetter(rightChar)) return leftChar < rightChar ? -1 : 1;
    if (isLetter(leftChar) || isLetter(rightChar)) {
      const letterFirst = isInDigits ? isLetter(leftChar) : isLetter(rightChar);
      return letterFirst ? -1 : 1;
    }
    const numbers = compareNumbers(a, b, at);
    return numbers !== 0 ? numbers : leftChar < rightChar ? -1 : 1;
  }
  return a.length - b.length;
}

/** Compares two keys that first differ at `at`, where neither has a letter. */
function compareNumbers(a: readonly string[], b: readonly string[], at: number): number {
  let [leftChar, rightChar] = [a[at] ?? '', b[at] ?? ''];
  // A zero is not a leading zero if a non-zero digit precedes it.
  if (leftChar === '0' || rightChar === '0') {
    let hasDigits = false;
    for (let back = at - 1; back >= 0 && isDigit(a[back]); back--) if (a[back] !== '0') hasDigits = true;
    if (hasDigits && !isDigit(leftChar)) leftChar = '';
    if (hasDigits && !isDigit(rightChar)) rightChar = '';
  }
  const [left, right] = [digitsFrom(a, at), digitsFrom(b, at)];
  const [leftNumber, rightNumber] = [Number(left || '0'), Number(right || '0')];
  if (leftNumber !== rightNumber) return leftNumber - rightNumber;
  return left.length - right.length;
}

function digitsFrom(text: readonly string[], at: number): string {
  let end = at;
  while (isDigit(text[end])) end++;
  return text.slice(at, end).join('');
}

function isDigit(character: string | undefined): boolean {
  return character !== undefined && character >= '0' && character <= '9';
}

function isLetter(character: string): boolean {
  return /^\p{L}$/u.test(character);
}
