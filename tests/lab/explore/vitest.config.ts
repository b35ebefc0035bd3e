import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/lab/explore/**/*.test.ts'],
  testTimeout: 1_800_000,
  maxConcurrency: 2,
});
