import { execFileSync } from 'node:child_process';

/** Mounting needs privileges that a test run may lack. */
export const mayMount = (() => {
  try {
    execFileSync('unshare', ['--mount', 'true'], { stdio: 'ignore' });
    return process.getuid?.() === 0;
  } catch {
    return false;
  }
})();
