import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/integration/**/*.test.ts'],
  testTimeout: 120_000,
  hookTimeout: 120_000,
});
