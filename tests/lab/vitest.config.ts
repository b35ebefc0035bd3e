import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/lab/**/*.test.ts'],
  testTimeout: 240_000,
  hookTimeout: 120_000,
});
