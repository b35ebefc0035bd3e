import { appendFileSync } from 'node:fs';

/** Set by the runner: the file through which a suite reports why tests were skipped. */
export const LEFT_OUT_FILE = 'WHERRY_TEST_LEFT_OUT';

export const isCi = process.env['CI'] === 'true';

/**
 * Reports that tests are skipped because a reference program is unavailable; the runner lists the reason at its end.
 * @throws with CI=true, where such skips are not allowed
 */
export function leaveOut(why: string): undefined {
  if (isCi) {
    throw new Error(`Cannot skip tests with CI=true: ${why}`);
  }
  const file = process.env[LEFT_OUT_FILE];
  if (file === undefined) {
    process.stderr.write(`Left out: ${why}\n`);
  } else {
    appendFileSync(file, `${why}\n`);
  }
  return undefined;
}
