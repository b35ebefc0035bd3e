import { describeError } from '../../../packages/kubectl/src/errors/failure.ts';

/** Prints each step as it ends. A run takes too long to stop at the first failure, so later steps are still tried. */
export class Report {
  readonly failed: string[] = [];
  passed = 0;

  /** @returns whether the step passed */
  async step(name: string, work: () => Promise<unknown>): Promise<boolean> {
    const startedMs = performance.now();
    const took = () => `(${Math.round((performance.now() - startedMs) / 1000)} s)`;
    try {
      await work();
      console.log(`  ✓ ${name} ${took()}`);
      this.passed++;
      return true;
    } catch (error) {
      console.log(`  ✗ ${name} ${took()}\n${describeError(error).replace(/^/gm, '      ')}`);
      this.failed.push(name);
      return false;
    }
  }
}
