import { suiteConfig } from '../harness/suite-config.ts';

/** Run by `node tests/faults/inside.ts node_modules/vitest/vitest.mjs run --config tests/faults/vitest.config.ts`. */
export default suiteConfig({
  include: ['tests/faults/**/*.test.ts'],
});
