import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/robustness/**/*.test.ts'],
  testTimeout: 240_000,
  hookTimeout: 60_000,
});
