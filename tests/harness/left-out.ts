import { appendFileSync } from 'node:fs';

/** Set by the runner: the file from which it learns why tests were skipped. */
export const LEFT_OUT_FILE = 'WHERRY_TEST_LEFT_OUT';

export const isCi = process.env['CI'] === 'true';

/**
 * Reports that tests are skipped because a reference program cannot be had; the runner lists the reason at its end.
 * @throws with CI=true, where nothing may be skipped for that
 */
export function leaveOut(why: string): undefined {
  if (isCi) throw new Error(`Cannot skip tests with CI=true: ${why}`);
  const file = process.env[LEFT_OUT_FILE];
  if (file === undefined) process.stderr.write(`Left out: ${why}\n`);
  else appendFileSync(file, `${why}\n`);
  return undefined;
}
