import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/hosts/**/*.test.ts'],
  testTimeout: 120_000,
  hookTimeout: 240_000,
});
