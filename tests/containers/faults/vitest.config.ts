import { suiteConfig } from '../../harness/suite-config.ts';

/** Run by `node tests/containers/faults/inside.ts node_modules/vitest/vitest.mjs run --config tests/containers/faults/vitest.config.ts`. */
export default suiteConfig({
  include: ['tests/containers/faults/**/*.test.ts'],
});
