import { Failure } from '@wherry/kubectl/failure';

/** @throws Failure unless the flag is absent, or a whole number from 1 to `most` */
export function countOf(flag: string, text: string | undefined, most: number): number | undefined {
  if (text === undefined) {
    return undefined;
  }
  const count = Number(text);
  if (/^\d+$/.test(text) && count >= 1 && count <= most) {
    return count;
  }
  const range = most === Number.MAX_SAFE_INTEGER ? 'from 1 up' : `from 1 to ${most}`;
  throw new Failure(`${flag} is "${text}", must be a whole number ${range}`);
}
